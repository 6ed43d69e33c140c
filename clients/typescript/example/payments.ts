// Keeps the money at Stripe in step with the tickets in the store.
//
// The shop can die between any two lines of this file, and each method can run twice at once. So
// every step can be repeated, and something repeats it: Stripe sends a callback until it gets
// status 200, and the place in the feed moves only after the refund.

import { setTimeout as sleep } from 'node:timers/promises';
import Stripe from 'stripe';
import {
  RefusedError,
  StoreError,
  toCents,
  type Cancellation,
  type Checkout,
  type ToyStore,
} from 'toystore-client';
import type { Records } from './records.js';

/** The store knows no currency. This one must have two decimal places, as the prices do. */
export const CURRENCY = 'eur';
/** Stripe refuses a session that would end less than 30 minutes after it has got the request. */
export const SESSION_SECONDS = 31 * 60;

type Session = Stripe.Checkout.Session;

export type PaymentState = 'unpaid' | 'pending' | 'paid' | 'refunded';

export class Payments {
  /** @param holdSeconds how long the places stay reserved once the buyer has begun to pay */
  constructor(
    private readonly store: ToyStore,
    private readonly stripe: Stripe,
    private readonly records: Records,
    private readonly holdSeconds: number,
  ) {}

  /** Returns the address at which the buyer pays, or nothing if there is nothing to pay now. */
  async begin(id: string, returnUrl: string): Promise<string | undefined> {
    const checkout = await this.store.checkout(id);
    if (checkout.state !== 'reserved') return undefined;
    if (!(await this.records.sessions.get(id))) {
      // Two tabs can both get here. Only the session that is stored first is ever shown, so nobody
      // can pay twice for one basket.
      const created = await this.createSession(checkout, returnUrl);
      await this.records.sessions.insert(id, created.id);
    }
    try {
      // The turn is shorter than the session. With this key, further clicks gain no more time.
      await this.store.extend(id, this.holdSeconds, { key: `payment-${this.holdSeconds}` });
    } catch (error) {
      if (error instanceof RefusedError) return undefined;
      throw error;
    }
    return (await this.sessionOf(id))?.url ?? undefined;
  }

  private createSession(checkout: Checkout, returnUrl: string): Promise<Session> {
    return this.stripe.checkout.sessions.create({
      mode: 'payment',
      client_reference_id: checkout.id,
      line_items: checkout.lines.map(({ name, quantity, unit_price }) => ({
        quantity,
        price_data: {
          currency: CURRENCY,
          unit_amount: Number(toCents(unit_price)),
          product_data: { name },
        },
      })),
      expires_at: Math.floor(Date.now() / 1000) + SESSION_SECONDS,
      success_url: returnUrl,
      cancel_url: returnUrl,
    });
  }

  /**
   * Turns a payment into tickets, or else into a refund. It runs for each callback, and when the
   * buyer returns. Callbacks come twice, late and out of order, so it asks Stripe for the present
   * state instead of believing one.
   */
  async settle(id: string): Promise<PaymentState> {
    // A buyer who has tickets sees them also while Stripe is down. A restore may have lost them.
    if (await this.records.confirmations.get(id)) {
      const checkout = await this.store.checkout(id).catch(() => undefined);
      if (checkout?.state === 'confirmed') return 'paid';
    }
    const session = await this.sessionOf(id);
    if (session?.status === 'expired') await this.release(id);
    if (session?.status !== 'complete') return 'unpaid';
    // A bank transfer completes the session days before the money arrives.
    if (!['paid', 'no_payment_required'].includes(session.payment_status)) return 'pending';
    try {
      const { lines } = await this.store.confirm(id, { if_expired: 'retry' });
      const tickets = lines.map(
        (line) => `order ${line.order_number}: ${line.quantity} ${line.name}\n`,
      );
      await this.records.confirmations.insert(
        id,
        `Your tickets of basket ${id}\n${tickets.join('')}`,
      );
      return 'paid';
    } catch (error) {
      // A proxy's 404 has no details.
      if (error instanceof StoreError && error.details?.code === 404) {
        await this.report(session.id, `basket ${id} is paid, but a restore has lost it`);
        return 'pending';
      }
      // Only a final refusal allows a refund. After any other error the orders may exist, so the
      // callback must fail and come again.
      if (!(error instanceof RefusedError) || error.refusal.reason === 'waiting') throw error;
      await this.refund(session, 'no-tickets', session.amount_total ?? 0);
      return 'refunded';
    }
  }

