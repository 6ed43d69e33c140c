// How tickets look: on their page, on paper and in a mail.

import qrcode from 'qrcode-generator';
import { decimal } from './currencies.ts';
import type { Item } from './news.ts';
import { addressField, ASK_THE_SELLER, home, key } from './pages.ts';
import { owedFor } from './refunds.ts';
import { isOfExchange, isSame, isStaffs, sum, type BasketRefund } from './sales.ts';
import { labelOf, msOf, type Evening, type Season } from './season.ts';
import { EVENINGS_ON_SMALL_PAPER } from './style.ts';
import { numberOf, whyKept, type SoldTicket } from './tickets.ts';
import { Html, html, type Page } from './web.ts';

/** Mail servers refuse large mails. The link leads to all tickets. */
const MOST_IN_A_MAIL = 10;

/** The text that is shown instead of a code which this person must not get. */
const withheld = (ticket: SoldTicket) =>
  `${label(ticket)} (${labelOf(ticket)}) has a new code, which only its buyer gets. ` +
  'Open your tickets in the browser in which you bought them, or ask the seller.';

/** The QR code holds only the ticket's code, which is short enough for large, readable squares. */
function qrOf({ code }: SoldTicket) {
  // Version 2 holds every code. Version 1 has no alignment pattern, so the scanner at the door
  // misses it if it is tilted.
  const qr = qrcode(2, 'Q');
  qr.addData(code, 'Alphanumeric');
  qr.make();
  return qr;
}

/** The code in groups of four, which staff type if the camera fails. */
const grouped = ({ code }: SoldTicket) => code.replace(/.{4}(?!$)/g, '$&-');
/** The order and the unit, by which staff find a ticket in the door list if the network fails. */
const label = ({ order_number, unit }: SoldTicket) => `Order ${order_number}, ticket ${unit}`;

const kindAndPrice = ({ kind, price }: SoldTicket, season: Season) =>
  [kind, season.price(price)].filter(Boolean).join(' · ');

function remark({ admissions, calledOff }: SoldTicket, { pool }: Evening): string {
  if (calledOff.includes(pool)) return ' (called off)';
  return admissions.some(({ at }) => at === pool) ? ' (used)' : '';
}

/** What has become of a ticket that is no longer valid. */
function fate({ exchangedFor, cancellation, evenings }: SoldTicket, all: SoldTicket[]): string {
  const next = new Set(all.filter(({ checkout }) => checkout.id === exchangedFor).map(labelOf));
  if (next.size > 0) return `was exchanged for ${[...next].join(' and ')}.`;
  if (!cancellation?.called_off) return 'is cancelled.';
  return evenings[0] && !evenings.some(({ pool }) => pool === cancellation.called_off)
    ? 'is cancelled: its part of the hall is closed.'
    : 'is cancelled: the evening is called off.';
}

/**
 * Whether the buyer gets money back. An exchange keeps the money, and a free ticket has cost none.
 */
const movesMoney = (one: BasketRefund) =>
  Number(one.amount) > 0 && !isOfExchange(one) && one.counts_under !== 'free';

function refundList(tickets: SoldTicket[], season: Season): Html | undefined {
  const rows = [...new Set(tickets.flatMap(({ refunds }) => refunds))]
    .filter(movesMoney)
    .map((one) => {
      const planned = owedFor(one) > 0 ? 'Back in the way that you paid' : 'From the box office';
      const way = one.hasFailed ? html`<b>This refund has failed.</b> ${ASK_THE_SELLER}` : planned;
      return html`<tr>
        <td>
          Order ${one.order_number}${one.units?.map((unit) => html`, ticket ${unit}`)}<br />
          <small>${season.time(msOf(one.time))}<br />${way}</small>
        </td>
        <td>${season.price(one.amount)}</td>
      </tr>`;
    });
  return rows[0] && html`<h2>Refunds</h2><div class="card"><table>${rows}</table></div>`;
}

