// How tickets look: on their page, on paper and in a mail.

import qrcode from 'qrcode-generator';
import type { Money } from 'toystore-client';
import { addressField, AFTER_RESTORE, home, key, price } from './pages.js';
import type { Programme } from './programme.js';
import { hasBegun, numberOf, type SoldTicket } from './tickets.js';
import { Html, html, type Page } from './web.js';

/** Mail servers refuse large mails. The link leads to all tickets. */
const MOST_IN_A_MAIL = 10;

/** The QR code holds the bare code, which is short enough for large modules. */
function qrOf({ code }: SoldTicket) {
  const qr = qrcode(0, 'Q');
  qr.addData(code, 'Alphanumeric');
  qr.make();
  return qr;
}

/** For the staff to type, if the camera fails. */
const grouped = ({ code }: SoldTicket) => code.replace(/.{4}(?!$)/g, '$&-');
/** For the door list, if the network fails. */
const label = ({ order_number, unit }: SoldTicket) => `Order ${order_number}, ticket ${unit}`;

/** @param buyer absent for somebody who only has the link */
export function ticketsPage(
  id: string,
  tickets: SoldTicket[],
  { venue, title }: Programme,
  buyer?: { address: string | undefined },
): Page {
  const card = (ticket: SoldTicket) => {
    const { name, state, admissions, evenings } = ticket;
    if (state === 'cancelled') {
      return html`<p class="card screen"><s>${name}</s> (${label(ticket)}) is cancelled.</p>`;
    }
    const dates = evenings.map(({ pool, when, title }) => {
      const isUsed = admissions.some(({ at }) => at === pool);
      return html`<li><b>${when}</b><br />${title}${isUsed && ' (used)'}</li>`;
    });
    const back = html`<a href="baskets/${id}/return?ticket=${numberOf(ticket)}">Return this ticket</a>`;
    const qr = new Html(qrOf(ticket).createSvgTag({ scalable: true }));
    return html`<article class="ticket">
      <div>
        <small>${venue}</small>
        <h2>${title}</h2>
        <ul>${dates}</ul>
        <p><b>${name}</b><br /><small>${label(ticket)}</small></p>
        <p class="screen">${buyer && admissions.length === 0 && !hasBegun(ticket) && back}</p>
      </div>
      <figure>${qr}<figcaption>${grouped(ticket)}</figcaption></figure>
    </article>`;
  };
  const mail = html`<form class="card" method="post" action="baskets/${id}/mail">
    ${addressField('Send these tickets again, to', buyer?.address)}${key()}<button>Send</button>
  </form>`;
  return {
    title: 'Your tickets',
    lead: 'Show them at the door, on your phone or on paper. Keep their codes to yourself.',
    content: html`${tickets.map(card)}<div class="screen">${buyer && mail}${home}</div>`,
  };
}

export function askToReturn(id: string, ticket: SoldTicket, amount: Money): Page {
  const content = html`<form class="card" method="post">
      <p>You give back <b>${ticket.name}</b> (${label(ticket)}), and get ${price(amount)}.</p>
      <p>Its code will no longer get anybody in.</p>
      <button>Return it</button>
    </form>
    <p><a href="baskets/${id}">Keep it</a></p>`;
  return { title: 'Return a ticket?', content };
}

/** A mail without tickets. */
export function apology(state: 'lost' | 'unclear', { venue, title }: Programme, link: string) {
  const [subject, text] = AFTER_RESTORE[state];
  return { subject: `${subject}: ${title}`, text: [text, link, venue].join('\n\n') };
}

/** Mail programs show no SVG, and load no pictures from elsewhere. So each code is attached. */
export function letter(all: SoldTicket[], programme: Programme, link: string, isRepaired: boolean) {
  const { venue, title } = programme;
  const [subject, ...news] = isRepaired ? AFTER_RESTORE.repaired : ['Your tickets'];
  const valid = all.filter(({ state }) => state === 'valid');
  const tickets = valid.slice(0, MOST_IN_A_MAIL);
  const cid = (ticket: SoldTicket) => `${numberOf(ticket)}@tickets`;
  const linesOf = (ticket: SoldTicket) => [
    ...ticket.evenings.map(({ when, title }) => `${when}: ${title}`),
    label(ticket),
    grouped(ticket),
  ];
  const opening =
    valid.length > 0
      ? `Here are your tickets for ${title}. Show them at the door, on your phone or on paper.`
      : `Your tickets for ${title} are cancelled.`;
  const further = valid.length - tickets.length;
  const closing =
    further > 0 ? `Open this page for your other ${further}:` : 'Print or return them here:';
  const blocks = tickets.map(
    (ticket) => html`<hr /><h2>${ticket.name}</h2>
      <p>${linesOf(ticket).map((line) => html`${line}<br />`)}</p>
      <img src="cid:${cid(ticket)}" alt="The QR code" />`,
  );
  const texts = tickets.map((ticket) => [ticket.name, ...linesOf(ticket)].join('\n'));
  return {
    subject: `${subject}: ${title}`,
    text: [...news, opening, ...texts, `${closing}\n${link}`, venue].join('\n\n'),
    html: html`<div style="max-width: 32em; font-family: sans-serif">
      <h1>${venue}</h1>${news.map((text) => html`<p>${text}</p>`)}<p>${opening}</p>${blocks}
      <hr /><p>${closing} <a href="${link}">your tickets</a></p>
    </div>`.text,
    attachments: tickets.map((ticket) => ({
      filename: `ticket-${numberOf(ticket)}.gif`,
      cid: cid(ticket),
      content: Buffer.from(qrOf(ticket).createDataURL(6).replace(/^.*,/, ''), 'base64'),
    })),
  };
}
