// The tickets of a basket: their evenings, their exchanges, and their return.

import { RefusedError } from 'toystore-client';
import type { Checkout, Money, Refund, RefundRequest, Ticket, ToyStore } from 'toystore-client';
import { announcement, digest, type Announced, type NotedLine } from './news.ts';
import type { Records } from './records.ts';
import { failuresOf, purposeOf } from './refunds.ts';
import { exchangedFor, isStaffs, ticketKey, type BasketRefund, type Sales } from './sales.ts';
import { hasBegun, type Catalog, type Season, type Words } from './season.ts';
import { HttpError } from './web.ts';

export interface SoldTicket extends Ticket, Words {
  /** Empty for somebody who must not get it. */
  code: string;
  checkout: Checkout;
  price: Money;
  pools: string[];
  /**
   * The ticket's pools that are called off. If only a share is called off, its evening goes ahead.
   */
  calledOff: string[];
  /**
   * Whether the ticket was ever admitted. An undone admission counts too, because the store then
   * still refuses the return.
   */
  isUsed: boolean;
  /** The refunds of the ticket's whole order. */
  refunds: (BasketRefund & { hasFailed: boolean })[];
  cancellation: Refund | undefined;
  /** The checkout with the tickets that the buyer has got for this one. */
  exchangedFor: string | undefined;
}

const RESTORED = 'The shop is recovering from a fault, so nothing was returned.';
export const USED = 'This ticket has been used, so only the box office can take it back.';

export class Tickets {
  private readonly store: ToyStore;
  private readonly records: Records;
  private readonly sales: Sales;
  private readonly catalog: Catalog;

  constructor(store: ToyStore, records: Records, sales: Sales, catalog: Catalog) {
    this.store = store;
    this.records = records;
    this.sales = sales;
    this.catalog = catalog;
  }

  /** The shop keeps no codes, because the box office can replace one at any time. */
  async of(first: Checkout): Promise<SoldTicket[]> {
    const { checkouts, stored } = await this.sales.withExchanges(first);
    const { basket } = await this.sales.trace(first.id);
    const { used = [], cancellations } = await this.sales.history(basket);
    const failed = (await failuresOf(this.records, basket)).flatMap(({ purposes }) => purposes);
    const all = stored.map((one) => {
      return { ...one, hasFailed: failed.includes(purposeOf(one, basket, cancellations)) };
    });
    const sold: SoldTicket[] = [];
    for (const checkout of checkouts) {
      const tickets = await this.store.checkoutTickets(checkout.id);
      for (const line of await this.linesOf(checkout)) {
        for (const ticket of tickets.filter(({ name }) => name === line.name)) {
          const { order_number, name, unit, admissions } = ticket;
          const isUsed = admissions.length > 0 || used.includes(ticketKey(checkout.id, name, unit));
          const refunds = all.filter((one) => one.order_number === order_number);
          const cancellation = refunds.find((one) => one.units?.includes(unit));
          const next =
            cancellation && checkouts.find(({ id }) => id === exchangedFor(cancellation));
          const past = { isUsed, refunds, cancellation, exchangedFor: next?.id };
          sold.push({ ...ticket, ...line, checkout, ...past });
        }
      }
    }
    return sold;
  }

  /** Whether one of the basket's evenings has begun. */
  async mayBeUsed(checkout: Checkout): Promise<boolean> {
    return (await this.linesOf(checkout)).some(hasBegun);
  }

  /**
   * Describes each line as the store does now. For a retired product or pool, it uses the
   * description that the shop has noted.
   */
  private async linesOf(checkout: Checkout) {
    const noted = await this.note(checkout);
    const season = await this.catalog.recent();
    const describe = async (name: string) =>
      season.pools.get(name) ??
      (JSON.parse((await this.records.announced.get(digest(name))) ?? '{}') as Announced);
    const lines = checkout.lines.map(async ({ name, unit_price: price }) => {
      const [, pools = [], former = { name }] = noted.find(([product]) => product === name) ?? [];
      const used = await Promise.all(pools.map(describe));
      const calledOff = used.filter((one) => one.called_off).map((one) => one.name);
      const words = season.words(season.products.get(name) ?? former, used);
      return { name, price, pools, calledOff, ...words };
    });
    return Promise.all(lines);
  }

