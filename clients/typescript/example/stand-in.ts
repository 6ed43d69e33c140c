// Stands in for the part of Stripe that the shop uses, on this computer and in memory. The package
// `stripe` talks to it as it would to Stripe. Your shop does not need this file.
//
// It is as awkward as Stripe may be: it sends each callback twice, late, and in any order.

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import Stripe from 'stripe';
import { fromCents } from 'toystore-client';
import { html, HttpError, readForm, redirect, sendPage } from './web.js';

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

type Refund = Pick<Stripe.Refund, 'id' | 'amount' | 'payment_intent' | 'metadata' | 'status'>;

const MAX_DELAY_MS = 1_500;
const newId = (kind: string) => `${kind}_${randomUUID().replaceAll('-', '')}`;

export class StandIn {
  readonly sessions = new Map<string, Session>();
  readonly refunds: Refund[] = [];
  /** The callbacks that the shop has not accepted yet, and the transfers that are under way. */
  unfinished = 0;

  readonly server = createServer((request, response) => {
    this.route(request, response).catch((error: Error) => {
      const status = error instanceof HttpError ? error.status : 500;
      sendJson(response, status, JSON.stringify({ error: { message: error.message } }));
    });
  });

  private readonly secretKey = newId('sk_test');
  private readonly webhookSecret = newId('whsec');
  private readonly answers = new Map<string, { request: string; json: string }>();

  constructor(
    private readonly callbackUrl: string,
    private readonly random = Math.random,
  ) {}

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
    const id = /cs_test_\w+/.exec(url.pathname)?.[0] ?? '';
    const route = `${request.method} ${id ? url.pathname.replace(id, 'ID') : url.pathname}`;
    if (route === 'GET /pay/ID') return sendPage(response, this.page(this.session(id)));
    if (route === 'POST /pay/ID') return redirect(response, this.pay(this.session(id), form));

    if (request.headers.authorization !== `Bearer ${this.secretKey}`)
      throw new HttpError(401, 'wrong key');
    const key = request.headers['idempotency-key']?.toString();
    const asked = `${url.pathname} ${form.toString()}`;
    const answer = (key && this.answers.get(key)) || {
      request: asked,
      json: JSON.stringify(this.call(route, id, form)),
    };
    if (answer.request !== asked) throw new HttpError(400, 'this key had other parameters');
    if (key) this.answers.set(key, answer);
    sendJson(response, 200, answer.json);
  }

  private call(route: string, id: string, form: URLSearchParams): object {
    const refunds = this.refunds.filter((one) => one.payment_intent === form.get('payment_intent'));
    switch (route) {
      case 'POST /v1/checkout/sessions':
        return this.createSession(form);
      case 'GET /v1/checkout/sessions/ID':
        return this.session(id);
      case 'POST /v1/checkout/sessions/ID/expire':
        if (this.session(id).status !== 'open') throw new HttpError(400, 'the session is not open');
        return this.expire(this.session(id));
      case 'GET /v1/refunds':
        return { object: 'list', data: refunds, has_more: false };
      case 'POST /v1/refunds':
        return this.refund(form, refunds);
      default:
        throw new HttpError(404, `the stand-in lacks ${route}`);
    }
  }

  private createSession(form: URLSearchParams): Session {
    const seconds = Number(form.get('expires_at')) - Date.now() / 1000;
    if (!(seconds >= 30 * 60 && seconds <= 24 * 3600)) {
      throw new HttpError(400, 'a session must last from 30 minutes to 24 hours');
    }
    let total = 0;
    for (let i = 0; form.has(`line_items[${i}][quantity]`); i++) {
      const price = Number(form.get(`line_items[${i}][price_data][unit_amount]`));
      total += price * Number(form.get(`line_items[${i}][quantity]`));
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
      currency: form.get('line_items[0][price_data][currency]') ?? '',
      expires_at: Number(form.get('expires_at')),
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
    if (!session) throw new HttpError(404, 'no such session');
    return session;
  }

  private expire(session: Session): Session {
    return this.change(session, 'checkout.session.expired', { status: 'expired', url: null });
  }

  private page({ status, amount_total, currency, cancel_url }: Session) {
    const amount = `${fromCents(BigInt(amount_total))} ${currency.toUpperCase()}`;
    const form = html`<p>The shop asks for <b>${amount}</b>. No money moves here.</p>
      <form method="post">
        <button name="by" value="card">Pay by card</button>
        <button name="by" value="bank">Pay by bank transfer</button>
      </form>`;
    const content = html`${status === 'open' ? form : html`<p>This session is ${status ?? ''}.</p>`}
      <p><a href="${cancel_url}">Back to the shop</a></p>`;
    return { title: 'A stand-in for Stripe', content };
  }

  /** Returns where the browser goes next. */
  private pay(session: Session, form: URLSearchParams): string {
    if (session.status !== 'open') return `/pay/${session.id}`;
    const free = session.amount_total === 0;
    const slow = !free && form.get('by') === 'bank';
    this.change(session, 'checkout.session.completed', {
      status: 'complete',
      url: null,
      payment_intent: free ? null : newId('pi'),
      payment_status: free ? 'no_payment_required' : slow ? 'unpaid' : 'paid',
    });
    if (slow) {
      void this.later(() =>
        this.change(session, 'checkout.session.async_payment_succeeded', {
          payment_status: 'paid',
        }),
      );
    }
    return session.success_url;
  }

  private refund(form: URLSearchParams, earlier: Refund[]): Refund {
    const payment_intent = form.get('payment_intent');
    const paid = [...this.sessions.values()].find(
      (session) => session.payment_intent === payment_intent && session.payment_status === 'paid',
    );
    const amount = Number(form.get('amount'));
    const left = earlier.reduce((rest, refund) => rest - refund.amount, paid?.amount_total ?? 0);
    if (!(amount > 0 && amount <= left)) throw new HttpError(400, `${left} cents can be refunded`);
    const metadata = { purpose: form.get('metadata[purpose]') ?? '' };
    const refund = { id: newId('re'), payment_intent, amount, metadata, status: 'succeeded' };
    this.refunds.push(refund);
    this.server.emit('refund', refund);
    return refund;
  }

  private change(session: Session, type: Stripe.Event.Type, fields: Partial<Session>): Session {
    Object.assign(session, fields);
    const payload = JSON.stringify({
      id: newId('evt'),
      object: 'event',
      type,
      data: { object: session },
    });
    void this.later(() => this.deliver(payload));
    void this.later(() => this.deliver(payload));
    return session;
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

function sendJson(response: ServerResponse, status: number, json: string): void {
  response.writeHead(status, { 'Content-Type': 'application/json' }).end(json);
}
