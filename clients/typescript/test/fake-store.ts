import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { fromCents, PlaceLostError, RefusedError, StoreError, toCents } from '../src/index.ts';
import type * as T from '../src/index.ts';

const details = (code: number) => ({ code, message: `status ${code}`, request_id: 'r' });
export const failed = (status: number) =>
  new StoreError(`status ${status}`, { status, details: details(status) });
export const refused = (reason: T.Refusal['reason']) =>
  new RefusedError(reason, { ...details(409), reason, lines: [] });

export function product(name: string, pools: string[], more: Partial<T.Product> = {}): T.Product {
  const uses = pools.map((pool) => ({ name: pool, quantity: 1 }));
  return { name, uses, price: '20.00', quantity: 10, availability: 'on_sale', ...more };
}

/** The calls of the shop, on a store in memory whose restore takes no time. It has one stock. */
export class FakeStore {
  state = {
    free: 10,
    price: '20.00',
    checkouts: [] as T.Checkout[],
    orders: [] as { checkout: string; price: string; tickets: T.Ticket[]; refunds: T.Refund[] }[],
    events: [] as { id: string; type: string; data: object }[],
    restores: [] as T.Restore[],
    keys: new Map<string, object>(),
  };
  catalog = {
    products: ['Seat', 'Box'].map((name) => product(name, ['Hall'])),
    pools: [] as Partial<T.Pool>[],
    seller: { zone: 'Europe/Berlin', currency: 'EUR' } as T.Seller,
  };
  /** The answer to each new checkout. */
  refusal?: StoreError;
  private clock = 0;

  /** Returns the function that restores the present state. */
  backup(): () => void {
    const saved = structuredClone(this.state);
    return () => {
      this.state = structuredClone(saved);
      for (const { id } of this.state.checkouts) this.release(id);
      this.state.restores.push({ first_order: saved.orders.length, time_ms: ++this.clock });
    };
  }

  get = () => ({ body: { data: this.state.restores } });
  products = () => this.catalog.products;
  pools = () => this.catalog.pools;
  seller = () => this.catalog.seller;
  extend = (id: string) => this.checkout(id);
  checkout = (id: string) =>
    this.state.checkouts.find((one) => one.id === id) ?? assert.fail(failed(404));
  checkouts = ({ customer, reference }: T.CheckoutQuery) =>
    this.state.checkouts.filter(
      (one) => one.customer === customer && (!reference || one.reference === reference),
    );
  order = (number: number) => {
    const order = this.state.orders[number] ?? assert.fail(failed(404));
    return { ...order, number, name: order.tickets[0]?.name };
  };
  refunds = (number: number) => this.order(number).refunds;
  checkoutTickets = (id: string) =>
    this.state.orders.flatMap(({ checkout, tickets }) => (checkout === id ? tickets : []));

  createCheckout({ lines, customer, reference, expected_total }: T.Basket, { key = '' } = {}) {
    return this.once(key, () => {
      const units = lines.reduce((sum, { quantity }) => sum + quantity, 0);
      const total = fromCents(BigInt(units) * toCents(this.state.price));
      if (this.refusal) throw this.refusal;
      if (units > this.state.free) throw refused('out_of_stock');
      if (total !== (expected_total ?? total)) throw refused('price_changed');
      this.state.free -= units;
      const checkout: T.Checkout = {
        ...{ id: randomUUID(), state: 'reserved', customer, reference, total },
        lines: lines.map((line) => ({ ...line, unit_price: this.state.price })),
      };
      this.state.checkouts.push(checkout);
      this.publish('checkout.reserved', {});
      return checkout;
    });
  }

  /** Ends a reservation as a restore does. */
  release(id: string): void {
    const checkout = this.checkout(id);
    if (checkout.state !== 'reserved') return;
    checkout.state = 'expired';
    for (const { quantity } of checkout.lines) this.state.free += quantity;
  }

