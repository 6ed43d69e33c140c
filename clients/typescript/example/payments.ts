// Turns each payment at Stripe into tickets in the store, or else into a refund.
//
// The shop can die between any two lines of this file, and each method can run twice at once. So
// every step can be repeated, and something repeats it: Stripe sends a callback until it gets
// status 200, and the shop itself looks at each basket until its payment has ended.

import { setTimeout as sleep } from 'node:timers/promises';
import Stripe from 'stripe';
import { RefusedError, toCents, type Checkout, type ToyStore } from 'toystore-client';
import { unitsOf } from './currencies.ts';
import { announce } from './news.ts';
import { FREE, reportOnce, type Records } from './records.ts';
import type { Refunds } from './refunds.ts';
import { isLost, isSubstitute, NO_RESTORE, type Sales } from './sales.ts';
import type { Season } from './season.ts';
import { lineItems } from './stripe.ts';

/** Stripe refuses a session that would end less than 30 minutes after it has got the request. */
export const SESSION_SECONDS = 31 * 60;
const SWEEP_MS = 10 * 60_000;

type Session = Stripe.Checkout.Session;

/** The first two wait for the buyer's money. The last three follow only from a restore. */
export type PaymentState =
  | 'unpaid'
  | 'pending'
  | 'paid'
  | 'refunded'
  | 'failed'
  | 'ended'
  | 'repairing'
  | 'lost'
  | 'unclear';

export class Payments {
  private readonly store: ToyStore;
  private readonly stripe: Stripe;
  private readonly records: Records;
  private readonly sales: Sales;
  private readonly refunds: Refunds;
  private readonly holdSeconds: number;

  /** @param holdSeconds how long the seats stay reserved once the buyer has begun to pay */
  constructor(
    store: ToyStore,
    stripe: Stripe,
    records: Records,
    sales: Sales,
    refunds: Refunds,
    holdSeconds: number,
  ) {
    this.store = store;
    this.stripe = stripe;
    this.records = records;
    this.sales = sales;
    this.refunds = refunds;
    this.holdSeconds = holdSeconds;
  }

  /** Returns the address at which the buyer pays, or nothing if there is nothing to pay now. */
  async begin(checkout: Checkout, season: Season, returnUrl: string): Promise<string | undefined> {
    const { id, state, total } = checkout;
    // A checkout that the shop has made after a restore is already paid.
    if (state !== 'reserved' || isSubstitute(checkout)) return undefined;
    let created: Session | undefined;
    if (!(await this.records.sessions.get(id))) {
      await this.sales.keepCopy(checkout);
      // Two tabs can both get here. Only the session that is stored first is ever shown, so nobody
      // can pay twice for one basket.
      if (toCents(total) > 0n) created = await this.createSession(checkout, season, returnUrl);
      await this.records.sessions.insert(id, created?.id ?? FREE);
    }
    await this.records.unsettled.insert(id, '');
    try {
      // The turn is shorter than Stripe's session, so the shop extends the reservation. The key is
      // fixed, so further clicks gain no more time.
      await this.store.extend(id, this.holdSeconds, { key: `payment-${this.holdSeconds}` });
    } catch (error) {
      if (error instanceof RefusedError) return undefined;
      throw error;
    }
    const isOurs = created && created.id === (await this.records.sessions.get(id));
    return (isOurs ? created : await this.sessionOf(id))?.url ?? undefined;
  }

  private createSession(checkout: Checkout, season: Season, returnUrl: string): Promise<Session> {
    return this.stripe.checkout.sessions.create({
      mode: 'payment',
      // Some Stripe accounts have this on by default. Stripe then refuses each line without a tax
      // code.
      managed_payments: { enabled: false },
      client_reference_id: checkout.id,
      line_items: lineItems(checkout, season),
      expires_at: Math.floor(Date.now() / 1000) + SESSION_SECONDS,
      success_url: returnUrl,
      cancel_url: returnUrl,
    });
  }

