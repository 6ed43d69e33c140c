// Pays money back. The shop first records what it owes, and pays from these records. So a crash
// loses no refund, and a refund that Stripe does not make holds up no other.

import Stripe from 'stripe';
import { toCents, type Refund } from 'toystore-client';
import { decimal, unitsOf } from './currencies.ts';
import { announce } from './news.ts';
import { FREE, report, reportOnce, workOff, type Records } from './records.ts';
import { hasSameNumber, isSame, sum, unlessArchived, UUID } from './sales.ts';
import type { BasketRefund, Cancellation, Sales } from './sales.ts';

/** The purpose of the refund of a payment that has got no tickets, or has lost them. */
const WHOLE = 'no-tickets';
/** The reason of a cancellation whose money the seller has already sent back. */
export const BY_HAND = "refunded in Stripe's dashboard";
/** For this long after an error, Stripe may still make the refund. */
const DOUBT_MS = 24 * 3_600_000;
const TRIES_AGAIN =
  'The shop tries again. To pay it yourself, first move its record from debts to refunds. Stripe ' +
  'may still make the refund, so then wait a day, open the payment, and check its refunds before ' +
  'you pay.';

interface Debt {
  basket: string;
  /** The shop refunds once for each basket and purpose. */
  purpose: string;
  cents: number;
  /** What had been refunded for other tickets of the basket when a restore lost the rest. */
  before?: number;
  /** The last request for this refund. It is recorded before Stripe gets it. */
  attempt?: { amount: number; time: number };
}

/** A refund that has not reached the buyer. The purposes name its cancellations. */
interface Failure {
  cents: number;
  purposes: string[];
}

export class Refunds {
  private readonly sales: Sales;
  private readonly stripe: Stripe;
  private readonly records: Records;

  constructor(sales: Sales, stripe: Stripe, records: Records) {
    this.sales = sales;
    this.stripe = stripe;
    this.records = records;
  }

  /**
   * Records that the shop owes the rest of the payment. From now on, the basket gets no tickets.
   */
  async oweWhole(basket: string, cents: number, before?: number): Promise<void> {
    const debt: Debt = { basket, purpose: WHOLE, cents, before };
    if (cents > 0) await this.owe(debt);
    else await this.records.refunds.insert(`${basket}-${WHOLE}`, JSON.stringify(debt));
  }

  async coversWhole(basket: string): Promise<boolean> {
    const key = `${basket}-${WHOLE}`;
    return Boolean((await this.records.debts.get(key)) ?? (await this.records.refunds.get(key)));
  }

  /** Records the debt for a cancellation once, whether the buyer or the box office has made it. */
  async oweFor(made: Refund): Promise<void> {
    if (!made.checkout) return this.leaveToPerson(made);
    const { basket, ...branch } = await this.sales.trace(made.checkout);
    if (!(await this.records.sessions.get(basket))) return this.leaveToPerson(made);
    const refund = { ...made, ...branch };
    if (await this.coversWhole(basket)) return;
    const { cancellations, unclear } = await this.sales.history(basket);
    const known = cancellations.find((one) => hasSameNumber(one, refund));
    if (known && isSame(known, refund) && (!unclear || known.byStaff)) return;
    const [purpose, cents] = [purposeOf(refund, basket, cancellations), owedFor(refund)];
    if (cents > 0 && refund.reason !== BY_HAND) await this.owe({ basket, purpose, cents });
    if (known) return; // The history keeps the lost cancellation, which the repair needs.
    cancellations.push({ ...refund, purpose, isNews: true });
    await this.sales.amend(basket, { cancellations });
  }

  private async leaveToPerson(refund: Refund): Promise<void> {
    const { problems, reported } = this.records;
    const { order_number, name, amount, time } = refund;
    const key = `${nameOf(refund)}-no-payment`;
    // After a restore, the shop reads the feed again, and another buyer can have the same key.
    const event = `${key}-${Date.parse(time)}`;
    if (owedFor(refund) === 0 || (await reported.get(event))) return;
    const note =
      `the buyer of order ${order_number} (${name}) is owed ${amount} since ${time}, but this ` +
      'shop has no payment for it. It may come from the counter, or from an exchange that was ' +
      'settled there. Pay it in another way, unless you already have.';
    const notes = new Set((await problems.get(key))?.split('\n')).add(note);
    await report(this.records, key, [...notes].join('\n'));
    await reported.insert(event, note);
  }

