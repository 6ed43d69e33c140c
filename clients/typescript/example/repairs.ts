// Repairs the paid baskets that a restore has changed. The shop buys a lost basket again, or else
// refunds it, and repeats the cancellations that the store has lost.
//
// A basket stays in `repairs` until its mail is in the outbox. Each try begins with what the store
// and Stripe say now, so a crash or another restore can come between any two lines.

import {
  RefusedError,
  StoreError,
  toCents,
  type Checkout,
  type RefundRequest,
  type ToyStore,
} from 'toystore-client';
import { decimal } from './currencies.ts';
import { report, type Records } from './records.ts';
import { owedFor, type Refunds } from './refunds.ts';
import {
  exchangedFor,
  hasSameLine,
  hasSameNumber,
  isLost,
  isStaffs,
  referenceOf,
  remainder,
  sum,
  type Cancellation,
  type Copy,
  type Sales,
} from './sales.ts';
import type { Tickets } from './tickets.ts';

/** How long the seller has to repeat a lost change of products, before the shop refunds. */
const PATIENCE_MS = 3_600_000;
const RETRY_MS = 30_000;

/** Only a person can decide about this basket. */
class Unclear extends Error {}
/** The store does not sell this basket now, but may soon. */
class Postponed extends Error {}

export class Repairs {
  private readonly failures = new Map<string, { time: number; error: unknown }>();
  private restore = '';
  private readonly store: ToyStore;
  private readonly records: Records;
  private readonly sales: Sales;
  private readonly refunds: Refunds;
  private readonly tickets: Tickets;

  constructor(store: ToyStore, records: Records, sales: Sales, refunds: Refunds, tickets: Tickets) {
    this.store = store;
    this.records = records;
    this.sales = sales;
    this.refunds = refunds;
    this.tickets = tickets;
  }

  /** @param restore names the last restore. A buyer gets one mail about each restore */
  async tryAll(restore: string): Promise<void> {
    if (restore !== this.restore) this.failures.clear();
    this.restore = restore;
    for (const basket of await this.due()) {
      this.failures.delete(basket);
      try {
        await this.repair(basket).catch(async (error: unknown) => {
          if (!(error instanceof Unclear)) throw error;
          await this.sales.amend(basket, { unclear: error.message });
        });
        await this.tell(basket);
        await this.records.problems.delete(`${basket}-repair`);
        await this.records.repairs.delete(basket);
      } catch (error) {
        this.failures.set(basket, { time: Date.now(), error });
        const why = `basket ${basket} is not repaired yet: ${(error as Error).message}`;
        const advice = 'The shop tries again, so do not sell or refund it yourself.';
        await report(this.records, `${basket}-repair`, `${why}\n${advice}`);
      }
    }
  }

  /**
   * Returns the baskets to repair now, in the sequence of their sales. A buyer may have got seats
   * that an earlier buyer had returned.
   */
  private async due(): Promise<string[]> {
    const due = [];
    for (const basket of await this.records.repairs.keys()) {
      if (Math.abs(Date.now() - (this.failures.get(basket)?.time ?? 0)) < RETRY_MS) continue;
      const copy = await this.sales.copy(basket);
      const had = Number(Boolean(await this.records.confirmations.get(basket)));
      due.push({ basket, had, time: copy?.time ?? 0, order: copy?.lines[0]?.order_number ?? 0 });
    }
    // Whoever has had tickets comes before a buyer whose payment was under way.
    due.sort((a, b) => b.had - a.had || a.time - b.time || a.order - b.order);
    return due.map(({ basket }) => basket);
  }