  /** Gives up a basket. A payment that slips in gets its tickets or its refund from `settle`. */
  async abandon(id: string): Promise<void> {
    await this.release(id);
    const session = await this.sessionOf(id);
    if (session?.status === 'open') {
      await this.stripe.checkout.sessions.expire(session.id).catch((error: unknown) => {
        if (!(error instanceof Stripe.errors.StripeInvalidRequestError)) throw error;
      });
    }
  }

  /**
   * Pays back each cancelled ticket, whether the buyer or the box office has cancelled it. It ends
   * only with an error, such as the PlaceLostError after a restore of the store.
   */
  async refundCancellations(): Promise<void> {
    const after = await this.records.places.get('feed');
    let saved = -Infinity;
    for await (const event of this.store.feed({ after, onUnavailable: console.error })) {
      if (event.type === 'order.cancelled') {
        while (!(await this.tryToRefund(event.data))) await sleep(2_000);
      } else if (performance.now() - saved < 1_000) {
        continue; // A rush has too many events to save each place. Reading again is harmless.
      }
      await this.records.places.set('feed', event.id);
      saved = performance.now();
    }
  }

  private async tryToRefund(cancelled: Cancellation): Promise<boolean> {
    const { checkout, order_number, quantity, remaining, unit_price } = cancelled;
    try {
      const session = checkout && (await this.sessionOf(checkout));
      if (session && unit_price) {
        const cents = Number(toCents(unit_price)) * quantity;
        await this.refund(session, `order-${order_number}-down-to-${remaining}`, cents);
      }
      return true;
    } catch (error) {
      if (error instanceof Stripe.errors.StripeInvalidRequestError) {
        // For example, the session belongs to another key. It must not hold up later refunds.
        await this.report(`order-${order_number}`, `order ${order_number}: ${error.message}`);
        return true;
      }
      console.error(error);
      return false;
    }
  }

  /** Refunds once for each purpose. */
  private async refund(session: Session, purpose: string, amount: number): Promise<void> {
    const payment_intent = session.payment_intent;
    if (typeof payment_intent !== 'string' || amount === 0) return; // The tickets were free.
    // The key stops two requests at once, but Stripe may forget it after a day. The list does not.
    const idempotencyKey = `${session.id}-${purpose}`;
    for await (const earlier of this.stripe.refunds.list({ payment_intent })) {
      if (earlier.metadata?.purpose === purpose) return;
    }
    try {
      await this.stripe.refunds.create(
        { payment_intent, amount, metadata: { purpose } },
        { idempotencyKey },
      );
    } catch (error) {
      // For example, the buyer disputes the payment. No repetition would help.
      if (!(error instanceof Stripe.errors.StripeInvalidRequestError)) throw error;
      const problem = `no refund of ${amount} cents for ${payment_intent}: ${error.message}`;
      await this.report(idempotencyKey, problem);
    }
  }

  private async report(key: string, problem: string): Promise<void> {
    console.error(problem);
    await this.records.problems.insert(key, problem);
  }

  private async release(id: string): Promise<void> {
    await this.store.release(id).catch((error: unknown) => {
      if (!(error instanceof RefusedError)) throw error; // A refusal means that it has ended.
    });
  }

  private async sessionOf(id: string): Promise<Session | undefined> {
    const session = await this.records.sessions.get(id);
    return session ? this.stripe.checkout.sessions.retrieve(session) : undefined;
  }
}