  /** Whether the shop owes the amount of a cancellation, and has not yet asked Stripe for it. */
  async isUntried(basket: string, { purpose }: Cancellation): Promise<boolean> {
    const record = await this.records.debts.get(`${basket}-${purpose}`);
    if (!record || (await this.records.refunds.get(`${basket}-${purpose}`))) return false;
    return !(JSON.parse(record) as Debt).attempt;
  }

  /** For each basket, the purposes of the cancellations whose money may have reached the buyer. */
  async paidOut(): Promise<Map<string, string[]>> {
    const { debts, refunds } = this.records;
    const purposes = new Map<string, string[]>();
    for (const table of [debts, refunds]) {
      for (const key of (await table.keys()).filter((key) => key.includes('-refund-'))) {
        const { basket, purpose, attempt } = JSON.parse((await table.get(key)) ?? '{}') as Debt;
        if (table === debts && !attempt) continue;
        purposes.set(basket, [...(purposes.get(basket) ?? []), purpose]);
      }
    }
    return purposes;
  }

  /**
   * Returns the cents that Stripe has refunded for a basket, including the seller's refunds by
   * hand.
   */
  async refundedAtStripe(basket: string): Promise<number> {
    const id = (await this.records.sessions.get(basket)) ?? FREE;
    if (id === FREE) return 0;
    const session = await this.stripe.checkout.sessions.retrieve(id);
    const payment_intent = session.payment_intent as string;
    let cents = 0;
    for await (const refund of this.stripe.refunds.list({ payment_intent, limit: 100 })) {
      if (!hasFailed(refund)) cents += unitsOf(session.currency).fromStripe(refund.amount);
    }
    return cents;
  }

  private async owe(debt: Debt): Promise<void> {
    await this.records.debts.insert(`${debt.basket}-${debt.purpose}`, JSON.stringify(debt));
  }

  /** Pays one debt at a time, because each looks at what the others have paid. */
  payDebts(): Promise<never> {
    return workOff(this.records.debts, (key) => this.tryToPay(key));
  }

  private async tryToPay(key: string): Promise<void> {
    const { debts, refunds, problems } = this.records;
    const record = await debts.get(key);
    if (record && !(await refunds.get(key))) {
      const debt = JSON.parse(record) as Debt;
      let outcome;
      try {
        outcome = await this.pay(key, debt);
        if (outcome === 'later') return;
        await problems.delete(key);
      } catch (error) {
        const what = `${decimal(debt.cents)} of basket ${debt.basket} (${debt.purpose})`;
        const why = `${what} is not refunded: ${(error as Error).message}`;
        if (!isFinal(error)) return report(this.records, key, `${why}\n${TRIES_AGAIN}`);
        const advice = "Check the payment's refunds, and pay what is missing.";
        await report(this.records, key, `${why}\nThe shop has given up. ${advice}`);
        const failure = { cents: debt.cents, purposes: [debt.purpose] };
        await this.noteFailure(debt.basket, debt.purpose, failure);
      }
      // A cancellation that a restore has lost can come again, and then has the same key.
      if (outcome !== 'nothing due' || debt.purpose === WHOLE) {
        await refunds.insert(key, JSON.stringify({ ...debt, attempt: undefined }));
      }
    }
    await debts.delete(key);
  }