  private async repair(basket: string): Promise<void> {
    const { sales, refunds } = this;
    const comparison = await sales.compare(basket);
    const { history, checkout: kept, checkouts, stored, lost: allLost } = comparison;
    if (kept) await sales.amend(basket, { checkout: kept.id });
    if (history.unclear) return;
    if (await refunds.coversWhole(basket)) {
      if (!kept) return;
      // The restore of a later backup has brought back tickets that the shop has refunded.
      if (stored.some(exchangedFor)) {
        throw new Unclear('the shop has refunded it, and the store now has an exchange of it');
      }
      const details = { restock: true, if_unused: true, pay_back: false, reason: 'refunded' };
      for (const { name, quantity } of remainder(kept, stored)) {
        await this.cancel(kept, name, 'rest', { quantity, ...details });
      }
      return;
    }

    const undone = await this.unpaidAmong(basket, allLost);
    const lost = allLost.filter((one) => !undone.includes(one));
    const cancellations = history.cancellations.filter((one) => !undone.includes(one));
    await sales.amend(basket, { cancellations });
    for (const refund of stored) await refunds.oweFor(refund);
    if (lost.some((one) => one.exchanged_for ?? /^exchange(-amount)?:/.test(one.once ?? ''))) {
      throw new Unclear('the store has lost an exchange of its tickets');
    }
    // If the shop repeated such a cancellation, the store would not record what staff owe.
    if (lost.some(({ within }) => checkouts.some((one) => one.id === within && isStaffs(one)))) {
      throw new Unclear('the store has lost a refund of tickets for which staff pay');
    }
    if (lost.some((one) => stored.some((other) => hasSameNumber(one, other)))) {
      throw new Unclear('the store has lost a cancellation, and has another one with its number');
    }

    const checkout = kept ?? (await this.buyOrRefund(basket));
    if (!checkout) return;
    await sales.amend(basket, { checkout: checkout.id });
    await sales.noteConfirmed(basket, checkout);
    for (const one of lost.sort((a, b) => a.number - b.number)) {
      const { quantity, units, restock, amount, pay_back, paid_by, once, reason, within } = one;
      const holder = within ? checkouts.find(({ id }) => id === within) : checkout;
      if (!holder) throw new Unclear('the store has lost an exchange of its tickets');
      const made = await this.cancel(holder, one.name, String(one.number), {
        ...{ quantity, restock, amount, pay_back, paid_by, once, reason: reason ?? undefined },
        // The ticket has been valid since the restore. The store refuses it if it was used.
        ...(quantity > 0 && { units }),
      });
      if (made.number !== one.number) throw new Unclear('somebody else has cancelled meanwhile');
    }
    if (kept && undone.length > 0) await this.requireExplained(basket);
  }

  /**
   * Returns the last lost cancellations of each line for which no money has moved. The shop does
   * not repeat them, because the seller may have restored the store to undo them.
   */
  private async unpaidAmong(basket: string, lost: Cancellation[]): Promise<Cancellation[]> {
    const paid: Cancellation[] = [];
    for (const one of lost) if (!(await this.refunds.isUntried(basket, one))) paid.push(one);
    return lost.filter(
      (one) => !paid.some((other) => hasSameLine(one, other) && other.number >= one.number),
    );
  }

  /**
   * Returns the cents that the cancellations ask for, and those that Stripe has refunded. Throws
   * `Unclear` if Stripe has refunded more.
   */
  private async requireExplained(basket: string) {
    const owed = sum((await this.sales.history(basket)).cancellations.map(owedFor));
    const refunded = await this.refunds.refundedAtStripe(basket);
    if (refunded > owed) {
      const [all, known] = [refunded, owed].map(decimal);
      throw new Unclear(`Stripe has refunded ${all}, and only ${known} are explained`);
    }
    return { owed, refunded };
  }

  private async buyOrRefund(basket: string): Promise<Checkout | undefined> {
    const copy = await this.sales.copy(basket);
    const { cancellations, isUsed } = await this.sales.history(basket);
    if (!copy) throw new Unclear('the store has lost it, and the shop has no copy of it');
    if (isUsed) throw new Unclear('the store has lost it, and one of its tickets has been used');
    const { owed, refunded } = await this.requireExplained(basket);
    const left = remainder(copy, cancellations);
    // A refund that is still open needs its cancellation in the store.
    if (left.length > 0 || refunded < owed) {
      const checkout = await this.buy(copy);
      if (checkout) return checkout;
      const why = 'the store has lost it and does not sell it again';
      if (refunded < owed) throw new Unclear(`${why}, and one of its refunds is not paid`);
      if (toCents(copy.total) > 0n && (await this.tickets.mayBeUsed(copy))) {
        throw new Unclear(`${why}, but the buyer may have been at its evening`);
      }
    }
    await this.refunds.oweWhole(basket, sum(left.map(({ cents }) => cents)), refunded);
    return undefined;
  }

