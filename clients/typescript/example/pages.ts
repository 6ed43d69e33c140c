// What the buyer sees. The pages need no script.

import { randomUUID } from 'node:crypto';
import { toCents, type Checkout, type Money, type Pool, type Refusal } from 'toystore-client';
import { opening, type Offer } from './offers.js';
import type { PaymentState } from './payments.js';
import { CURRENCY, LEAST, MOST } from './stripe.js';
import { html, type Html, type Page } from './web.js';

const price = (amount: Money) => `${amount}\u00a0${CURRENCY.toUpperCase()}`;
const home = html`<p><a href=".">Back to the shop</a></p>`;

/** A form that is sent twice has the same key both times, so the store acts once. */
const key = () => html`<input type="hidden" name="key" value="${randomUUID()}" />`;

type Times = Intl.DateTimeFormat;

export function front(pool: Pool, offers: Offer[], baskets: Checkout[], times: Times): Page {
  const news = {
    upcoming: `The sale opens on ${times.format(opening(pool))}. Join the queue now: a draw decides who is first.`,
    open:
      pool.quantity + pool.reserved === 0
        ? 'Sold out.'
        : `Free places: ${pool.quantity}. Waiting buyers: ${pool.waiting}.`,
    closed: 'The sale has closed.',
  };
  const row = (offer: Offer) => {
    const { product, places, state } = offer;
    const id = `line-${offers.indexOf(offer)}`;
    const note = {
      'on sale': undefined,
      'all reserved': 'All are reserved. Some may become free.',
      'sold out': 'Sold out',
      closed: 'No longer on sale',
      later: state === 'later' && `On sale from ${times.format(offer.opens)}`,
    }[state];
    const field = html`<input id="${id}" name="quantity:${product.name}" type="number" min="0" value="0" />`;
    return html`<tr>
      <td>
        <label for="${id}">${product.name}${places > 1 && ` (${places} places)`}</label>
        ${note && html`<br /><small>${note}</small>`}
      </td>
      <td>${price(product.price)}</td>
      <td>${state !== 'closed' && state !== 'later' && field}</td>
    </tr>`;
  };
  const section = (states: Offer['state'][], heading?: string, action?: string) => {
    const rows = offers.filter(({ state }) => states.includes(state)).map(row);
    const table = html`${heading && html`<h2>${heading}</h2>`}<table>${rows}</table>`;
    const form = html`<form method="post" action="baskets">
      ${table}${key()}<button>${action}</button>
    </form>`;
    return rows.length > 0 && (action ? form : table);
  };
  const links = baskets.map(
    ({ id, total, state }) => html`<li><a href="baskets/${id}">${price(total)}</a>, ${state}</li>`,
  );
  // A basket gets all its tickets or none, so those that are gone have a form of their own.
  const content = html`<p>${news[pool.state]}</p>
    ${section(['on sale'], undefined, 'Join the queue')}
    ${section(['all reserved', 'sold out'], 'Waiting list', 'Wait for returned tickets')}
    ${section(['later', 'closed'], 'Not on sale')}
    ${links.length > 0 && html`<h2>Your baskets</h2><ul>${links}</ul>`}`;
  return { title: `Tickets: ${pool.name}`, content };
}

/** A basket that has not become tickets. */
export function basket(checkout: Checkout, payment: PaymentState, isBuyer: boolean): Page {
  const { id, state, ahead, expires_in = 0, lines, total } = checkout;
  const button = (action: string, label: string) =>
    html`<form method="post" action="baskets/${id}/${action}"><button>${label}</button></form>`;
  const abandon = (label: string) => html`${isBuyer && button('abandon', label)}`;
  const page = (title: string, text: string, actions: Html, reloadSeconds?: number): Page => {
    const rows = lines.map(
      (line) =>
        html`<tr><td>${line.name}</td><td>${line.quantity} × ${price(line.unit_price)}</td></tr>`,
    );
    const content = html`<p>${text}</p>
      <table>${rows}<tr><th>Total</th><th>${price(total)}</th></tr></table>
      ${actions}`;
    return { title, content, reloadSeconds };
  };

  if (payment === 'refunded') {
    return page('You get your money back', 'The places were gone when your payment arrived.', home);
  }
  if (payment === 'failed') {
    return page('Your payment has failed', 'Your bank has not paid, so you get no tickets.', home);
  }
  if (payment === 'pending') {
    const text =
      'Your bank has not paid yet. If the places are gone by then, you get your money back.';
    return page('Waiting for your payment', text, home, 30);
  }
  if (state === 'waiting') {
    const first = 'You are first, as soon as all these tickets are free.';
    const rank = ahead ? `Buyers before you: at most ${ahead}.` : first;
    const text = ahead === undefined ? 'You have no number yet.' : rank;
    // Those far back ask less often.
    const seconds = Math.min(2 + Math.floor((ahead ?? 0) / 50), 30);
    return page(
      'You are in the queue',
      `${text} This page updates itself.`,
      abandon('Leave the queue'),
      seconds,
    );
  }
  if (state === 'reserved') {
    const text = `The places are yours for about ${Math.ceil(expires_in / 60)} min.`;
    const pay = button('pay', toCents(total) > 0n ? 'Pay' : 'Get the tickets');
    const actions = html`${pay}${abandon('Give up')}`;
    return page('It is your turn', text, actions, Math.min(expires_in + 1, 60));
  }
  const why = state === 'expired' ? 'Its time is up' : 'It was given up';
  return page('This basket has ended', `${why}, so it holds no places.`, home);
}

/** @param cancelled the returned units by the number of their order */
export function tickets(
  { id, lines }: Checkout,
  cancelled: Map<number, number>,
  isBuyer: boolean,
): Page {
  const rows = lines.map(({ name, quantity, order_number = -1 }) => {
    const returned = cancelled.get(order_number) ?? 0;
    const link = html`<a href="baskets/${id}/return?order=${order_number}">Return one</a>`;
    return html`<tr>
      <td>
        <b>${quantity - returned} × ${name}</b> (order ${order_number})<br />
        ${returned > 0 && `${returned} returned for a refund`}
      </td>
      <td>${isBuyer && returned < quantity && link}</td>
    </tr>`;
  });
  return { title: 'Your tickets', content: html`<table>${rows}</table>${home}` };
}

/** On the tickets' own page, a slow double click would meet a new key, and return two. */
export function askToReturn(id: string, { name, unit_price }: Checkout['lines'][number]): Page {
  const content = html`<p>You give back one ${name}, and get ${price(unit_price)}.</p>
    <form method="post">${key()}<button>Return it</button></form>
    <p><a href="baskets/${id}">Keep it</a></p>`;
  return { title: 'Return a ticket?', content };
}

export function problem(text: string): Page {
  return { title: 'Sorry', content: html`<p>${text}</p>${home}` };
}

export const UNPAYABLE = `We can only take payments from ${price(LEAST)} to ${price(MOST)}. Choose other tickets.`;

export function explain(refusal: Refusal, times: Times): string {
  switch (refusal.reason) {
    case 'limit_exceeded':
      return refusal.lines
        .map((line) => `Your limit for ${line.name} leaves you ${line.available}.`)
        .join(' ');
    case 'already_waiting':
      return 'You are already in the queue. The shop lists your basket.';
    case 'not_open':
      return `These tickets are on sale from ${times.format(opening(refusal))}.`;
    case 'closed':
      return 'These tickets are no longer on sale.';
    case 'too_many':
      return 'You have already returned these tickets.';
    default:
      return `That is not possible: ${refusal.message}.`;
  }
}
