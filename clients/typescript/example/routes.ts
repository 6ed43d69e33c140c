// The shop's routes: the shows, the queue, the payment, and the tickets with their mails and
// returns.

import { randomUUID } from 'node:crypto';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import Stripe from 'stripe';
import { PlaceLostError, RefusedError, StoreError } from 'toystore-client';
import type { Checkout, ToyStore } from 'toystore-client';
import { fits, tooMany, unpaidUpTo } from './baskets.ts';
import { erase, isAddress, replacedIn, withAsciiDomain } from './buyers.ts';
import type { Codes } from './codes.ts';
import type { FeedReader } from './feed-reader.ts';
import type { Mailer } from './mail.ts';
import { digest } from './news.ts';
import * as pages from './pages.ts';
import type { Payments } from './payments.ts';
import type { Programme } from './programme.ts';
import type { Records } from './records.ts';
import { BY_HAND, type Refunds } from './refunds.ts';
import { unlessArchived, UUID, type Sales } from './sales.ts';
import { hasBegun, type Catalog, type Season } from './season.ts';
import { front, showPage } from './show-views.ts';
import { whyUnpayable } from './stripe.ts';
import { askToReturn, ticketsPage } from './ticket-views.ts';
import type { Tickets } from './tickets.ts';
import { HttpError, readBody, readForm, redirect, sendPage, type Page } from './web.ts';

export interface Shop {
  store: ToyStore;
  records: Records;
  sales: Sales;
  feedReader: FeedReader;
  payments: Payments;
  refunds: Refunds;
  tickets: Tickets;
  codes: Codes;
  mailer: Mailer;
  catalog: Catalog;
  programme: Programme;
  webhookSecret: string;
  /** The address at which buyers reach the shop, with a slash at the end. */
  url: URL;
  /** How long a buyer has, from the turn, to begin the payment. */
  turnSeconds: number;
  /** How many seats of a pool a visitor can have in unpaid baskets. */
  mostSeats: number;
}

const OTHER_BROWSER = 'Use the browser in which you chose these tickets, or ask the seller.';
const REPLACED = 'A code has been replaced, so we have sent nothing. Enter your address again.';
const RECOVERING = 'The shop is recovering from a fault.';

