// Decides who gets which ticket codes. The buyer's browser gets all of them. A link or a mailbox
// may be in a stranger's hands, which is the usual reason to replace a code.

import type { ToyStore } from 'toystore-client';
import { digest } from './news.ts';
import type { Records } from './records.ts';
import type { Replacement, Sales } from './sales.ts';
import { numberOf, type SoldTicket } from './tickets.ts';

/** During a rush of buyers, a request might never reach the end of the feed without this limit. */
const MOST_UNREAD_EVENTS = 10_000;

/**
 * Only somebody who has all these codes can compute the proof. So each new code makes the earlier
 * proofs invalid.
 */
const proofOf = (tickets: SoldTicket[]) => digest(tickets.map(({ code }) => code).join());

export class Codes {
  private readonly store: ToyStore;
  private readonly records: Records;
  private readonly sales: Sales;

  constructor(store: ToyStore, records: Records, sales: Sales) {
    this.store = store;
    this.records = records;
    this.sales = sales;
  }

  /** A link without the present proof shows only the codes with which the basket was sold. */
  async forLink(basket: string, tickets: SoldTicket[], proof: string | null) {
    if (proof === proofOf(tickets)) return tickets;
    return withoutNewCodes(tickets, await this.replacements(basket, tickets));
  }

  /** After a replacement, mails have no new codes until the address has been given again. */
  async forMail(basket: string, tickets: SoldTicket[]) {
    const all = await this.replacements(basket, tickets);
    return (await this.trustsAddress(basket, all.length))
      ? { tickets, query: `?proof=${proofOf(tickets)}` }
      : { tickets: withoutNewCodes(tickets, all), query: '' };
  }

  /** Whether the address was given after the last replacement. */
  async trustsAddress(basket: string, replaced: number): Promise<boolean> {
    return replaced <= Number((await this.records.trusted.get(basket)) ?? 0);
  }

  /**
   * Returns the replacements of a basket's codes. It includes those that the feed reader has not
   * handled yet, because an old link would otherwise show their new codes.
   */
  private async replacements(basket: string, tickets: SoldTicket[]): Promise<Replacement[]> {
    const after = await this.records.cursors.get('feed');
    const { replacements: found = [] } = await this.sales.history(basket);
    let count = 0;
    for await (const { id, type, data } of this.store.allEvents({ after, follow: false })) {
      if (++count > MOST_UNREAD_EVENTS) throw new Error('the shop is far behind in the feed');
      if (type !== 'ticket.replaced') continue;
      const ticket = tickets.find((one) => numberOf(one) === numberOf(data));
      if (!ticket || found.some(({ event }) => event === id)) continue;
      const within = isFromExchange(ticket, tickets) ? ticket.checkout.id : undefined;
      found.push({ within, name: ticket.name, unit: ticket.unit, event: id });
    }
    return found;
  }
}

const isFromExchange = (one: SoldTicket, all: SoldTicket[]) => one.checkout !== all[0]?.checkout;

function withoutNewCodes(tickets: SoldTicket[], replacements: Replacement[]): SoldTicket[] {
  const isNew = (ticket: SoldTicket) =>
    isFromExchange(ticket, tickets) ||
    replacements.some((one) => !one.within && one.name === ticket.name && one.unit === ticket.unit);
  return tickets.map((ticket) => (isNew(ticket) ? { ...ticket, code: '' } : ticket));
}