  private async pay(key: string, debt: Debt): Promise<'nothing due' | 'later' | void> {
    const { basket, purpose, cents, before = 0, attempt } = debt;
    const id = await this.records.sessions.get(basket);
    if (!id) throw new Error('the record of its session is gone');
    const session = await this.stripe.checkout.sessions.retrieve(id);
    if (session.payment_status !== 'paid') {
      // The box office can confirm a basket while a transfer is under way, and then cancel it.
      const note = `basket ${basket} has lost tickets before it was paid; compare it with ${id}`;
      return report(this.records, `${key}-unpaid`, note);
    }
    const payment_intent = session.payment_intent as string;
    const { toStripe, fromStripe, step } = unitsOf(session.currency);

    // Stripe's list also has the seller's refunds by hand, and the refunds whose answer the shop
    // never got. Stripe forgets a key after a day, so the shop recognizes a refund by its purpose.
    const unlisted = await this.attemptsBeside(debt);
    let refunded = 0;
    for await (const earlier of this.stripe.refunds.list({ payment_intent, limit: 100 })) {
      if (earlier.metadata?.purpose === purpose) return this.check(basket, earlier);
      if (!hasFailed(earlier)) refunded += fromStripe(earlier.amount);
      unlisted.delete(earlier.metadata?.purpose ?? '');
    }
    unlisted.forEach((amount) => (refunded += amount));
    const asked = purpose === WHOLE ? before + cents : await this.dueInAll(debt);
    if (asked === 'later') return asked;
    const due = Math.min(asked, fromStripe(session.amount_total ?? 0));
    const open = Math.max(0, Math.min(cents, due - refunded));
    const amount = attempt?.amount ?? open - (open % step);
    if (attempt && amount > due - refunded) {
      throw new Error(`Stripe has not made a refund of ${decimal(amount)} yet, and less is due now`);
    }
    if (amount < cents) {
      const note =
        `${payment_intent} has refunds of ${decimal(refunded)}, and ${decimal(due)} are due in ` +
        `all. The shop pays ${decimal(amount)}, not ${decimal(cents)}.`;
      await report(this.records, `${key}-less`, note);
    }
    if (amount === 0) return 'nothing due';
    const attempted: Debt = { ...debt, attempt: { amount, time: Date.now() } };
    await this.records.debts.set(key, JSON.stringify(attempted));
    // After status 500, Stripe may still make the refund, so a new key could pay twice. With the
    // same key, Stripe repeats the 500 for a day, and then takes the request as a new one.
    const options = { idempotencyKey: `${id}-${purpose}` };
    const request = { payment_intent, amount: toStripe(amount), metadata: { purpose } };
    await this.check(basket, await this.stripe.refunds.create(request, options));
  }

  /** The amounts of the basket's other refunds that Stripe may still make, by their purpose. */
  private async attemptsBeside({ basket, purpose }: Debt): Promise<Map<string, number>> {
    const { debts, refunds } = this.records;
    const amounts = new Map<string, number>();
    // A debt that a person has moved to `refunds` keeps its attempt. The shop does not repeat that
    // attempt, so it counts only for a day.
    for (const table of [debts, refunds]) {
      for (const key of (await table.keys()).filter((key) => key.startsWith(`${basket}-`))) {
        const { attempt, ...other } = JSON.parse((await table.get(key)) ?? '{}') as Debt;
        const isOpen = attempt && (table === debts || Date.now() - attempt.time < DOUBT_MS);
        if (isOpen && other.purpose !== purpose) amounts.set(other.purpose, attempt.amount);
      }
    }
    return amounts;
  }

  /**
   * Returns the cents that the shop owes for all cancellations of the basket, or 0 if a restore has
   * lost the cancellation of this debt.
   */
  private async dueInAll({ basket, purpose }: Debt): Promise<number | 'later'> {
    const { history, stored, differs } = await this.sales.compare(basket);
    if (await this.coversWhole(basket)) return 0;
    if (differs && !history.unclear) return 'later'; // Its repair comes first.
    const purposes = stored.map((one) => purposeOf(one, basket, history.cancellations));
    return purposes.includes(purpose) ? sum(stored.map(owedFor)) : 0;
  }

  /**
   * Finds the basket of a refund or a dispute. Returns nothing if the payment belongs to another
   * program that shares the Stripe account.
   */
  async saleOf({ payment_intent }: Stripe.Refund | Stripe.Dispute) {
    if (typeof payment_intent !== 'string') return undefined;
    const [session] = (await this.stripe.checkout.sessions.list({ payment_intent })).data;
    const basket = session?.client_reference_id ?? '';
    if (!session || !UUID.test(basket)) return undefined;
    if ((await this.records.sessions.get(basket)) !== session.id) return undefined;
    return { basket, paid: unitsOf(session.currency).fromStripe(session.amount_total ?? 0) };
  }

  /**
   * Whether a refund that the seller has made by hand ends the valid tickets of its basket. It does
   * once the whole payment is paid back. A partial refund names no ticket, and may be meant as a
   * discount, so a person decides.
   */
  async endsTickets(basket: string, paid: number, refund: Stripe.Refund): Promise<boolean> {
    // The shop asks Stripe before the store. It refunds only after the store has the cancellation,
    // so the store then explains each of the shop's refunds that Stripe has listed.
    const refunded = await this.refundedAtStripe(basket);
    const { history, stored } = await this.sales.compare(basket);
    if (refunded <= sum(stored.map(owedFor))) return false;
    if (refunded >= paid && !history.unclear) return true;
    const note =
      `${describe(refund, basket)} was made by hand, and the tickets are still valid.\n` +
      'Enter it in the box office, with the tickets that it is for. The shop does not pay it again.';
    await reportOnce(this.records, `${refund.id}-by-hand`, note);
    return false;
  }

