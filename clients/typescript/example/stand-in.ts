// Stands in for the part of Stripe that the shop uses, on this computer and in memory. The package
// `stripe` talks to it as it would to Stripe. Your shop does not need this file.
//
// It refuses what Stripe's documents forbid, and is as awkward as Stripe may be: it sends each
// callback twice, late, and in any order.

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import Stripe from 'stripe';
import { decimal, pricesIn, unitsOf } from './currencies.ts';
import { ApiError, checkParameters, Gate } from './stand-in-gate.ts';
import { html, readForm, redirect, sendPage } from './web.ts';

export type Session = Pick<
  Stripe.Checkout.Session,
  | 'id'
  | 'object'
  | 'status'
  | 'payment_status'
  | 'payment_intent'
  | 'client_reference_id'
  | 'url'
  | 'expires_at'
> & { amount_total: number; currency: string; success_url: string; cancel_url: string };

export type Refund = Pick<
  Stripe.Refund,
  'id' | 'amount' | 'currency' | 'payment_intent' | 'metadata' | 'status'
>;

const LINE_FIELDS = [
  '[quantity]',
  '[price_data][currency]',
  '[price_data][unit_amount]',
  '[price_data][product_data][name]',
];

const MAX_DELAY_MS = 1_500;
const newId = (kind: string) => `${kind}_${randomUUID().replaceAll('-', '')}`;

/** Shows an amount that is in Stripe's units. */
export const priceOf = (amount: number, currency: string) =>
  pricesIn(currency)(decimal(unitsOf(currency).fromStripe(amount)));

export class StandIn {
  readonly sessions = new Map<string, Session>();
  readonly refunds: Refund[] = [];
  readonly gate = new Gate();
  /** The callbacks that the shop has not accepted yet, and the transfers that are under way. */
  unfinished = 0;

  readonly server = createServer((request, response) => {
    this.route(request, response).catch((error: Error) => {
      const { status, json } = error instanceof ApiError ? error : new ApiError(500, error.message);
      sendJson(response, status, json);
    });
  });

  private readonly secretKey = newId('sk_test');
  private readonly webhookSecret = newId('whsec');
  private readonly intents = new Map<string, Stripe.PaymentIntent.Status>();
  private readonly callbackUrl: string;
  private readonly random: () => number;

  constructor(callbackUrl: string, random = Math.random) {
    this.callbackUrl = callbackUrl;
    this.random = random;
  }

  /** Returns the settings with which the shop uses this stand-in. */
  async listen(port = 0) {
    await once(this.server.listen(port, '127.0.0.1'), 'listening');
    return {
      STRIPE_STAND_IN_PORT: String(this.port),
      STRIPE_SECRET_KEY: this.secretKey,
      STRIPE_WEBHOOK_SECRET: this.webhookSecret,
    };
  }

  private get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  private async route(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '', 'http://127.0.0.1');
    const form = request.method === 'POST' ? await readForm(request) : url.searchParams;
    const id = /(cs_test|pi)_\w+/.exec(url.pathname)?.[0] ?? '';
    const route = `${request.method} ${id ? url.pathname.replace(id, 'ID') : url.pathname}`;
    if (route === 'GET /pay/ID') return sendPage(response, this.page(this.session(id)), '');
    if (route === 'POST /pay/ID') return redirect(response, this.pay(this.session(id), form));