/** @param buyer absent for somebody who only has the link */
export function ticketsPage(
  id: string,
  tickets: SoldTicket[],
  season: Season,
  venue: string,
  buyer?: { address: string | undefined; replaced: number },
): Page {
  const card = (ticket: SoldTicket) => {
    if (ticket.state === 'cancelled') {
      return html`<p class="card screen">
        <s>${labelOf(ticket)}</s><br />${label(ticket)} ${fate(ticket, tickets)}
      </p>`;
    }
    if (!ticket.code) {
      return html`<p class="card">${withheld(ticket)} A newer mail from us may have it too.</p>`;
    }
    const dates = ticket.evenings.map((evening) => {
      const { pool, when, title } = evening;
      const date = ticket.calledOff.includes(pool) ? html`<s>${when}</s>` : html`<b>${when}</b>`;
      return html`<li>${date}${remark(ticket, evening)}<span>${title}</span></li>`;
    });
    const last = ticket.evenings.slice(EVENINGS_ON_SMALL_PAPER).at(-1);
    const more = last && html`<p class="more">${dates.length} evenings, until ${last.when}</p>`;
    const back = html`<a href="baskets/${id}/return?ticket=${numberOf(ticket)}">Return this ticket</a>`;
    const qr = new Html(qrOf(ticket).createSvgTag({ scalable: true }));
    return html`<article class="ticket">
      <div>
        <small>${venue}</small>
        <h2 translate="no">${ticket.show}</h2>
        <ul>${dates}</ul>${more}
        <p><b>${kindAndPrice(ticket, season)}</b><br /><small>${label(ticket)}</small></p>
        <p class="screen">${buyer && !whyKept(ticket, season) && back}</p>
      </div>
      <figure>${qr}<figcaption translate="no">${grouped(ticket)}</figcaption></figure>
    </article>`;
  };
  const action = `baskets/${id}/mail?replaced=${buyer?.replaced}`;
  const mail = html`<form class="card" method="post" action="${action}">
    ${addressField('Send these tickets again, to', buyer?.address)}${key()}<button>Send</button>
  </form>`;
  const valid = tickets.filter(({ state }) => state === 'valid').map(card);
  const ended = tickets.filter(({ state }) => state !== 'valid').map(card);
  const more = html`${refundList(tickets, season)}${valid[0] && buyer && mail}`;
  const advice = 'Show them at the door, on your phone or on paper. Keep their codes to yourself.';
  return {
    title: 'Your tickets',
    lead: valid[0] ? advice : 'None of them is valid any more.',
    content: html`${valid}${ended}<div class="screen">${more}${home}</div>`,
  };
}

export function askToReturn(id: string, ticket: SoldTicket, season: Season): Page {
  const amount = season.price(ticket.value ?? ticket.price);
  const content = html`<form class="card" method="post">
      <p>You give back <b>${labelOf(ticket)}</b> (${label(ticket)}), and get ${amount}.</p>
      <p>Its code will no longer get anybody in.</p>
      <button>Return it</button>
    </form>
    <p><a href="baskets/${id}">Keep it</a></p>`;
  return { title: 'Return a ticket?', content };
}

/** A mail without tickets. */
export function apology([subject, ...texts]: Headline, venue: string, link: string) {
  return { subject: `${subject}: ${venue}`, text: [...texts, link, venue].join('\n\n') };
}

/** The subject of a mail, and the paragraphs that come before its tickets. */
export type Headline = readonly [subject: string, ...paragraphs: string[]];

export function subjectOf(words: string, tickets: SoldTicket[]): string {
  return `${words}: ${[...new Set(tickets.map(({ show }) => show))].join(', ')}`;
}

const ticketsOf = (refunds: BasketRefund[], all: SoldTicket[]) =>
  all.filter((one) => refunds.some(({ order_number }) => order_number === one.order_number));

/** Names only the amount that the shop pays. It cannot know what staff have already handed over. */
function moneyOf(refunds: BasketRefund[], all: SoldTicket[], season: Season): string[] {
  const cents = sum(refunds.map(owedFor));
  const mayHaveRest =
    refunds.some((one) => Number(one.amount) > 0 && owedFor(one) === 0) ||
    ticketsOf(refunds, all).some(({ checkout }) => isStaffs(checkout));
  const own = `You get ${season.price(decimal(cents))} back in the way that you paid.`;
  const rest = `If ${cents > 0 ? 'more ' : ''}money is still due to you, you get it at the box office.`;
  return [...(cents > 0 ? [own] : []), ...(mayHaveRest ? [rest] : [])];
}

/** @param parts the cancellations of one refund; empty if a restore has undone the refund */
function refundHeadline(parts: BasketRefund[], all: SoldTicket[], season: Season) {
  // An exchange and a call-off have mails of their own.
  if (!parts[0] || parts.some((one) => one.exchanged_for ?? one.called_off)) return undefined;
  const count = sum(parts.map(({ quantity }) => quantity));
  const units = parts.flatMap((one) => one.units ?? []).map((unit) => `, ticket ${unit}`);
  const order = `order ${parts[0].order_number}`;
  return [
    subjectOf(count > 0 ? 'Cancelled' : 'A refund', ticketsOf(parts, all)),
    count > 0
      ? `We have cancelled ${count} of your tickets (${order}${units.join('')}).`
      : `We have made a refund for ${order}, which cancels no ticket.`,
    ...moneyOf(parts, all, season),
    'If you did not expect this, please tell the seller.',
  ] as const;
}

/**
 * Returns the subject and the first paragraphs of a mail about news. Returns nothing if the news
 * does not affect these tickets, for example because they were returned.
 *
 * @param refunds the cancellations in the store
 * @param noted the cancellations in the basket's history
 */