  /** A ticket keeps its pools when its product gets others or is retired, so the shop notes them. */
  private async note({ id, lines }: Checkout): Promise<NotedLine[]> {
    const { pools, announced } = this.records;
    const record = await pools.get(id);
    if (record) return JSON.parse(record) as NotedLine[];
    const season = await this.catalog.read();
    // `News` may not have seen these pools yet, and must know what the buyer was told.
    for (const pool of new Set(lines.flatMap(({ name }) => season.poolsOf(name)))) {
      const key = digest(pool.name);
      if (!(await announced.get(key))) await announced.insert(key, announcement(pool));
    }
    const noted = lines.map(({ name }): NotedLine => {
      const { title, group, uses = [] } = season.products.get(name) ?? {};
      return [name, uses.map((pool) => pool.name), { name, title, group }];
    });
    await pools.insert(id, JSON.stringify(noted));
    return noted;
  }

  /**
   * The ticket that the buyer wants to return, or nothing if it is already cancelled.
   *
   * @param number the order's number and the unit, such as 41-2
   */
  async toReturn(checkout: Checkout, number: string): Promise<SoldTicket | undefined> {
    const season = await this.catalog.read();
    const ticket = (await this.of(checkout)).find((one) => numberOf(one) === number);
    if (!ticket) throw new HttpError(404, 'There is no such ticket.');
    if (ticket.state === 'cancelled') return undefined;
    const obstacle = whyKept(ticket, season);
    if (obstacle) throw new HttpError(409, obstacle);
    return ticket;
  }

  /**
   * Cancels a ticket that the buyer returns. The feed reader then records the debt, so a crash
   * after the cancellation loses no refund.
   */
  async takeBack(checkout: Checkout, number: string): Promise<void> {
    const ticket = await this.toReturn(checkout, number);
    if (!ticket) return;
    await this.cancel(ticket, {
      quantity: 1,
      units: [ticket.unit],
      // The next two fields have their default values. The shop sends them so that a store also
      // accepts the return during its upgrade.
      if_unused: true,
      amount: ticket.value,
      restock: true,
      reason: 'returned',
    });
  }

  /** Cancels tickets whose money was paid back. The seat of a used one is not sold again. */
  async cancelRepaid(tickets: SoldTicket[], why: { reason: string; amount?: Money }) {
    // The shop cancels the free tickets first. After a crash, it comes back here only if some
    // refunded money still lacks its cancellation, so it would miss a free ticket that was left.
    const sorted = tickets.toSorted((a, b) => Number(a.value) - Number(b.value));
    for (const same of Map.groupBy(sorted, (one) => `${one.order_number} ${one.isUsed}`).values()) {
      const [first, units] = [same[0] as SoldTicket, same.map(({ unit }) => unit)];
      const details = { restock: !first.isUsed, if_unused: !first.isUsed, ...why };
      await this.cancel(first, { quantity: units.length, units, ...details });
    }
  }

  private async cancel(ticket: SoldTicket, request: RefundRequest): Promise<void> {
    // A restore can give the number to another buyer while the request is repeated.
    const proof = ticket.checkout.lines.find(({ name }) => name === ticket.name)?.proof;
    try {
      await this.store.refund(ticket.order_number, request, { proof });
    } catch (error) {
      const reason = error instanceof RefusedError && error.refusal.reason;
      if (reason === 'wrong_order') throw new HttpError(503, RESTORED);
      // The first click of a double click, or the first copy of a callback, has cancelled it.
      if (reason !== 'cancelled' && reason !== 'too_many') throw error;
    }
  }
}

export function numberOf({ order_number, unit }: Pick<Ticket, 'order_number' | 'unit'>): string {
  return `${order_number}-${unit}`;
}

/** Why the buyer cannot return a valid ticket here. */
export function whyKept(ticket: SoldTicket, season: Season): string | undefined {
  if (ticket.isUsed) return USED;
  if (isStaffs(ticket.checkout)) return 'Only the box office can take this ticket back.';
  const isClosed = ticket.pools.some((pool) => season.pools.get(pool)?.state === 'closed');
  return isClosed || hasBegun(ticket) ? 'Returns have ended with the sale.' : undefined;
}