export function routes(shop: Shop): RequestListener {
  const { store, records, sales, feedReader, payments, refunds, tickets, mailer } = shop;
  const { codes, catalog, programme, mostSeats, turnSeconds } = shop;
  const base = shop.url.pathname;
  const send = (response: ServerResponse, page: Page, status?: number) =>
    sendPage(response, { ...page, site: programme.venue }, base, status);

  async function route(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams: query } = new URL(shop.url.origin + request.url);
    // A proxy may pass on the path of the shop's address, or remove it.
    const path = `${pathname}/`.startsWith(base) ? `/${pathname.slice(base.length)}` : pathname;
    const id = /^\/baskets\/([0-9a-f-]{36})/.exec(path)?.[1] ?? '';
    const basket = `${base}baskets/${id}`;
    const customer = customerOf(request);
    switch (`${request.method} ${id ? path.replace(id, '{id}') : path}`) {
      case 'GET /': {
        const baskets = await sales.listed(customer ?? newCustomer(response, shop.url));
        return send(response, front(await catalog.read(), turnSeconds, programme, baskets));
      }
      case 'GET /show': {
        if (!customer) newCustomer(response, shop.url);
        const [name, season] = [query.get('name') ?? '', await catalog.read()];
        const offers = season.shows().get(name);
        if (!offers) throw new HttpError(404, 'This show is over, or has another title now.');
        return send(response, showPage(name, offers, season, turnSeconds));
      }
      case 'POST /baskets': {
        const form = await readForm(request);
        const made = await join(customer, form).catch((error: unknown) => chooseAgain(error, form));
        return redirect(response, `${base}baskets/${made}`);
      }
      case 'GET /baskets/{id}':
        return send(response, await show(id, customer, query.get('proof')));
      case 'POST /baskets/{id}/pay':
        return redirect(response, (await pay(id, request, shop.url.origin + basket)) ?? basket);
      case 'POST /baskets/{id}/abandon':
        await own(id, customer);
        await payments.abandon(id);
        return redirect(response, basket);
      case 'GET /baskets/{id}/return': {
        const ticket = await tickets.toReturn(await sold(id, customer), query.get('ticket') ?? '');
        if (!ticket) return redirect(response, basket);
        return send(response, askToReturn(id, ticket, await catalog.recent()));
      }
      case 'POST /baskets/{id}/return':
        await requireInStep(id);
        await tickets.takeBack(await sold(id, customer), query.get('ticket') ?? '');
        return redirect(response, basket);
      case 'POST /baskets/{id}/mail': {
        const [form] = await Promise.all([readForm(request), sold(id, customer)]);
        // A form from before a replacement has the old address, which may be a stranger's.
        const replaced = await replacedIn(records, id);
        if (Number(query.get('replaced')) !== replaced) {
          throw new HttpError(409, REPLACED, await show(id, customer, null));
        }
        await mailer.sendCopy(id, await reachable(form), keyOf(form), replaced);
        return send(response, pages.notice('Check your mail', 'Your tickets are on their way.'));
      }
      case 'POST /lost': {
        await mailer.sendLost(addressOf(await readForm(request)));
        // The answer does not tell a stranger who has bought tickets.
        const text = 'If this address has tickets, we send them again, at most once in an hour.';
        return send(response, pages.notice('Check your mail', text));
      }
      case 'GET /erase':
        return send(response, pages.askToErase);
      case 'POST /erase': {
        if (!customer) throw new HttpError(403, OTHER_BROWSER);
        for (const one of await sales.basketsOf(customer)) await erase(records, one);
        const text = 'Your tickets stay valid, but we can no longer mail them to you.';
        return send(response, pages.notice('Your address is erased', text));
      }
      case 'POST /stripe':
        await callback(request);
        return void response.end();
      default:
        throw new HttpError(404, 'There is no such page.');
    }
  }

  async function join(customer: string | undefined, form: URLSearchParams): Promise<string> {
    if (!customer) throw new HttpError(400, 'The shop needs a cookie to keep your basket.');
    const lines = [...form]
      .filter(([field, value]) => field.startsWith('quantity:') && Number(value) !== 0)
      .map(([field, value]) => ({
        name: field.slice('quantity:'.length),
        quantity: /^\s*\d+\s*$/.test(value) ? Number(value) : NaN,
      }));
    if (lines.length === 0 || !lines.every(({ quantity }) => Number.isInteger(quantity))) {
      throw new HttpError(400, 'Choose how many tickets you want, in whole numbers.');
    }
    await requireInStep();
    // The store also sells what is not listed, such as free tickets for guests.
    const season = await catalog.recent(lines);
    if (!lines.every(({ name }) => season.offer(name))) {
      throw new HttpError(404, 'These tickets are not on sale here.');
    }
    if (!fits(lines, season, mostSeats)) throw tooMany(mostSeats);
    const basket = { customer, lines, wait: season.hasQueue(lines), expires_in: turnSeconds };
    const checkout = await store.createCheckout(basket, { key: `${customer}:${keyOf(form)}` });
    await requirePayable(checkout, season);
    // The shop counts after it has made the basket. An earlier count would miss forms that arrive
    // at the same time, and would count a repeated form twice.
    if (!fits(unpaidUpTo(checkout.id, await store.checkouts({ customer })), season, mostSeats)) {
      await payments.abandon(checkout.id);
      throw tooMany(mostSeats);
    }
    return checkout.id;
  }

  /**
   * Shows the form again, with a new key, but only after a refusal. After a fault the basket may
   * exist, so the buyer must repeat the request with the old key.
   */
  function chooseAgain(error: unknown, form: URLSearchParams): never {
    const season = catalog.last;
    const { status, message } = forVisitor(error, season);
    const offers = [...(season?.shows().values() ?? [])].find((some) =>
      some.some(({ product }) => form.has(`quantity:${product.name}`)),
    );
    const page = season && offers && showPage('Sorry', offers, season, turnSeconds, form);
    throw new HttpError(status, message, status === 400 || status === 409 ? page : undefined);
  }

  /**
   * Refuses a request while the shop repairs the effects of a restore. Buyers who have paid must
   * get their seats before new buyers, and the shop must repeat lost returns before it takes new
   * ones.
   */
  async function requireInStep(id?: string): Promise<void> {
    if ((await feedReader.isInStep()) && !(id && (await records.repairs.get(id)))) return;
    throw new HttpError(503, RECOVERING);
  }

  async function pay(id: string, request: IncomingMessage, returnUrl: string) {
    // The prices are those of the turn, so the total may have changed in the queue.
    const checkout = await sales.checkout(id);
    const address = await reachable(await readForm(request));
    const season = await catalog.recent();
    await requirePayable(checkout, season);
    if (checkout.state === 'reserved') {
      if (checkout.lines.some(({ name }) => hasBegun(season.wordsOf(name)))) {
        throw new HttpError(409, 'This evening has begun, so the shop no longer sells it.');
      }
      const callOff = season.callOffIn(checkout.lines);
      if (callOff) throw new HttpError(409, callOff);
      await records.addresses.set(id, address);
    }
    return payments.begin(checkout, season, returnUrl);
  }

  async function reachable(form: URLSearchParams): Promise<string> {
    const address = addressOf(form);
    const fault = await mailer.faultOf(address);
    if (fault) throw new HttpError(400, fault, pages.askAgain(address));
    return address;
  }

  async function requirePayable(checkout: Checkout, season: Season): Promise<void> {
    const obstacle = whyUnpayable(checkout, season);
    if (!obstacle) return;
    await payments.abandon(checkout.id);
    throw new HttpError(400, obstacle);
  }

  async function show(id: string, customer: string | undefined, proof: string | null) {
    // The buyer can be back from Stripe before the callback.
    const payment = await payments.settle(id);
    const isRefunded = payment === 'refunded' || payment === 'lost';
    const failed = isRefunded && (await refunds.failedOfWhole(id));
    if (failed) return pages.notice(...pages.notRefunded(failed, await catalog.recent()));
    if (payment === 'repairing' || payment === 'lost' || payment === 'unclear') {
      return pages.afterRestore(payment);
    }
    const checkout = await sales.checkout(id);
    const replaced = await replacedIn(records, id);
    const isTrusted = await codes.trustsAddress(id, replaced);
    const address = isTrusted ? await records.addresses.get(id) : undefined;
    const buyer = isBuyer(checkout, customer) ? { address, replaced } : undefined;
    // The last read may be from before the call-off that has ended this basket.
    const season = await (pages.hasEnded(checkout) ? catalog.read() : catalog.recent());
    if (checkout.state !== 'confirmed') {
      return pages.basket(checkout, payment, season, turnSeconds, buyer);
    }
    const all = await tickets.of(checkout);
    const shown = buyer ? all : await codes.forLink(id, all, proof);
    return ticketsPage(id, shown, season, programme.venue, buyer);
  }

  /** Whoever has the link can see a basket and pay for it. Only its buyer can give anything up. */
  async function own(id: string, customer: string | undefined): Promise<Checkout> {
    const checkout = await sales.checkout(id);
    if (isBuyer(checkout, customer)) return checkout;
    throw new HttpError(403, OTHER_BROWSER);
  }

  async function sold(id: string, customer: string | undefined): Promise<Checkout> {
    const checkout = await own(id, customer);
    if (checkout.state === 'confirmed') return checkout;
    throw new HttpError(404, 'This basket has no tickets.');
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
      case 'refund.created':
        return followRefund(event.data.object).catch(unlessArchived);
      case 'charge.dispute.closed':
        return followDispute(event.data.object).catch(unlessArchived);
      case 'refund.failed': {
        const sale = await refunds.saleOf(event.data.object);
        return sale && refunds.check(sale.basket, event.data.object);
      }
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

  /** The seller can refund in Stripe's dashboard. The shop's own refunds have a purpose. */
  async function followRefund(refund: Stripe.Refund): Promise<void> {
    const sale = !refund.metadata?.purpose && (await refunds.saleOf(refund));
    if (!sale) return;
    const valid = await validTickets(sale.basket);
    if (valid.length > 0 && (await refunds.endsTickets(sale.basket, sale.paid, refund))) {
      await tickets.cancelRepaid(valid, { reason: BY_HAND });
    }
  }

  /** After a lost dispute, the bank has taken the money back, so the shop owes nothing. */
  async function followDispute(dispute: Stripe.Dispute): Promise<void> {
    const sale = dispute.status === 'lost' && (await refunds.saleOf(dispute));
    if (!sale) return;
    const valid = await validTickets(sale.basket);
    if (valid.length > 0 && (await refunds.disputeEndsTickets(sale.basket, sale.paid, dispute))) {
      await tickets.cancelRepaid(valid, { reason: 'lost dispute', amount: '0.00' });
    }
  }

  async function validTickets(basket: string) {
    // The shop settles the payment first. Its callback may come later, and would otherwise make
    // valid tickets after the money has gone back.
    await payments.settle(basket);
    await requireInStep(basket);
    const checkout = await sales.confirmed(basket);
    const all = checkout ? await tickets.of(checkout) : [];
    return all.filter(({ state }) => state === 'valid');
  }

  return (request, response) => {
    route(request, response).catch((error: unknown) => {
      const { status, message, form } = forVisitor(error, catalog.last);
      const isForm = request.method !== 'GET';
      if (status === 503) return send(response, pages.outage(message, isForm), status);
      send(response, form ? { ...form, lead: message } : pages.notice('Sorry', message), status);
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

/**
 * Derives the key from the whole form. After the button Back, a browser can send the form's old key
 * with other input, and that is a new request.
 */
function keyOf(form: URLSearchParams): string {
  const key = form.get('key') ?? '';
  if (!UUID.test(key)) throw new HttpError(400, 'This form is incomplete.');
  return digest(form.toString());
}

function addressOf(form: URLSearchParams): string {
  const address = withAsciiDomain(form.get('address')?.trim() ?? '');
  if (!isAddress(address)) throw new HttpError(400, pages.ONE_ADDRESS, pages.askAgain(address));
  return address;
}

function forVisitor(error: unknown, season: Season | undefined): HttpError {
  if (error instanceof HttpError) return error;
  if (error instanceof PlaceLostError) return new HttpError(503, RECOVERING);
  if (error instanceof RefusedError && season) {
    return new HttpError(409, pages.explain(error.refusal, season));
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
  return new HttpError(503, 'The shop cannot answer now.');
}