  confirm(id: string) {
    const checkout = this.checkout(id);
    const { state } = checkout;
    if (state === 'expired' || state === 'released') throw refused(state);
    if (state === 'confirmed') return checkout;
    checkout.state = 'confirmed';
    for (const line of checkout.lines) {
      const order_number = (line.order_number = this.state.orders.length);
      line.proof = randomUUID();
      const tickets = Array.from({ length: line.quantity }, (_, i): T.Ticket => {
        const code = randomUUID().slice(-12).toUpperCase();
        const { name, unit_price: value } = line;
        return { code, order_number, unit: i + 1, name, value, state: 'valid', admissions: [] };
      });
      this.state.orders.push({ checkout: id, price: line.unit_price, tickets, refunds: [] });
    }
    this.publish('checkout.confirmed', {});
    return checkout;
  }

  refund(order_number: number, request: Partial<T.Refund>, { key = '', proof = '' } = {}) {
    const holder = this.state.checkouts.find(({ lines }) => lines.some((l) => l.proof === proof));
    if (proof && !holder) throw refused('wrong_order');
    return this.once(key && `${order_number} ${key}`, () => {
      const { checkout, price, tickets, refunds } = this.order(order_number);
      const { quantity = 1, units, if_unused = quantity > 0, pay_back = true } = request;
      const { restock = true, reason = null } = request;
      const valid = tickets.filter(({ state }) => state === 'valid').reverse();
      const taken = valid.filter(({ unit }) => units?.includes(unit) ?? true).slice(0, quantity);
      if (taken.length < quantity) throw refused('cancelled');
      if (if_unused && taken.some((one) => one.admissions[0])) throw refused('already_admitted');
      for (const ticket of taken) ticket.state = 'cancelled';
      this.state.free += quantity;
      const refund: T.Refund = {
        ...request,
        ...{ order_number, quantity, if_unused, pay_back, restock, reason },
        ...{ name: tickets[0]?.name ?? '', unit_price: price, number: refunds.length + 1 },
        units: taken.map(({ unit }) => unit),
        amount: request.amount ?? fromCents(BigInt(quantity) * toCents(price)),
        remaining: valid.length - quantity,
        time: request.time ?? new Date(++this.clock).toISOString(),
      };
      refunds.push(refund);
      this.publish(quantity > 0 ? 'order.cancelled' : 'order.refunded', { ...refund, checkout });
      return refund;
    });
  }

  /** Returns the number of the new order. */
  exchange(order: number, unit: number, name: string, label?: string): number {
    const { customer, paid_by = label } = this.checkout(this.order(order).checkout);
    this.state.free++; // The buyer keeps the seat.
    const checkout = this.createCheckout({ customer, lines: [{ name, quantity: 1 }] });
    this.state.free--;
    Object.assign(checkout, { exchange_of: order, paid_by });
    this.refund(order, { units: [unit], pay_back: false, exchanged_for: checkout.id });
    return this.confirm(checkout.id).lines[0]?.order_number ?? assert.fail();
  }

  admit(order_number: number, unit: number): void {
    this.order(order_number).tickets[unit - 1]?.admissions.push({ at: 'Hall', time: '' });
    this.publish('ticket.admitted', { order_number, unit });
  }

  /** Returns the new code. */
  replace(order_number: number, unit: number): string {
    const ticket = this.order(order_number).tickets[unit - 1] ?? assert.fail();
    this.publish('ticket.replaced', { order_number, unit });
    return (ticket.code = randomUUID().slice(-12).toUpperCase());
  }

  allEvents({ after }: T.FeedOptions) {
    const last = this.state.events.findIndex(({ id }) => id === after);
    if (after && last < 0) throw new PlaceLostError(failed(410), this.state.restores);
    return this.state.events.slice(last + 1);
  }

  private publish(type: string, data: object): void {
    this.state.events.push({ id: randomUUID(), type, data });
  }

  private once<Answer extends object>(key: string, work: () => Answer): Answer {
    const answer = (this.state.keys.get(key) as Answer | undefined) ?? work();
    if (key) this.state.keys.set(key, answer);
    return answer;
  }
}