export function headlineOf(
  item: Item,
  all: SoldTicket[],
  refunds: BasketRefund[],
  noted: BasketRefund[],
  season: Season,
): Headline | undefined {
  if (item.kind === 'refunded') {
    // The feed reader may not have noted the second part of a refund yet. The shop then takes that
    // part's time from the store.
    const timeOf = (one: BasketRefund) => (noted.find((its) => isSame(its, one)) ?? one).time;
    const own = refunds.filter(({ within, name }) => within === item.within && name === item.name);
    const parts = own.filter((one) => timeOf(one) === item.time);
    return refundHeadline(parts, all, season);
  }
  if (item.kind === 'replaced') {
    const ticket = all.find((one) => one.order_number === item.order && one.unit === item.unit);
    if (ticket?.state !== 'valid') return undefined;
    const text = `The box office has replaced a code (${label(ticket)}). The old one no longer works.`;
    return [subjectOf('Your ticket has a new code', [ticket]), text];
  }
  if (item.kind === 'exchanged') {
    const old = all.filter(({ exchangedFor }) => exchangedFor === item.checkout);
    const text = 'The box office has exchanged tickets for you. Their old codes no longer work.';
    return old[0] && [subjectOf('Your tickets are exchanged', old), text];
  }
  const valid = all.filter(({ state, pools }) => state === 'valid' && pools.includes(item.pool));
  if (item.kind === 'moved') {
    const held = valid.filter(({ calledOff }) => !calledOff.includes(item.pool));
    const now = held[0]?.evenings.find(({ pool }) => pool === item.pool);
    if (now?.starts !== item.to) return undefined; // A later move has a mail of its own.
    const text = `The evening of ${season.time(item.from)} has moved to ${now.when}.`;
    const words = item.to > item.from ? 'Postponed' : 'Brought forward';
    return [subjectOf(words, held), `${text} Your tickets stay valid, with the same codes.`];
  }
  const made = refunds.filter(({ called_off }) => called_off === item.pool);
  const touched = [...ticketsOf(made, all), ...valid];
  if (!touched[0]) return undefined;
  const hall = season.pools.get(item.pool)?.part_of;
  return [
    subjectOf(hall ? 'A part of the hall is closed' : 'Called off', touched),
    season.callOff(item.pool, touched[0]),
    ...moneyOf(made, all, season),
  ];
}

/** Mail programs show no SVG, and load no pictures from elsewhere. So each code is attached. */
export function letter(
  [subject, ...news]: Headline,
  all: SoldTicket[],
  season: Season,
  venue: string,
  link: string,
) {
  const valid = all.filter(({ state, code }) => state === 'valid' && code);
  // The tickets of an exchange come last, and must not be left out.
  const tickets = valid.slice(-MOST_IN_A_MAIL);
  const cid = (ticket: SoldTicket) => `${numberOf(ticket)}@tickets`;
  const linesOf = (ticket: SoldTicket) => [
    ...ticket.evenings.map(
      (one) => `${one.when}${remark(ticket, one)}${one.title && `: ${one.title}`}`,
    ),
    kindAndPrice(ticket, season),
    label(ticket),
    grouped(ticket),
  ];
  const ended = all.filter(({ state }) => state !== 'valid');
  const opening = [
    ...news,
    ...all.filter(({ state, code }) => state === 'valid' && !code).map(withheld),
    ...ended.map((ticket) => `${label(ticket)} (${labelOf(ticket)}) ${fate(ticket, all)}`),
    ...(valid[0]
      ? ['Here are your tickets. Show them at the door, on your phone or on paper.']
      : []),
  ];
  const further = valid.length - tickets.length;
  const closing =
    further > 0 ? `Open this page for your other ${further}:` : 'This page shows later changes:';
  const blocks = tickets.map(
    (ticket) => html`<hr /><div style="page-break-inside: avoid"><h2>${ticket.show}</h2>
      <p>${linesOf(ticket).map((line) => html`${line}<br />`)}</p>
      <img src="cid:${cid(ticket)}" alt="The QR code" /></div>`,
  );
  const texts = tickets.map((ticket) => [ticket.show, ...linesOf(ticket)].join('\n'));
  return {
    subject,
    text: [...opening, ...texts, `${closing}\n${link}`, venue].join('\n\n'),
    html: html`<div style="max-width: 32em; font-family: sans-serif">
      <h1>${venue}</h1>${opening.map((text) => html`<p>${text}</p>`)}${blocks}
      <hr /><p>${closing} <a href="${link}">your tickets</a></p>
    </div>`.text,
    attachments: tickets.map((ticket) => ({
      filename: `ticket-${numberOf(ticket)}.gif`,
      cid: cid(ticket),
      content: Buffer.from(qrOf(ticket).createDataURL(6).replace(/^.*,/, ''), 'base64'),
    })),
  };
}
