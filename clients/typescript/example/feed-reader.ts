// Keeps the shop in step with the store. It reads the feed, and after each restore it compares all
// baskets with the store.

import { setTimeout as sleep } from 'node:timers/promises';
import { PlaceLostError, type ToyStore } from 'toystore-client';
import type { News } from './news.ts';
import type { Payments } from './payments.ts';
import { report, type Records } from './records.ts';
import type { Refunds } from './refunds.ts';
import type { Repairs } from './repairs.ts';
import { exchangedFor, NO_RESTORE, remainder, ticketKey, unlessArchived } from './sales.ts';
import type { Sales } from './sales.ts';

/** During a rush of buyers the feed has no end, so a round stops here to let the repairs run. */
const EVENTS_IN_A_ROUND = 1_000;
const CURSOR_LOST =
  'The shop has lost its cursor in the feed, but the store names no new restore. The shop takes ' +
  'no new baskets. If the store is empty or the wrong one, start the right one. Otherwise delete ' +
  'the directory places: the shop then buys again or refunds each basket that the store lacks.';

export class FeedReader {
  private hasLostCursor = false;
  private readonly store: ToyStore;
  private readonly records: Records;
  private readonly sales: Sales;
  private readonly payments: Payments;
  private readonly refunds: Refunds;
  private readonly repairs: Repairs;
  private readonly news: News;

  constructor(
    store: ToyStore,
    records: Records,
    sales: Sales,
    payments: Payments,
    refunds: Refunds,
    repairs: Repairs,
    news: News,
  ) {
    this.store = store;
    this.records = records;
    this.sales = sales;
    this.payments = payments;
    this.refunds = refunds;
    this.repairs = repairs;
    this.news = news;
  }

  /**
   * Whether the shop has caught up with the last restore. Until then, the store may offer seats for
   * which buyers have already paid.
   */
  async isInStep(): Promise<boolean> {
    const known = (await this.records.cursors.get('restore')) ?? NO_RESTORE;
    return !this.hasLostCursor && known === (await this.sales.lastRestore());
  }

  async run(): Promise<never> {
    for (;;) {
      const hasMore = await this.round().catch(async (error: unknown) => {
        await report(this.records, 'feed', `the shop cannot follow the store: ${String(error)}`);
      });
      if (!hasMore) await sleep(500);
    }
  }

  /** Returns whether the feed has more events. */
  async round(): Promise<boolean> {
    const { cursors, problems } = this.records;
    // The shop asks for the last restore, because the feed alone would not always show it: if the
    // shop lags behind the restore point, its cursor stays valid.
    const restore = await this.sales.lastRestore();
    const isNew = restore !== (await cursors.get('restore'));
    let hasMore = true;
    try {
      hasMore = await this.readFeed();
    } catch (error) {
      if (!(error instanceof PlaceLostError)) throw error;
      if (restore !== (await this.sales.lastRestore())) return true;
      // A store that was started empty by mistake must not make the shop refund everybody.
      if (!isNew || restore === NO_RESTORE) {
        this.hasLostCursor = true;
        await report(this.records, 'feed', CURSOR_LOST);
        return false;
      }
      await cursors.delete('feed');
    }
    if (isNew) await this.compareAll(restore);
    await this.repairs.tryAll(restore);
    if (isNew) await cursors.set('old-codes', restore);
    if (isNew) await cursors.set('restore', restore);
    // The store repeats the replacements that its backups know. So the shop can tell which ones are
    // lost only when it has read the feed to its end.
    if (!hasMore && (await cursors.get('old-codes'))) await this.reportAllOldCodes();
    this.hasLostCursor = false;
    await problems.delete('feed');
    return hasMore;
  }

  /** Reading an event again is harmless. */
  private async readFeed(): Promise<boolean> {
    const after = await this.records.cursors.get('feed');
    let [cursor, count] = ['', 0];
    for await (const { id, type, data } of this.store.allEvents({ after, follow: false })) {
      if (type === 'order.cancelled' || type === 'order.refunded') {
        await this.refunds.oweFor(data);
        await this.news.noteRefund(data);
      }
      if (type === 'ticket.admitted') await this.noteUse(data).catch(unlessArchived);
      if (type === 'ticket.replaced') {
        const order = await this.store.order(data.order_number).catch(unlessArchived);
        if (order) await this.news.noteReplacement(order, data.unit, id);
      }
      cursor = id;
      if (++count === EVENTS_IN_A_ROUND) break;
    }
    if (cursor) await this.records.cursors.set('feed', cursor);
    return count === EVENTS_IN_A_ROUND;
  }

