// The list of shows, and the page on which a buyer chooses the tickets of one.

import { toCents, type Availability, type Checkout, type Pool } from 'toystore-client';
import { addressField, home, key, queueRules } from './pages.ts';
import type { Programme } from './programme.ts';
import { msOf, whenOf, type Offer, type Season } from './season.ts';
import { html, type Html, type Page } from './web.ts';

/** The shop says how many tickets are left once there are this few. */
const FEW = 5;

/** A show has the first of these states that one of its tickets has. */
const STATES: Record<Availability, string> = {
  on_sale: 'On sale',
  all_reserved: 'All are reserved. Some may become free.',
  upcoming: 'On sale from',
  sold_out: 'Sold out',
  closed: 'No longer on sale',
  called_off: 'Called off',
};

function stateOf(offers: Offer[], season: Season): string | undefined {
  for (const [state, text] of Object.entries(STATES)) {
    const times = offers.filter((one) => one.product.availability === state).map((o) => o.opens);
    if (times.length === 0) continue;
    const arePasses = offers.every(({ evenings }) => evenings.length > 1);
    if (state === 'called_off' && arePasses) return 'One of its evenings is called off';
    return state === 'upcoming' ? `${text} ${season.time(Math.min(...times))}` : text;
  }
}

/** A shop with one show needs no list. */
export function front(
  season: Season,
  turnSeconds: number,
  programme: Programme,
  baskets: Checkout[],
): Page {
  const shows = [...season.shows()];
  const only = shows.length === 1 ? shows[0] : undefined;
  // A link names no evening, because the tickets may have been exchanged.
  const links = baskets.map(({ id, lines, state, total }) => {
    const what = [...new Set(lines.map(({ name }) => season.wordsOf(name).show))].join(', ');
    return html`<li><a href="baskets/${id}">${what}</a> · ${season.price(total)} (${state})</li>`;
  });
  const own = html`<h2>Your baskets</h2>
    <div class="card"><ul>${links}</ul><a href="erase">Erase my mail address</a></div>`;
  const entries = shows.map(([show, offers]) => entry(show, offers, season));
  const content = html`${shows.length === 0 && html`<p class="card">Nothing is on sale now.</p>`}
    ${only ? choices(only[1], season, turnSeconds) : entries}
    ${links.length > 0 && own}
    <h2>Lost your tickets?</h2>
    <form class="card" method="post" action="lost">
      ${addressField('The mail address that you gave us')}<button class="quiet">Send them again</button>
    </form>`;
  return { title: only?.[0] ?? programme.title, lead: programme.about, content };
}

export function showPage(title: string, ...what: Parameters<typeof choices>): Page {
  return { title, content: html`${choices(...what)}${home}` };
}

function entry(show: string, all: Offer[], season: Season): Html {
  const held = all.filter(({ product }) => product.availability !== 'called_off');
  const offers = held.length > 0 ? held : all;
  const evenings = new Map(offers.flatMap((one) => one.evenings).map((one) => [one.pool, one]));
  const prices = offers.filter((one) => sectionOf(one) === 'sale').map((one) => one.product.price);
  const [least] = prices.sort((a, b) => Number(toCents(a) - toCents(b)));
  return html`<a class="card show" href="show?name=${encodeURIComponent(show)}">
    <h3 translate="no">${show}</h3>
    <p>${whenOf([...evenings.values()])}</p>
    <small>${least && html`<b>From ${season.price(least)}</b> · `}${stateOf(offers, season)}</small>
  </a>`;
}

function sectionOf({ product: { availability }, queue, opens }: Offer) {
  // Buyers can join a queue before it opens, for the tickets that open with it.
  const opensWithQueue = queue?.state === 'upcoming' && opens <= msOf(queue.opens_at);
  if (availability === 'on_sale' || (availability === 'upcoming' && opensWithQueue)) return 'sale';
  const isGone = availability === 'all_reserved' || availability === 'sold_out';
  return isGone && queue ? 'waiting list' : 'none';
}

/**
 * A show has several forms, because a basket gets all its tickets or none, and can wait in only one
 * queue.
 */
function choices(offers: Offer[], season: Season, turnSeconds: number, typed?: URLSearchParams) {
  const row = (offer: Offer) => {
    const { product, kind, seats } = offer;
    const [id, section] = [`line-${offers.indexOf(offer)}`, sectionOf(offer)];
    const few = product.quantity <= FEW && `Only ${product.quantity} left`;
    const note = section === 'sale' ? few : stateOf([offer], season);
    const name = `quantity:${product.name}`;
    // A field of the type number would change under the mouse wheel.
    const field = html`<input id="${id}" name="${name}" value="${typed?.get(name) ?? 0}"
      inputmode="numeric" pattern="[0-9]*" title="A whole number" />`;
    return html`<tr>
      <td>
        <label for="${id}">${kind || 'Ticket'}${seats > 1 && ` (${seats} seats)`}</label>
        ${note && html`<br /><small>${note}</small>`}
      </td>
      <td>${season.price(product.price)}</td>
      ${section !== 'none' && html`<td>${field}</td>`}
    </tr>`;
  };
  const cards = (some: Offer[]) => {
    const isSingle = ({ evenings }: Offer) => evenings.length === 1;
    const passesLast = [...some.filter(isSingle), ...some.filter((one) => !isSingle(one))];
    return [...Map.groupBy(passesLast, ({ evenings }) => JSON.stringify(evenings)).values()].map(
      (same) => html`<div class="card">${heading(same[0])}<table>${same.map(row)}</table></div>`,
    );
  };
  const forms = (some: Offer[], action: string) =>
    [...Map.groupBy(some, ({ queue }) => queue)].map(
      ([queue, same]) => html`<form method="post" action="baskets">
        ${queue && aboutQueue(queue, season)}${cards(same)}${key()}
        ${queue && html`<p>${queueRules(turnSeconds)}</p>`}
        <button>${queue ? action : 'Reserve'}</button>
      </form>`,
    );
  const sections = Map.groupBy(offers, sectionOf);
  const [gone, others] = [sections.get('waiting list'), sections.get('none')];
  return html`${forms(sections.get('sale') ?? [], 'Join the queue')}
    ${gone && html`<h2>Waiting list</h2>${forms(gone, 'Wait for returned tickets')}`}
    ${others && html`<h2>Not on sale</h2>${cards(others)}`}`;
}

function heading(offer: Offer | undefined): Html | undefined {
  const [first, ...others] = offer?.evenings ?? [];
  if (!first) return undefined;
  if (others.length === 0) return html`<h3>${first.when}</h3><p>${first.title}</p>`;
  const dates = [first, ...others].map(({ when }) => html`${when}<br />`);
  return html`<h3>One ticket for ${dates.length} evenings</h3><p>${dates}</p>`;
}

function aboutQueue({ state, opens_at, waiting }: Pool, season: Season): Html | false {
  if (state !== 'upcoming') return waiting > 0 && html`<p>Waiting buyers: ${waiting}.</p>`;
  return html`<p>The sale opens on ${season.time(msOf(opens_at))}.
    Join the queue now: a draw decides who is first.</p>`;
}
