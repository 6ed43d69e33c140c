// The unpaid baskets that hold seats of an evening, or units of a pool or a product. A seller can release an abandoned one.

import {readAll} from '../common/api.js';
import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {countdown, counted} from '../common/format.js';
import {eveningLabel, nounOf, productLabel} from './labels.js';
import {live} from './live.js';
import {money} from './money.js';
import {empty, loaded, paged, table, Title} from './parts.js';
import {asking} from './question.js';
import {linkTo} from './view.js';
import {isWriting, write} from './writes.js';

const PAGE = 20;

/** @typedef {import('../common/api.js').Checkout & {tickets: number}} Held `tickets` counts only those that were asked for */

/** @type {(pool: string | undefined, product: string) => Promise<Held[]>} the largest first */
async function readHeld(pool, product) {
  const names = new Set(pool ? (await readAll('/products', {pool, view: 'full'})).map(({name}) => name) : [product]);
  /** @type {import('../common/api.js').Checkout[]} */
  const checkouts = await readAll('/checkouts', {state: 'reserved'});
  return checkouts
    .map((checkout) => ({...checkout, tickets: checkout.lines.reduce((sum, line) => sum + (names.has(line.name) ? line.quantity : 0), 0)}))
    .filter(({tickets}) => tickets > 0)
    .sort((a, b) => b.tickets - a.tickets);
}

/** @param {import('./office.js').ViewProps} props */
export function Reservations({query: {pool, product = ''}, user}) {
  const {ask, question} = asking('release');
  /** @param {Held} held */
  const release = ({id, lines, total}) => {
    const what = `the reservation of ${counted(lines.reduce((sum, line) => sum + line.quantity, 0), nounOf(lines.map(({name}) => name)))} for ${money(total)}`;
    ask({
      title: `Release ${what}?`, yes: 'Release it',
      effects: [
        'The whole basket goes back on sale, or to those who wait in a queue.',
        'Its buyer may be paying right now. They then get nothing, and your shop must pay them back.', 'This cannot be undone.',
      ],
      onYes: () => write({path: `/checkouts/${id}/release`, body: {}, doneIf: 'expired', what: `the release of ${what}`, done: 'The reservation has ended.'}, user),
    });
  };
  /** @param {Held[]} all */
  const present = (all) => {
    const [rows, pager] = paged('reservations', all, PAGE);
    return all.length === 0 ? empty('Nothing is reserved.') : [table('Reservations', [
      {title: 'Basket', cell: ({id, tickets}) => h('a', {href: linkTo('orders', {find: id})}, counted(tickets, nounOf(pool ? [] : [product])))},
      {title: 'Total', number: true, cell: ({total}) => money(total)},
      {title: 'Ends in', number: true, cell: ({expires_in: seconds}) => countdown(seconds)},
      {title: 'Actions', cell: (held) => h(Button, {class: 'quiet', disabled: isWriting(), onPress: () => release(held)}, 'Release')},
    ], rows, ({id}) => id), pager];
  };
  return [
    h(Title, {title: 'Reservations', note: pool ? eveningLabel(pool) : productLabel(product)}),
    h('section', {class: 'card', 'aria-label': 'Reservations'}, loaded(live(`reservations ${pool} ${product}`, () => readHeld(pool, product)), present)),
    question,
  ];
}
