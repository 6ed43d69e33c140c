// The shop's addresses: the queue, the turn, the payment, the tickets and their return.

import { randomUUID } from 'node:crypto';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import Stripe from 'stripe';
import { RefusedError, StoreError, type ToyStore } from 'toystore-client';
import * as pages from './pages.js';
import type { Payments } from './payments.js';
import { HttpError, readBody, readForm, redirect, sendPage } from './web.js';

export interface Shop {
  store: ToyStore;
  payments: Payments;
  webhookSecret: string;
  /** The address at which buyers reach the shop. */
  url: string;
  /** The pool with the queue. The shop sells the products that use it. */
  pool: string;
  /** How long a buyer has, from the turn, to begin the payment. */
  turnSeconds: number;
}

const UUID = /^[0-9a-f-]{36}$/;

export function routes(shop: Shop): RequestListener {
  const { store, payments } = shop;

  async function route(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname: path, searchParams: query } = new URL(shop.url + request.url);
    const id = /^\/baskets\/([0-9a-f-]{36})/.exec(path)?.[1] ?? '';
    const basket = `/baskets/${id}`;
    switch (`${request.method} ${id ? path.replace(id, '{id}') : path}`) {
      case 'GET /':
        return sendPage(response, await front(customerOf(request) ?? newCustomer(response)));
      case 'POST /baskets':
        return redirect(response, `/baskets/${await join(request)}`);
      case 'GET /baskets/{id}':
        return sendPage(response, await show(id));
      case 'POST /baskets/{id}/pay':
        return redirect(response, (await payments.begin(id, shop.url + basket)) ?? basket);
      case 'POST /baskets/{id}/abandon':
        await payments.abandon(id);
        return redirect(response, basket);
      case 'GET /baskets/{id}/return':
        return sendPage(response, pages.askToReturn(id, await returnable(id, query)));
      case 'POST /baskets/{id}/return':
        await returnTicket(id, query, keyOf(await readForm(request)));
        return redirect(response, basket);
      case 'POST /stripe':
        await callback(request);
        return void response.end();
      default:
        throw new HttpError(404, 'There is no such page.');
    }
  }

  async function front(customer: string) {
    const [pool, products, baskets] = await Promise.all([
      store.pool(shop.pool),
      store.products(),
      store.checkouts({ customer }),
    ]);
    const offered = products.filter(({ uses }) => uses?.some(({ name }) => name === pool.name));
    return pages.front(pool, offered, baskets);
  }

  async function join(request: IncomingMessage): Promise<string> {
    const customer = customerOf(request);
    if (!customer) throw new HttpError(400, 'The shop needs a cookie to keep your place.');
    const form = await readForm(request);
    const lines = [...form]
      .filter(([field, value]) => field.startsWith('quantity:') && Number(value) !== 0)
      .map(([field, value]) => ({
        name: field.slice('quantity:'.length),
        quantity: Number(value),
      }));
    if (lines.length === 0 || !lines.every(({ quantity }) => Number.isInteger(quantity))) {
      throw new HttpError(400, 'Choose how many tickets you want.');
    }
    const basket = { customer, lines, wait: true, expires_in: shop.turnSeconds };
    return (await store.createCheckout(basket, { key: `${customer}:${keyOf(form)}` })).id;
  }

  async function show(id: string) {
    // The buyer can be back from Stripe before the callback.
    const payment = await payments.settle(id);
    const checkout = await store.checkout(id);
    if (checkout.state !== 'confirmed') return pages.basket(checkout, payment);
    const orders = checkout.lines.flatMap((line) => line.order_number ?? []);
    const { body } = await store.get('/cancelled-units', { query: { orders } });
    return pages.tickets(
      checkout,
      new Map(body.data.map((one) => [one.order_number, one.quantity])),
    );
  }

  async function returnable(id: string, query: URLSearchParams) {
    const [{ lines }, pool] = await Promise.all([store.checkout(id), store.pool(shop.pool)]);
    const line = lines.find(({ order_number }) => `${order_number ?? ''}` === query.get('order'));
    if (line?.order_number === undefined) throw new HttpError(404, 'There is no such order.');
    if (pool.state === 'closed') throw new HttpError(409, 'Returns have ended with the sale.');
    return { ...line, order_number: line.order_number };
  }

  /** The money follows from the feed, so a crash after the cancellation loses no refund. */
  async function returnTicket(id: string, query: URLSearchParams, key: string): Promise<void> {
    const { order_number } = await returnable(id, query);
    await store.cancel(order_number, { quantity: 1, restock: true, reason: 'returned' }, { key });
  }

  async function callback(request: IncomingMessage): Promise<void> {
    // The signature covers the bytes as they came, so nothing may parse them first.
    const signature = request.headers['stripe-signature'] ?? '';
    const event = Stripe.webhooks.constructEvent(
      await readBody(request),
      signature,
      shop.webhookSecret,
    );
    switch (event.type) {
      case 'checkout.session.completed':
      case 'checkout.session.async_payment_succeeded':
      case 'checkout.session.expired': {
        // Other programs can share the Stripe account, and have references of their own.
        const id = event.data.object.client_reference_id ?? '';
        if (UUID.test(id)) await payments.settle(id);
      }
    }
  }

  return (request, response) => {
    route(request, response).catch((error: unknown) => {
      const { status, message } = forVisitor(error);
      sendPage(response, pages.problem(message), status);
    });
  };
}

// Limits and the queue count by customer. A visitor can delete this cookie, so a real shop takes
// the id of an account. It never takes a name or an address, because the store never forgets.
function customerOf(request: IncomingMessage): string | undefined {
  return /(?:^|; )customer=([0-9a-f-]{36})(?:;|$)/.exec(request.headers.cookie ?? '')?.[1];
}

function newCustomer(response: ServerResponse): string {
  const customer = randomUUID();
  response.setHeader(
    'Set-Cookie',
    `customer=${customer}; Max-Age=31536000; HttpOnly; SameSite=Lax`,
  );
  return customer;
}

function keyOf(form: URLSearchParams): string {
  const key = form.get('key') ?? '';
  if (!UUID.test(key)) throw new HttpError(400, 'This form is incomplete.');
  return key;
}

function forVisitor(error: unknown): HttpError {
  if (error instanceof HttpError) return error;
  if (error instanceof RefusedError) return new HttpError(409, pages.explain(error.refusal));
  if (error instanceof Stripe.errors.StripeSignatureVerificationError) {
    return new HttpError(400, 'The signature is wrong.');
  }
  if (error instanceof StoreError && error.status === 422) {
    return new HttpError(422, 'You have already sent this form. The shop lists your basket.');
  }
  if (error instanceof StoreError && error.status && [400, 404, 410].includes(error.status)) {
    return new HttpError(error.status, `That is not possible: ${error.details?.message}.`);
  }
  console.error(error);
  return new HttpError(503, 'The shop cannot answer now. Reload this page; nothing happens twice.');
}