  /** Returns nothing only if no checkout of this basket can be confirmed any more. */
  private async buy(copy: Copy): Promise<Checkout | undefined> {
    try {
      return await this.store.confirm(copy.id, { if_expired: 'retry' });
    } catch (error) {
      if (!(error instanceof RefusedError || isLost(error))) throw error;
    }
    // The shop reserves and confirms in two requests. With `confirm` in the basket, a delayed
    // request could make tickets after the shop has refunded the buyer.
    const earlier = await this.sales.substitutes(copy);
    const checkout =
      earlier.find(({ state }) => state === 'reserved' || state === 'confirmed') ??
      (await this.reserve(copy, earlier.length));
    if ((await this.sales.lastRestore()) !== this.restore) {
      // After another restore, earlier baskets must be repaired first. They may need these seats,
      // or may return the seats that are missing.
      if (checkout) await this.store.release(checkout.id);
      throw new Error('the store was restored again');
    }
    if (!checkout) return undefined;
    await this.records.origins.insert(checkout.id, copy.id);
    return this.store.confirm(checkout.id);
  }

  private async reserve(copy: Copy, attempt: number): Promise<Checkout | undefined> {
    const reference = referenceOf(copy.id);
    const lines = copy.lines.map(({ name, quantity }) => ({ name, quantity }));
    const basket = { lines, customer: copy.customer, reference, expected_total: copy.total };
    try {
      return await this.store.createCheckout(basket, { key: `${reference}:${attempt}` });
    } catch (error) {
      const code = (error instanceof StoreError && error.details?.code) || 0;
      if (![404, 409, 410].includes(code)) throw error;
      const reason = error instanceof RefusedError ? error.refusal.reason : '';
      const mayPass =
        code === 404 ||
        ['price_changed', 'not_open', 'others_waiting'].includes(reason) ||
        // A repair that has failed may still return seats.
        [...this.failures.values()].some(({ error }) => !(error instanceof Postponed));
      const end = Date.parse((await this.records.repairs.get(copy.id)) ?? '') + PATIENCE_MS;
      if (!mayPass || Date.now() >= end) return undefined;
      throw new Postponed(
        `${(error as Error).message}\nIt had ${describe(copy)}. Repeat the changes of products ` +
          `that the restore has lost. At ${new Date(end).toISOString()}, the shop refunds it.`,
      );
    }
  }

  private async cancel(checkout: Checkout, name: string, label: string, request: RefundRequest) {
    const { order_number: order, proof } = checkout.lines.find((line) => line.name === name) ?? {};
    if (order === undefined) throw new Unclear(`its checkout has no ${name}`);
    await this.sales.requireKept(checkout);
    const options = { key: `${referenceOf(checkout.id)}:${label}`, proof };
    return this.store.refund(order, request, options).catch((error: unknown) => {
      // After another restore, the next try begins anew.
      if (!(error instanceof RefusedError) || error.refusal.reason === 'wrong_order') throw error;
      throw new Unclear(`the store does not cancel its refunded tickets: ${error.message}`);
    });
  }

  private async tell(basket: string): Promise<void> {
    const { sessions, confirmations, addresses, outbox } = this.records;
    const copy = await this.sales.copy(basket);
    const { checkout, cancellations, unclear } = await this.sales.history(basket);
    const payment = `Its session at Stripe is ${await sessions.get(basket)}.`;
    if (unclear) {
      const had = copy ? describe(copy) : await confirmations.get(basket);
      const note = [
        `basket ${basket} is paid, and needs you after a restore: ${unclear}.`,
        `${payment} Its last checkout was ${checkout}. It had: ${had ?? 'see the session'}`,
        ...cancellations.map((one) => `Cancelled: ${JSON.stringify(one)}`),
        'These order numbers may now belong to others. Compare the payment and its refunds with ' +
          'the store, see that the buyer has either the tickets or the money, and tell the buyer.',
      ];
      await report(this.records, basket, note.join('\n'));
    } else if (copy && !cancellations.some(exchangedFor) && !remainder(copy, cancellations)[0]) {
      return; // The buyer had given everything back.
    } else if (!(await addresses.get(basket))) {
      const note = `a restore has changed basket ${basket}, whose buyer has no address here.`;
      await report(this.records, `${basket}-untold`, `${note} Its link shows the news. ${payment}`);
    }
    await outbox.insert(`${basket}-restored-${this.restore}`, basket);
  }
}

function describe({ lines }: Copy): string {
  return lines.map((line) => `${line.quantity} ${line.name} at ${line.unit_price}`).join(', ');
}