  /** Whether a lost dispute has taken all that was left of a payment. If not, a person decides. */
  async disputeEndsTickets(basket: string, paid: number, lost: Stripe.Dispute): Promise<boolean> {
    const isWhole = centsOf(lost) + (await this.refundedAtStripe(basket)) >= paid;
    if (isWhole && !(await this.sales.history(basket)).unclear) return true;
    const note =
      `the dispute ${lost.id} of ${decimal(centsOf(lost))} for basket ${basket} is lost, and the ` +
      'tickets are still valid.\nCancel those that it is for in the box office, with the amount 0.';
    await reportOnce(this.records, lost.id, note);
    return false;
  }

  /**
   * Reports a refund that has failed. That can happen days later, for example if the buyer's
   * account is closed. The shop does not try again, because another refund would fail too.
   */
  async check(basket: string, refund: Stripe.Refund): Promise<void> {
    if (!hasFailed(refund)) return;
    const note = `${describe(refund, basket)} has failed. Pay it in another way.`;
    await reportOnce(this.records, refund.id, note);
    const { purpose } = refund.metadata ?? {};
    const purposes = purpose ? [purpose] : await this.purposesByHand(basket).catch(unlessArchived);
    await this.noteFailure(basket, refund.id, { cents: centsOf(refund), purposes: purposes ?? [] });
  }

  private async purposesByHand(basket: string): Promise<string[]> {
    const { history, stored } = await this.sales.compare(basket);
    const byHand = stored.filter(({ reason }) => reason === BY_HAND);
    return byHand.map((one) => purposeOf(one, basket, history.cancellations));
  }

  private async noteFailure(basket: string, id: string, failure: Failure): Promise<void> {
    await this.records.failures.insert(`${basket}-${id}`, JSON.stringify(failure));
    await announce(this.records, basket, { kind: 'not refunded', id, cents: failure.cents });
  }

  /**
   * Returns the cents of the failed refund of a basket without tickets, or 0 if none has failed.
   */
  async failedOfWhole(basket: string): Promise<number> {
    const failures = await failuresOf(this.records, basket);
    return failures.find(({ purposes }) => purposes.includes(WHOLE))?.cents ?? 0;
  }
}

/** In your shop, this is a query with an index. */
export async function failuresOf({ failures }: Records, basket: string): Promise<Failure[]> {
  const keys = (await failures.keys()).filter((key) => key.startsWith(`${basket}-`));
  const records = await Promise.all(keys.map((key) => failures.get(key)));
  return records.flatMap((record) => (record ? (JSON.parse(record) as Failure) : []));
}

const centsOf = ({ amount, currency }: Stripe.Refund | Stripe.Dispute) =>
  unitsOf(currency).fromStripe(amount);

const describe = (refund: Stripe.Refund, basket: string) =>
  `the refund ${refund.id} of ${decimal(centsOf(refund))} for basket ${basket}`;

/**
 * Returns the cents that the shop must pay for a cancellation. It does not use the ticket's price,
 * because the seller may keep a fee, refund a part of a pass, or pay in cash.
 */
export function owedFor({ amount, pay_back, byStaff }: BasketRefund): number {
  return pay_back && !byStaff ? Number(toCents(amount)) : 0;
}

/**
 * The name includes the amount, because after a restore a cancellation can have the number of a
 * lost one, but another amount.
 */
function nameOf(refund: Refund): string {
  return `order-${refund.order_number}-refund-${refund.number}-of-${owedFor(refund)}`;
}

/**
 * Returns the purpose that names a refund at Stripe. If the shop has bought the basket again, one
 * line can have the old order number of another, so the purpose then also names the checkout.
 */
export function purposeOf(refund: BasketRefund, basket: string, known: Cancellation[]): string {
  const suffix = refund.checkout === basket ? '' : `-in-${refund.checkout?.slice(0, 8)}`;
  return known.find((one) => isSame(one, refund))?.purpose ?? nameOf(refund) + suffix;
}

function hasFailed({ status }: Stripe.Refund): boolean {
  return status === 'failed' || status === 'canceled';
}

/** Whether Stripe has refused this very refund, for example of a payment that is disputed. */
function isFinal(error: unknown): boolean {
  const { StripeInvalidRequestError, StripeCardError } = Stripe.errors;
  return error instanceof StripeInvalidRequestError || error instanceof StripeCardError;
}