    if (request.headers.authorization !== `Bearer ${this.secretKey}`) {
      throw new ApiError(401, 'wrong key');
    }
    const key = request.method === 'POST' ? request.headers['idempotency-key'] : undefined;
    const { status, json } = this.gate.pass(
      route,
      key?.toString(),
      `${id} ${form.toString()}`,
      () => this.call(route, id, form),
    );
    sendJson(response, status, json);
  }

  private call(route: string, id: string, form: URLSearchParams): object {
    const refunds = this.refunds.filter((one) => one.payment_intent === form.get('payment_intent'));
    switch (route) {
      case 'POST /v1/checkout/sessions':
        return this.createSession(form);
      case 'GET /v1/checkout/sessions': {
        checkParameters(form, ['payment_intent']);
        const paidBy = (one: Session) => one.payment_intent === form.get('payment_intent');
        return pageOf([...this.sessions.values()].filter(paidBy), form);
      }
      case 'GET /v1/checkout/sessions/ID':
        checkParameters(form, []);
        return this.session(id);
      case 'POST /v1/checkout/sessions/ID/expire':
        checkParameters(form, []);
        if (this.session(id).status !== 'open') throw new ApiError(400, 'the session is not open');
        return this.expire(this.session(id));
      case 'GET /v1/payment_intents/ID':
        checkParameters(form, []);
        if (!this.intents.has(id)) throw new ApiError(404, 'no such payment');
        return { id, object: 'payment_intent', status: this.intents.get(id) };
      case 'GET /v1/refunds':
        checkParameters(form, ['payment_intent'], ['limit', 'starting_after']);
        return pageOf(refunds.reverse(), form);
      case 'POST /v1/refunds':
        checkParameters(form, ['payment_intent'], ['amount', 'reason', 'metadata[purpose]']);
        return this.refund(form, refunds);
      default:
        throw new ApiError(404, `the stand-in lacks ${route}`);
    }
  }

  private createSession(form: URLSearchParams): Session {
    const count = [...form.keys()].filter((name) => name.endsWith('[quantity]')).length;
    const lines = Array.from({ length: count || 1 }, (_, i) => `line_items[${i}]`);
    checkParameters(
      form,
      ['mode', 'success_url', ...lines.flatMap((line) => LINE_FIELDS.map((field) => line + field))],
      ['cancel_url', 'client_reference_id', 'expires_at', 'managed_payments[enabled]'],
    );
    if (form.get('managed_payments[enabled]') !== 'false') {
      throw new ApiError(400, 'this account has Managed Payments, which need a tax code');
    }
    if (count > 100) throw new ApiError(400, 'a session can have at most 100 lines');
    const now = Math.floor(Date.now() / 1000);
    const seconds = Number(form.get('expires_at') ?? now + 24 * 3600) - now;
    if (!(seconds >= 30 * 60 && seconds <= 24 * 3600)) {
      throw new ApiError(400, 'a session must last from 30 minutes to 24 hours');
    }
    let total = 0;
    for (const line of lines) {
      const price = whole(form, `${line}[price_data][unit_amount]`, 0);
      total += price * whole(form, `${line}[quantity]`, 1);
    }
    const currency = form.get('line_items[0][price_data][currency]') ?? '';
    const { toStripe, least, most } = unitsOf(currency);
    if (total !== 0 && (total < toStripe(least) || total > toStripe(most))) {
      throw new ApiError(400, `the total must be from ${decimal(least)} to ${decimal(most)}`);
    }
    const id = newId('cs_test');
    const session: Session = {
      id,
      object: 'checkout.session',
      status: 'open',
      payment_status: 'unpaid',
      payment_intent: null,
      client_reference_id: form.get('client_reference_id'),
      amount_total: total,
      currency,
      expires_at: now + seconds,
      url: `http://127.0.0.1:${this.port}/pay/${id}`,
      success_url: form.get('success_url') ?? '',
      cancel_url: form.get('cancel_url') ?? '',
    };
    this.sessions.set(id, session);
    setTimeout(() => session.status === 'open' && this.expire(session), seconds * 1000).unref();
    return session;
  }

  private session(id: string): Session {
    const session = this.sessions.get(id);
    if (!session) throw new ApiError(404, 'no such session');
    return session;
  }

  private expire(session: Session): Session {
    return this.change(session, 'checkout.session.expired', { status: 'expired', url: null });
  }

  private page({ status, amount_total, currency, cancel_url }: Session) {
    const amount = priceOf(amount_total, currency);
    const form = html`<p>The shop asks for <b>${amount}</b>. No money moves here.</p>
      <form class="card" method="post">
        <button name="by" value="card">Pay by card</button>
        <button name="by" value="bank">Pay by bank transfer</button>
        <button name="by" value="failing bank">Let a transfer fail</button>
      </form>`;
    const content = html`${status === 'open' ? form : html`<p>This session is ${status ?? ''}.</p>`}
      <p><a href="${cancel_url}">Back to the shop</a></p>`;
    return { title: 'A stand-in for Stripe', content };
  }

  /** Returns where the browser goes next. */
  private pay(session: Session, form: URLSearchParams): string {
    if (session.status !== 'open') return `/pay/${session.id}`;
    const free = session.amount_total === 0;
    const by = form.get('by');
    const slow = !free && (by === 'bank' || by === 'failing bank');
    const intent = newId('pi');
    this.intents.set(intent, slow ? 'processing' : 'succeeded');
    this.change(session, 'checkout.session.completed', {
      status: 'complete',
      url: null,
      payment_intent: free ? null : intent,
      payment_status: free ? 'no_payment_required' : slow ? 'unpaid' : 'paid',
    });
    if (slow) void this.later(() => this.endTransfer(session, intent, by === 'bank'));
    return session.success_url;
  }

  /** After a failure, the session looks as it did while the transfer was under way. */
  private endTransfer(session: Session, intent: string, isPaid: boolean): Session {
    this.intents.set(intent, isPaid ? 'succeeded' : 'requires_payment_method');
    return isPaid
      ? this.change(session, 'checkout.session.async_payment_succeeded', { payment_status: 'paid' })
      : this.change(session, 'checkout.session.async_payment_failed', {});
  }

  private refund(form: URLSearchParams, earlier: Refund[]): Refund {
    const payment_intent = form.get('payment_intent');
    const paid = [...this.sessions.values()].find(
      (session) => session.payment_intent === payment_intent && session.payment_status === 'paid',
    );
    const left = earlier
      .filter(({ status }) => status !== 'failed')
      .reduce((rest, refund) => rest - refund.amount, paid?.amount_total ?? 0);
    const amount = form.has('amount') ? whole(form, 'amount', 1) : left;
    if (!paid || left === 0 || amount > left) throw new ApiError(400, `${left} can be refunded`);
    const purpose = form.get('metadata[purpose]');
    const metadata: Stripe.Metadata = purpose ? { purpose } : {};
    const money = { amount, currency: paid.currency };
    const refund = { id: newId('re'), payment_intent, ...money, metadata, status: 'succeeded' };
    this.refunds.push(refund);
    this.server.emit('refund', refund);
    return this.change(refund, 'refund.created', {});
  }

  /** The buyer's bank sends the money of a refund back. */
  failRefund(refund: Refund): void {
    this.change(refund, 'refund.failed', { status: 'failed' });
  }

  /** The buyer has disputed an amount of a payment, and the bank has decided. */
  closeDispute({ payment_intent, currency }: Session, amount: number, status: 'won' | 'lost') {
    const dispute = { id: newId('du'), payment_intent, amount, currency, status };
    this.change(dispute, 'charge.dispute.closed', {});
  }

  private change<T extends object>(object: T, type: Stripe.Event.Type, fields: Partial<T>): T {
    Object.assign(object, fields);
    const payload = JSON.stringify({ id: newId('evt'), object: 'event', type, data: { object } });
    void this.later(() => this.deliver(payload));
    void this.later(() => this.deliver(payload));
    return object;
  }

  private async deliver(payload: string): Promise<void> {
    const signature = Stripe.webhooks.generateTestHeaderString({
      payload,
      secret: this.webhookSecret,
    });
    const headers = { 'Content-Type': 'application/json', 'Stripe-Signature': signature };
    const answer = await fetch(this.callbackUrl, { method: 'POST', headers, body: payload }).catch(
      () => {},
    );
    if (answer?.ok) this.server.emit('accepted', (JSON.parse(payload) as Stripe.Event).data.object);
    else void this.later(() => this.deliver(payload));
  }

  private async later(action: () => unknown): Promise<void> {
    this.unfinished++;
    await sleep(this.random() * MAX_DELAY_MS, undefined, { ref: false });
    if (this.server.listening) await action();
    this.unfinished--;
  }
}

function whole(form: URLSearchParams, name: string, least: number, most = Infinity): number {
  const text = form.get(name) ?? '';
  if (/^\d+$/.test(text) && Number(text) >= least && Number(text) <= most) return Number(text);
  throw new ApiError(400, `${name} must be a whole number from ${least} to ${most}`);
}

function pageOf(items: { id: string }[], form: URLSearchParams) {
  const rest = items.slice(items.findIndex(({ id }) => id === form.get('starting_after')) + 1);
  const limit = form.has('limit') ? whole(form, 'limit', 1, 100) : 10;
  return { object: 'list', data: rest.slice(0, limit), has_more: rest.length > limit };
}

function sendJson(response: ServerResponse, status: number, json: string): void {
  response.writeHead(status, { 'Content-Type': 'application/json' }).end(json);
}