  private async noteUse({ order_number, unit }: { order_number: number; unit: number }) {
    const { checkout, name } = await this.store.order(order_number);
    const basket = checkout && (await this.sales.trace(checkout)).basket;
    if (basket && (await this.records.sessions.get(basket))) {
      const used = new Set((await this.sales.history(basket)).used);
      used.add(ticketKey(checkout, name, unit));
      await this.sales.amend(basket, { isUsed: true, used: [...used] });
    }
  }

  /**
   * Asks for the repair of each basket that differs from the store. This also runs at the shop's
   * first start, and then makes the copies that the shop of release 1.2.0 did not keep.
   */
  private async compareAll(restore: string): Promise<void> {
    const { unsettled, sessions } = this.records;
    // If a payment cannot be settled here, `Payments.sweep` tries it again.
    for (const basket of restore === NO_RESTORE ? [] : await unsettled.keys()) {
      await this.payments.settle(basket).catch(console.error);
    }
    const paidOut = await this.refunds.paidOut();
    for (const basket of await sessions.keys()) {
      if (await this.needsRepair(basket, paidOut.get(basket) ?? []).catch(unlessArchived)) {
        await this.sales.askForRepair(basket);
      }
    }
  }

  private async reportAllOldCodes(): Promise<void> {
    for (const basket of await this.records.sessions.keys()) {
      await this.reportOldCodes(basket).catch(unlessArchived);
    }
    await this.records.cursors.delete('old-codes');
  }

  /** Reports the tickets whose last replacement is lost. A lost basket gets new codes anyway. */
  private async reportOldCodes(basket: string): Promise<void> {
    const { replacements } = await this.sales.history(basket);
    if (!replacements) return;
    const { checkouts } = await this.sales.compare(basket);
    const lost = new Set<string>();
    for (const { within, name, unit, event } of replacements) {
      const checkout = within ? checkouts.find(({ id }) => id === within) : checkouts[0];
      const line = checkout?.lines.find((one) => one.name === name);
      if (!line) continue;
      const ticket = `order ${line.order_number}, ticket ${unit}`;
      if (await this.hasLost(event)) lost.add(ticket);
      else lost.delete(ticket);
    }
    if (lost.size === 0) return;
    const why = `a restore has lost new codes of basket ${basket}: ${[...lost].join('; ')}.`;
    const advice = "The old codes may work again, and the buyer's may fail. Replace them again.";
    await report(this.records, `${basket}-old-code`, `${why}\n${advice}`);
  }

  private async hasLost(event: string): Promise<boolean> {
    try {
      for await (const next of this.store.allEvents({ after: event, follow: false })) {
        if (next.id) break; // The first answer shows that the feed knows the cursor.
      }
      return false;
    } catch (error) {
      if (!(error instanceof PlaceLostError)) throw error;
      return error.restores.length > 0; // The list is empty if the event is only archived.
    }
  }

  /** @param paidOut the purposes for which the buyer has got money back */
  private async needsRepair(basket: string, paidOut: string[]): Promise<boolean> {
    const { sales, refunds } = this;
    // The shop has left this basket to a person, and the restore may have lost that person's work.
    if ((await sales.history(basket)).unclear) return true;
    const isRefunded = await refunds.coversWhole(basket);
    if (!isRefunded && !(await this.records.confirmations.get(basket))) return false;
    const { checkout, stored, differs } = await sales.compare(basket);
    if (isRefunded && stored.some(exchangedFor)) return true;
    if (isRefunded) return checkout !== undefined && remainder(checkout, stored).length > 0;

    for (const refund of stored) await refunds.oweFor(refund);
    if (checkout && !(await sales.copy(basket))) {
      const tickets = await this.store.checkoutTickets(basket);
      if (tickets.some(({ admissions }) => admissions.length > 0)) {
        await sales.amend(basket, { isUsed: true });
      }
      await sales.keepCopy(checkout, 0);
    }
    const known = (await sales.history(basket)).cancellations.map(({ purpose }) => purpose);
    const unknown = paidOut.filter((purpose) => !known.includes(purpose));
    if (unknown.length === 0) return differs;
    const unclear = `the shop has paid ${unknown.join(', ')}, and does not know for which tickets`;
    await sales.amend(basket, { unclear });
    return true;
  }
}
