// The shop's addresses: the queue, the turn, the payment, the tickets and their return.

import { randomUUID } from 'node:crypto';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import Stripe from 'stripe';
import { RefusedError, StoreError, type Checkout, type ToyStore } from 'toystore-client';
import { offerOf } from './offers.js';
import * as pages from './pages.js';
import type { Payments } from './payments.js';
import { cancelledUnits, type Refunds } from './refunds.js';
import { isPayable } from './stripe.js';
import { HttpError, readBody, readForm, redirect, sendPage } from './web.js';

export interface Shop {
  store: ToyStore;
  payments: Payments;
  refunds: Refunds;
  webhookSecret: string;
  /** The address at which buyers reach the shop, with a slash at the end. */
  url: URL;
  /** Writes a time for buyers. */
  times: Intl.DateTimeFormat;
  /** The pool with the queue. The shop sells the products that use it. */
  pool: string;
  /** How long a buyer has, from the turn, to begin the payment. */
  turnSeconds: number;
}

const UUID = /^[0-9a-f-]{36}$/;

export function routes(shop: Shop): RequestListener {
  const { store, payments, refunds } = shop;
  const base = shop.url.pathname;

  async function route(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams: query } = new URL(shop.url.origin + request.url);
    // A proxy may pass on the path of the shop's address, or remove it.
    const path = `${pathname}/`.startsWith(base) ? `/${pathname.slice(base.length)}` : pathname;
    const id = /^\/baskets\/([0-9a-f-]{36})/.exec(path)?.[1] ?? '';
    const basket = `${base}baskets/${id}`;
    const customer = customerOf(request);
    switch (`${request.method} ${id ? path.replace(id, '{id}') : path}`) {
      case 'GET /':
        return sendPage(response, await front(customer ?? newCustomer(response, shop.url)), base);
      case 'POST /baskets':
        return redirect(response, `${base}baskets/${await join(customer, request)}`);
      case 'GET /baskets/{id}':
        return sendPage(response, await show(id, customer), base);
      case 'POST /baskets/{id}/pay':
        return redirect(response, (await pay(id, shop.url.origin + basket)) ?? basket);
      case 'POST /baskets/{id}/abandon':
        await payments.abandon((await own(id, customer)).id);
        return redirect(response, basket);
      case 'GET /baskets/{id}/return': {
        const line = await returnable(await own(id, customer), query);
        return sendPage(response, pages.askToReturn(id, line), base);
      }
      case 'POST /baskets/{id}/return':
        await returnTicket(await own(id, customer), query, keyOf(await readForm(request)));
        return redirect(response, basket);
      case 'POST /stripe':
        await callback(request);
        return void response.end();
      default:
        throw new HttpError(404, 'There is no such page.');
    }
  }

  async function front(customer: string) {
    const [pool, pools, products, baskets] = await Promise.all([
      store.pool(shop.pool),
      store.pools(),
      store.products(),
      store.checkouts({ customer }),
    ]);
    const offers = products
      .filter(({ uses }) => uses?.some(({ name }) => name === pool.name))
      .map((product) => offerOf(product, pool, pools));
    return pages.front(pool, offers, baskets, shop.times);
  }

  async function join(customer: string | undefined, request: IncomingMessage): Promise<string> {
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
    const checkout = await store.createCheckout(basket, { key: `${customer}:${keyOf(form)}` });
    await requirePayable(checkout);
    return checkout.id;
  }

  async function pay(id: string, returnUrl: string): Promise<string | undefined> {
    // The prices are those of the turn, so the total may have changed in the queue.
    const checkout = await store.checkout(id);
    await requirePayable(checkout);
    return payments.begin(checkout, returnUrl);
  }

  async function requirePayable(checkout: Checkout): Promise<void> {
    if (isPayable(checkout)) return;
    await payments.abandon(checkout.id);
    throw new HttpError(400, pages.UNPAYABLE);
  }

  async function show(id: string, customer: string | undefined) {
    // The buyer can be back from Stripe before the callback.
    const payment = await payments.settle(id);
    const checkout = await store.checkout(id);
    return checkout.state === 'confirmed'
      ? pages.tickets(checkout, await cancelledUnits(store, checkout), isBuyer(checkout, customer))
      : pages.basket(checkout, payment, isBuyer(checkout, customer));
  }

  /** Whoever has the link can see a basket and pay for it. Only its buyer can give anything up. */
  async function own(id: string, customer: string | undefined): Promise<Checkout> {
    const checkout = await store.checkout(id);
    if (isBuyer(checkout, customer)) return checkout;
    throw new HttpError(
      403,
      'Use the browser in which you chose these tickets, or ask the seller.',
    );
  }

  async function returnable({ lines }: Checkout, query: URLSearchParams) {
    const pool = await store.pool(shop.pool);
    const line = lines.find(({ order_number }) => `${order_number ?? ''}` === query.get('order'));
    if (line?.order_number === undefined) throw new HttpError(404, 'There is no such order.');
    if (pool.state === 'closed') throw new HttpError(409, 'Returns have ended with the sale.');
    return { ...line, order_number: line.order_number };
  }

  /** The money follows from the feed, so a crash after the cancellation loses no refund. */
  async function returnTicket(checkout: Checkout, query: URLSearchParams, key: string) {
    const { order_number } = await returnable(checkout, query);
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
      case 'refund.failed':
        return refunds.check(event.data.object);
      case 'checkout.session.completed':
      case 'checkout.session.async_payment_succeeded':
      case 'checkout.session.async_payment_failed':
      case 'checkout.session.expired': {
        // Other programs can share the Stripe account, and have references of their own.
        const id = event.data.object.client_reference_id ?? '';
        if (UUID.test(id)) await payments.settle(id);
      }
    }
  }

  return (request, response) => {
    route(request, response).catch((error: unknown) => {
      const { status, message } = forVisitor(error, shop.times);
      sendPage(response, pages.problem(message), base, status);
    });
  };
}

// Limits and the queue count by customer. A visitor can delete this cookie, so a real shop takes
// the id of an account. It never takes a name or an address, because the store never forgets.
function customerOf(request: IncomingMessage): string | undefined {
  return /(?:^|; )customer=([0-9a-f-]{36})(?:;|$)/.exec(request.headers.cookie ?? '')?.[1];
}

function newCustomer(response: ServerResponse, { pathname, protocol }: URL): string {
  const customer = randomUUID();
  const scope = `Path=${pathname.slice(0, -1) || '/'}${protocol === 'https:' ? '; Secure' : ''}`;
  response.setHeader(
    'Set-Cookie',
    `customer=${customer}; Max-Age=31536000; HttpOnly; SameSite=Lax; ${scope}`,
  );
  return customer;
}

function isBuyer(checkout: Checkout, customer: string | undefined): boolean {
  return customer !== undefined && customer === checkout.customer;
}

function keyOf(form: URLSearchParams): string {
  const key = form.get('key') ?? '';
  if (!UUID.test(key)) throw new HttpError(400, 'This form is incomplete.');
  return key;
}

function forVisitor(error: unknown, times: Intl.DateTimeFormat): HttpError {
  if (error instanceof HttpError) return error;
  if (error instanceof RefusedError) {
    return new HttpError(409, pages.explain(error.refusal, times));
  }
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