  /**
   * Takes the next step that the state of a payment requires. It runs for each callback, and when
   * the buyer returns from Stripe. Callbacks come twice, late and out of order, so the shop asks
   * Stripe for the present state instead of trusting a callback.
   */
  async settle(id: string): Promise<PaymentState> {
    if (await this.records.repairs.get(id)) return 'repairing';
    const hadTickets = await this.records.confirmations.get(id);
    // A restore may bring back the seats of a buyer who has got the money back.
    if (await this.refunds.coversWhole(id)) return hadTickets ? 'lost' : 'refunded';
    const { checkout, unclear } = await this.sales.history(id);
    // A buyer who has tickets must see them even while Stripe is down, so the shop asks only the
    // store. It does ask the store, because a restore may have lost the tickets.
    if (hadTickets || unclear) {
      if ((await this.sales.confirmed(id))?.id === checkout) return 'paid';
      return unclear ? 'unclear' : this.repair(id);
    }
    if ((await this.records.sessions.get(id)) === FREE) return this.confirm(id, 0);
    const session = await this.sessionOf(id);
    if (!session || session.status === 'open') return 'unpaid';
    if (session.status === 'expired') return this.release(id).then(() => 'ended');
    const cents = unitsOf(session.currency).fromStripe(session.amount_total ?? 0);
    if (session.payment_status !== 'unpaid') return this.confirm(id, cents);
    // With a bank transfer, the session is complete days before the transfer succeeds or fails.
    const { status } = await this.stripe.paymentIntents.retrieve(session.payment_intent as string);
    if (status !== 'requires_payment_method' && status !== 'canceled') return 'pending';
    await this.release(id);
    if (await this.sales.confirmed(id)) {
      // The box office has confirmed the basket while the transfer was under way.
      const why = `basket ${id} has tickets, but its payment ${session.id} has failed.`;
      await reportOnce(this.records, `${id}-not-paid`, `${why} Collect the money, or cancel them.`);
    } else {
      await announce(this.records, id, { kind: 'not paid' });
    }
    return 'failed';
  }

  private async confirm(id: string, paidCents: number): Promise<PaymentState> {
    try {
      const checkout = await this.store.confirm(id, { if_expired: 'retry' });
      await this.sales.keepCopy(checkout);
      // The mail comes first, because nothing repeats these steps once the confirmation exists.
      await this.records.outbox.insert(id, id);
      await this.sales.noteConfirmed(id, checkout);
      // The box office may have confirmed it first, and a restore may have lost what it cancelled.
      const { cancellations } = await this.sales.history(id);
      const differs = cancellations.length > 0 && (await this.sales.compare(id)).differs;
      return differs ? this.repair(id) : 'paid';
    } catch (error) {
      if (isLost(error)) return this.repair(id);
      // Only a final refusal allows a refund. After any other error the orders may exist, so the
      // callback must fail and come again.
      if (!(error instanceof RefusedError) || error.refusal.reason === 'waiting') throw error;
      // A restore ends all reservations, though their seats may still be free. The refusal of such
      // a checkout has no `cause`.
      if (error.refusal.reason === 'expired' && !error.refusal.cause) {
        const isRestored = (await this.sales.lastRestore()) !== NO_RESTORE;
        if (isRestored && (await this.sales.copy(id))) return this.repair(id);
      }
      if (paidCents === 0) return 'ended';
      await this.records.outbox.insert(id, id); // Nothing repeats this once the debt exists.
      await this.refunds.oweWhole(id, paidCents);
      return 'refunded';
    }
  }

  private async repair(id: string): Promise<PaymentState> {
    await this.sales.askForRepair(id);
    return 'repairing';
  }

  /** Settles the payments whose callbacks never came, for example while the shop was down. */
  async sweep(): Promise<never> {
    for (; ; await sleep(SWEEP_MS)) {
      for (const id of await this.records.unsettled.keys()) {
        const state = await this.settle(id).catch(console.error);
        if (state && state !== 'unpaid' && state !== 'pending') {
          await this.records.unsettled.delete(id);
        }
      }
    }
  }

  /**
   * Gives up a basket. If a payment still arrives, `settle` gives the buyer tickets or a refund.
   */
  async abandon(id: string): Promise<void> {
    await this.release(id);
    const session = await this.sessionOf(id);
    if (session?.status === 'open') {
      await this.stripe.checkout.sessions.expire(session.id).catch((error: unknown) => {
        if (!(error instanceof Stripe.errors.StripeInvalidRequestError)) throw error;
      });
    }
  }

  private async release(id: string): Promise<void> {
    await this.store.release(id).catch((error: unknown) => {
      // A refusal means that the checkout has already ended.
      if (!(error instanceof RefusedError || isLost(error))) throw error;
    });
  }

  private async sessionOf(id: string): Promise<Session | undefined> {
    const session = (await this.records.sessions.get(id)) ?? FREE;
    return session === FREE ? undefined : this.stripe.checkout.sessions.retrieve(session);
  }
}
