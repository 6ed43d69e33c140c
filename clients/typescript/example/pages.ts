// What the buyer sees from the queue to the payment. The pages also work without scripts.

import { randomUUID } from 'node:crypto';
import { toCents, type Checkout, type Refusal } from 'toystore-client';
import { decimal } from './currencies.ts';
import type { PaymentState } from './payments.ts';
import { labelOf, msOf, whenOf, type Season } from './season.ts';
import { USED } from './tickets.ts';
import { html, type Html, type Page } from './web.ts';

export const home = html`<p><a href=".">Back to the shop</a></p>`;

/** A form that is sent twice has the same key both times, so it has one effect. */
export const key = () => html`<input type="hidden" name="key" value="${randomUUID()}" />`;

export const addressField = (label: string, address = '') =>
  html`<label>${label}
    <input type="email" name="address" value="${address}" maxlength="254" autocomplete="email" required />
  </label>`;

const CLOSED = 'These tickets are no longer on sale.';
export const ONE_ADDRESS = 'Give one whole mail address, like ada@example.org.';

/** Asks for the mail address again. The form posts to the same URL as the refused one. */
export function askAgain(address: string): Page {
  const content = html`<form class="card" method="post">
      ${addressField('Your mail address', address)}${key()}<button>Continue</button>
    </form>
    ${home}`;
  return { title: 'Check your address', content };
}

export function queueRules(turnSeconds: number): string {
  const time = turnSeconds < 120 ? `${turnSeconds} s` : `${Math.floor(turnSeconds / 60)} min`;
  return (
    "Keep the queue's page open, because only that page shows your turn. We send no mail. " +
    `From your turn, you have ${time} to begin the payment.`
  );
}

export const hasEnded = ({ state }: Checkout) => state === 'expired' || state === 'released';

/** The title and the text for a basket that gets no tickets, on its page and in a mail. */
export function ending({ state, lines, total }: Checkout, isRefunded: boolean, season: Season) {
  const callOff = season.callOffIn(lines);
  const isOver = ({ name }: { name: string }) =>
    (season.products.get(name)?.availability ?? 'closed') === 'closed';
  const expired = `Its time is up${season.hasQueue(lines) ? ', or it has lost its position' : ''}.`;
  const late = isRefunded ? 'The seats were gone when your payment arrived.' : expired;
  const other = state === 'released' ? 'You or the seller gave the basket up.' : late;
  const why = callOff ?? (lines.some(isOver) ? CLOSED : other);
  if (isRefunded) {
    const money = `You get no tickets, and ${season.price(total)} back in the way that you paid.`;
    return ['You get your money back', `${why} ${money}`] as const;
  }
  const rest = callOff && 'You get no tickets. If you have paid, you get your money back.';
  return ['This basket has ended', `${why} ${rest ?? 'It holds no seats.'}`] as const;
}

export const NOT_PAID = [
  'Your payment has failed',
  'Your bank has not paid, so you get no tickets.',
] as const;

export const ASK_THE_SELLER = 'Please ask the seller for your money.';

export function notRefunded(cents: number, { price }: Season) {
  const text = `We could not send ${price(decimal(cents))} back to you. ${ASK_THE_SELLER}`;
  return ['Your refund has failed', text] as const;
}

