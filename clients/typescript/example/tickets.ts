// The tickets of a basket: their evenings, and their return.

import {
  fromCents,
  RefusedError,
  toCents,
  type Checkout,
  type Money,
  type Ticket,
  type ToyStore,
} from 'toystore-client';
import { eveningsAmong, type Evening, type Programme } from './programme.js';
import type { Records } from './records.js';
import { HttpError } from './web.js';

export interface SoldTicket extends Ticket {
  pools: string[];
  evenings: Evening[];
}

export const USED = 'This ticket has been used, so you cannot return it.';

export class Tickets {
  constructor(
    private readonly store: ToyStore,
    private readonly records: Records,
    private readonly programme: Programme,
  ) {}

  /** The shop keeps no codes, because the box office can replace one at any time. */
  async of(checkout: Checkout): Promise<SoldTicket[]> {
    const [tickets, poolsByProduct] = await Promise.all([
      this.store.checkoutTickets(checkout.id),
      this.poolsOf(checkout),
    ]);
    return tickets.map((ticket) => {
      const pools = poolsByProduct.get(ticket.name) ?? [];
      return { ...ticket, pools, evenings: eveningsAmong(pools, this.programme) };
    });
  }

  /** Whether one of the basket's evenings has begun. */
  async mayBeUsed(checkout: Checkout): Promise<boolean> {
    const pools = [...(await this.poolsOf(checkout)).values()].flat();
    return hasBegun({ evenings: eveningsAmong(pools, this.programme) });
  }

  /** A ticket keeps its pools when its product gets others or is retired, so the shop notes them. */
  private async poolsOf({ id, lines }: Checkout): Promise<Map<string, string[]>> {
    let record = await this.records.pools.get(id);
    if (!record) {
      const pools = (await this.store.products())
        .filter(({ name }) => lines.some((line) => line.name === name))
        .map(({ name, uses = [] }) => [name, uses.map((pool) => pool.name)]);
      await this.records.pools.insert(id, (record = JSON.stringify(pools)));
    }
    return new Map(JSON.parse(record) as [string, string[]][]);
  }

  /**
   * What the buyer would get for a ticket, or nothing if it is already cancelled.
   *
   * @param number the order's number and the unit, such as 41-2
   */
  async offer(checkout: Checkout, number: string) {
    const tickets = await this.of(checkout);
    const ticket = tickets.find((one) => numberOf(one) === number);
    const line = checkout.lines.find((one) => one.order_number === ticket?.order_number);
    if (!ticket || !line) throw new HttpError(404, 'There is no such ticket.');
    const [pools, refunds] = await Promise.all([
      this.store.pools(),
      this.store.refunds(ticket.order_number),
    ]);
    const remaining = BigInt(refunds.at(-1)?.remaining ?? line.quantity);
    if (ticket.state === 'cancelled' || remaining === 0n) return undefined;
    if (ticket.admissions.length > 0) throw new HttpError(409, USED);
    const closed = pools.filter(({ state }) => state === 'closed').map(({ name }) => name);
    if (hasBegun(ticket) || ticket.pools.some((pool) => closed.includes(pool))) {
      throw new HttpError(409, 'Returns have ended with the sale.');
    }
    // If a third of each pass was refunded for an evening, a pass is worth the other two thirds.
    const price = toCents(line.unit_price);
    const refunded = refunds.reduce((sum, { amount }) => sum + toCents(amount), 0n);
    const share = (price * BigInt(line.quantity) - refunded) / remaining;
    const amount: Money = fromCents(share < price ? share : price);
    return { ticket, amount };
  }

  /** The money follows from the feed, so a crash after the cancellation loses no refund. */
  async takeBack(checkout: Checkout, number: string): Promise<void> {
    const offer = await this.offer(checkout, number);
    if (!offer) return;
    const { order_number, unit } = offer.ticket;
    try {
      await this.store.refund(order_number, {
        quantity: 1,
        units: [unit],
        // A friend may walk in with the ticket at this moment. Only the store can decide that.
        if_unused: true,
        amount: offer.amount,
        restock: true,
        reason: 'returned',
      });
    } catch (error) {
      // The first click of a double click has returned it.
      const reason = error instanceof RefusedError && error.refusal.reason;
      if (reason !== 'cancelled' && reason !== 'too_many') throw error;
    }
  }
}

export function numberOf({ order_number, unit }: Ticket): string {
  return `${order_number}-${unit}`;
}

export function hasBegun({ evenings }: { evenings: Evening[] }): boolean {
  return evenings.some(({ starts }) => starts <= Date.now());
}
