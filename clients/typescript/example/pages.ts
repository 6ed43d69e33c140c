// What the buyer sees up to the payment. The pages need no script.

import { randomUUID } from 'node:crypto';
import { toCents, type Checkout, type Money, type Pool, type Refusal } from 'toystore-client';
import { opening, type Offer } from './offers.js';
import type { PaymentState } from './payments.js';
import type { Programme } from './programme.js';
import { CURRENCY, LEAST, MOST } from './stripe.js';
import { USED } from './tickets.js';
import { html, type Html, type Page } from './web.js';

/** The shop says how many tickets are left once there are this few. */
const FEW = 5;

const money = new Intl.NumberFormat('en-GB', { style: 'currency', currency: CURRENCY });
export const price = (amount: Money) => money.format(Number(amount));
export const home = html`<p><a href=".">Back to the shop</a></p>`;

/** A form that is sent twice has the same key both times, so it has one effect. */
export const key = () => html`<input type="hidden" name="key" value="${randomUUID()}" />`;

export const addressField = (label: string, address = '') =>
  html`<label>${label}
    <input type="email" name="address" value="${address}" maxlength="254" autocomplete="email" required />
  </label>`;

type Times = Intl.DateTimeFormat;

export function front(
  programme: Programme,
  pool: Pool,
  offers: Offer[],
  baskets: Checkout[],
  times: Times,
): Page {
  const isSoldOut = offers.every(({ state }) => state === 'sold out' || state === 'closed');
  const waiting = pool.waiting > 0 ? ` Waiting buyers: ${pool.waiting}.` : '';
  const news = {
    upcoming: `The sale opens on ${times.format(opening(pool))}. Join the queue now: a draw decides who is first.`,
    open: `${isSoldOut ? 'Sold out.' : 'The sale is open.'}${waiting}`,
    closed: 'The sale has closed.',
  };
  const row = (offer: Offer) => {
    const { product, places, state } = offer;
    const id = `line-${offers.indexOf(offer)}`;
    const note = {
      'on sale': product.quantity <= FEW && `Only ${product.quantity} left`,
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
  const groups = [
    ...programme.evenings.map((evening) => ({
      heading: html`<h3>${evening.when}</h3><p>${evening.title}</p>`,
      has: ({ evenings }: Offer) => evenings.length === 1 && evenings[0] === evening,
    })),
    {
      heading: html`<h3>Several evenings</h3><p>One ticket gets you in on each of its evenings.</p>`,
      has: ({ evenings }: Offer) => evenings.length > 1,
    },
    { heading: undefined, has: ({ evenings }: Offer) => evenings.length === 0 },
  ];
  const section = (states: Offer['state'][], title?: string, action?: string) => {
    const cards = groups.flatMap(({ heading, has }) => {
      const rows = offers.filter((offer) => states.includes(offer.state) && has(offer)).map(row);
      return rows.length > 0 ? html`<div class="card">${heading}<table>${rows}</table></div>` : [];
    });
    const list = html`${title && html`<h2>${title}</h2>`}${cards}`;
    const form = html`<form method="post" action="baskets">
      ${list}${key()}<button>${action}</button>
    </form>`;
    return cards.length > 0 && (action ? form : list);
  };
  const links = baskets.map(({ id, lines, state }) => {
    const what = lines.map(({ name, quantity }) => `${quantity} × ${name}`).join(', ');
    return html`<li><a href="baskets/${id}">${what}</a> (${state})</li>`;
  });
  const own = html`<h2>Your baskets</h2>
    <form class="card" method="post" action="erase">
      <ul>${links}</ul><button class="quiet">Erase my mail address</button>
    </form>`;
  // A basket gets all its tickets or none, so those that are gone have a form of their own.
  const content = html`<p>${news[pool.state]}</p>
    ${section(['on sale'], undefined, 'Join the queue')}
    ${section(['all reserved', 'sold out'], 'Waiting list', 'Wait for returned tickets')}
    ${section(['later', 'closed'], 'Not on sale')}
    ${links.length > 0 && own}
    <h2>Lost your tickets?</h2>
    <form class="card" method="post" action="lost">
      ${addressField('The mail address that you gave us')}<button class="quiet">Send them again</button>
    </form>`;
  return { title: programme.title, lead: programme.about, content };
}

/** A basket that has not become tickets. */
export function basket(
  checkout: Checkout,
  payment: PaymentState,
  times: Times,
  buyer?: { address: string | undefined },
): Page {
  const { id, state, ahead, expires_in = 0, lines, total } = checkout;
  const abandon = (label: string) =>
    buyer &&
    html`<form method="post" action="baskets/${id}/abandon"><button class="quiet">${label}</button></form>`;
  const page = (title: string, lead: string, actions?: Html, reloadSeconds?: number): Page => {
    const rows = lines.map(
      (line) =>
        html`<tr><td>${line.name}</td><td>${line.quantity} × ${price(line.unit_price)}</td></tr>`,
    );
    const content = html`<div class="card">
        <table>${rows}<tr><th>Total</th><th>${price(total)}</th></tr></table>
      </div>
      ${actions}`;
    return { title, lead, content, reloadSeconds };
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
    const end = new Date(Date.now() + 1000 * expires_in);
    const { timeZone } = times.resolvedOptions();
    const until = end.toLocaleTimeString('en-GB', { timeStyle: 'short', timeZone });
    const text = `The places are yours for about ${Math.ceil(expires_in / 60)} min, until ${until}.`;
    const actions = html`<form class="card" method="post" action="baskets/${id}/pay">
        ${addressField('Your mail address', buyer?.address)}
        <small>We use it only to send your tickets.</small><br />
        <button>${toCents(total) > 0n ? 'Pay' : 'Get the tickets'}</button>
      </form>
      ${abandon('Give up')}`;
    // An earlier reload would empty the field while the buyer types.
    return page('It is your turn', text, actions, expires_in + 1);
  }
  const why = state === 'expired' ? 'Its time is up' : 'It was given up';
  return page('This basket has ended', `${why}, so it holds no places.`, home);
}

export function notice(title: string, text: string): Page {
  return { title, content: html`<p class="card">${text}</p>${home}` };
}

const FAULT = 'A fault in our system has affected your purchase, and we are sorry.';

/** The title and the text for a buyer after a restore, on the basket's page and in a mail. */
export const AFTER_RESTORE = {
  repairing: [
    'We are recovering your tickets',
    `${FAULT} You get your tickets or your money back. Please do not pay again.`,
  ],
  repaired: [
    'Please use these tickets',
    `${FAULT} This mail replaces all earlier ones, whose codes may no longer work. If it has a ticket that you had returned, please return it again.`,
  ],
  lost: [
    'Your tickets are cancelled',
    `${FAULT} We could not keep your places, so your tickets are not valid. You get back what you paid for them, unless you already have.`,
  ],
  unclear: [
    'We are checking your purchase',
    `${FAULT} Your tickets may not work. The seller is checking this, and will write to you. Please do not pay again.`,
  ],
} as const;

export function afterRestore(state: keyof typeof AFTER_RESTORE): Page {
  const [title, text] = AFTER_RESTORE[state];
  return { ...notice(title, text), reloadSeconds: state === 'repairing' ? 10 : undefined };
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
    case 'already_admitted':
      return USED;
    default:
      return `That is not possible: ${refusal.message}.`;
  }
}