/** A basket that has not become tickets. */
export function basket(
  checkout: Checkout,
  payment: PaymentState,
  season: Season,
  turnSeconds: number,
  buyer?: { address: string | undefined },
): Page {
  const { id, state, ahead, expires_in = 0, lines, total } = checkout;
  const { price } = season;
  const abandon = (label: string) =>
    buyer &&
    html`<form method="post" action="baskets/${id}/abandon"><button class="quiet">${label}</button></form>`;
  const page = (title: string, lead: string, actions?: Html, reloadSeconds?: number): Page => {
    const rows = lines.map(({ name, quantity, unit_price }) => {
      const words = season.wordsOf(name);
      return html`<tr>
        <td>${labelOf({ ...words, evenings: [] })}<br /><small>${whenOf(words.evenings)}</small></td>
        <td>${quantity} × ${price(unit_price)}</td>
      </tr>`;
    });
    const content = html`<div class="card">
        <table>${rows}<tr><th>Total</th><th>${price(total)}</th></tr></table>
      </div>
      ${actions}`;
    return { title, lead, content, reloadSeconds };
  };

  const ended = () => {
    const [title, text] = ending(checkout, payment === 'refunded', season);
    return page(title, text, home);
  };
  if (payment === 'refunded' || (hasEnded(checkout) && season.callOffIn(lines))) return ended();
  if (payment === 'failed') return page(...NOT_PAID, home);
  if (payment === 'pending') {
    const text =
      'Your bank has not paid yet. If the seats are gone by then, you get your money back.';
    return page('Waiting for your payment', text, home, 30);
  }
  if (state === 'waiting') {
    const first = 'You are first, as soon as all these tickets are free.';
    const rank = ahead ? `Buyers before you: at most ${ahead}.` : first;
    const queue = season.queueOf(lines);
    const opening =
      queue?.state === 'upcoming' &&
      `The sale opens on ${season.time(msOf(queue.opens_at))}. A draw then decides who is first.`;
    const text = opening || (ahead === undefined ? 'You have no number yet.' : rank);
    // The page reloads less often for buyers who are far back in the queue.
    const seconds = Math.min(2 + Math.floor((ahead ?? 0) / 50), 30);
    return page(
      'You are in the queue',
      `${text} This page updates itself.`,
      html`<p>${queueRules(turnSeconds)}</p>${abandon('Leave the queue')}`,
      seconds,
    );
  }
  if (state === 'reserved') {
    const until = season.clock(Date.now() + 1000 * expires_in);
    const text = `The seats are yours for about ${Math.ceil(expires_in / 60)} min, until ${until}.`;
    const actions = html`<form class="card" method="post" action="baskets/${id}/pay">
        ${addressField('Your mail address', buyer?.address)}
        <small>We use it only for your tickets, and to tell you of changes.</small><br />
        <button>${toCents(total) > 0n ? 'Pay' : 'Get the tickets'}</button>
      </form>
      ${abandon('Give up')}`;
    const title = season.hasQueue(lines) ? 'It is your turn' : 'Your seats are reserved';
    // An earlier reload would empty the field while the buyer types.
    return page(title, text, actions, expires_in + 1);
  }
  return ended();
}

export function notice(title: string, text: string): Page {
  return { title, content: html`<p class="card">${text}</p>${home}` };
}

/**
 * The page for an outage. It reloads itself, so that a buyer in a queue misses no turn. After a
 * form it does not, because only the buyer can send the form again.
 */
export function outage(why: string, isForm: boolean): Page {
  if (isForm) return notice('Sorry', `${why} Reload this page in a minute; nothing happens twice.`);
  const page = notice('Please wait', `${why} Keep this page open: it tries again.`);
  return { ...page, reloadSeconds: 5 };
}

export const askToErase: Page = {
  title: 'Erase your mail address?',
  content: html`<form class="card" method="post">
      <p>Your tickets stay valid. But we can no longer mail them to you, or tell you if an evening
        is postponed or called off.</p>
      <button>Erase it</button>
    </form>
    <p><a href=".">Keep it</a></p>`,
};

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
    `${FAULT} We could not keep your seats, so your tickets are not valid. You get back what you paid for them, unless you already have.`,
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

export function explain(refusal: Refusal, season: Season): string {
  switch (refusal.reason) {
    case 'limit_exceeded':
      return refusal.lines
        .map((line) => `Your limit for ${season.label(line.name)} leaves you ${line.available}.`)
        .join(' ');
    case 'out_of_stock': {
      const names = new Set(refusal.lines.map(({ name }) => season.label(name)));
      return `Too few seats are left for ${[...names].join(' and ')}.`;
    }
    case 'already_waiting':
      return 'You are already in the queue. The shop lists your basket.';
    case 'not_open':
      return `These tickets are on sale from ${season.time(msOf(refusal.opens_at))}.`;
    case 'closed':
      return CLOSED;
    case 'already_admitted':
      return USED;
    default:
      return `That is not possible: ${refusal.message}.`;
  }
}
