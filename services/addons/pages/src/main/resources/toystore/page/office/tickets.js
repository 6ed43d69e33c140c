// The tickets of an order, with their admissions. The seller ticks those for a refund or an exchange.

import {announce, Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {dayAndTime} from '../common/format.js';
import {callOffsOf, startOf} from '../common/season.js';
import {cancelledUnits} from './account.js';
import {readPage, unitsLeft} from '../common/api.js';
import {timeText} from './dates.js';
import {drafted} from './draft.js';
import {capital, described, eveningLabel, nounOf, productLabel} from './labels.js';
import {live} from './live.js';
import {money} from './money.js';
import {actionLink, badge, Choice, loaded, storePager, table, userText} from './parts.js';
import {asking} from './question.js';
import {grouped, MAX_NAMED, packed} from './units.js';
import {kept, linkTo, route, show} from './view.js';
import {isWriting, write} from './writes.js';

const PAGE = 50;

/**
 * @typedef {import('./account.js').Account} Account
 * @typedef {import('../common/api.js').Ticket} Ticket
 */

/** @type {(account: Account) => string} of all that was entered for a refund, because another refund may be that one */
export const basisOf = ({order, refunds}) => `${order.placed_at} ${refunds.length}`;

/** @type {(account: Account) => Set<number>} at first, the ticket whose code has led here */
export function tickedOf(account) {
  const unit = Number(route().query.unit);
  const scanned = unit >= 1 && !cancelledUnits(account).has(unit) ? [unit] : [];
  return drafted('ticked', (saved) => new Set(saved ?? scanned), basisOf(account));
}

/** @param {Ticket} ticket stays `valid` in the store if a call-off has left it to its buyer */
export function ticketState({name, state, admissions}) {
  if (state === 'cancelled') {
    return badge('off', 'Cancelled');
  }
  const found = described(name);
  if (!found) {
    return h('span', {'data-loading': true}, '…');
  }
  const {evenings, isWhole} = callOffsOf(...found);
  return isWhole ? badge('late', 'Called off') : [
    admissions.length > 0 ? badge('soon', 'Admitted') : badge('good', 'Valid'),
    evenings.map((evening) => h('p', {class: 'note'}, `${dayAndTime(startOf(evening))} is called off.`)),
  ];
}

/** @param {Ticket} ticket */
export const admissionsOf = ({name, admissions}) => (admissions.length === 0 ? '–'
  : admissions.map(({at, time, by}) => h('p', {}, at === name ? productLabel(at) : eveningLabel(at), h('span', {class: 'note'}, ` · admitted ${timeText(time)}`, by && [' by ', userText(by)]))));

/** @type {(ticked: Set<number>, unit: number) => void} */
function tick(ticked, unit) {
  if (!ticked.delete(unit) && ticked.size < MAX_NAMED) {
    ticked.add(unit);
  }
  show();
}

/** @param {{account: Account, user: import('../common/api.js').Access}} props */
export function Tickets({account, user}) {
  const {order} = account;
  const {number, proof} = order;
  const ticked = tickedOf(account);
  const noun = nounOf([order.name]);
  const title = capital(noun);
  const cursors = kept('tickets', () => /** @type {string[]} */ ([]));
  const after = cursors.at(-1);
  const page = live(`tickets ${number} ${proof} ${after}`, () => readPage(`/orders/${number}/tickets`, {after, limit: PAGE}, proof));
  const {ask, question} = asking('replacement');
  /** @param {Ticket} ticket */
  const replace = ({unit, code}) => ask({
    title: `Replace the code of ${noun} ${unit}?`, yes: 'Replace the code',
    effects: [`The code ${grouped(code)} stops working at once, on paper and in the buyer’s mail.`, `The ${noun} keeps its admissions.`, 'This cannot be undone.'],
    onYes: () => write({
      path: `/orders/${number}/tickets/${unit}/replace`, body: {}, proof, order: {number, placedAt: order.placed_at}, then: linkTo('tickets', {number, unit, proof}),
      what: `the new code for ${noun} ${unit} of order ${number}`, done: `${title} ${unit} of order ${number} has a new code. Print it for its holder.`,
    }, user),
  });
  const exchange = () => (ticked.size === 0 ? announce(`Please tick the ${noun}s that the buyer gives back.`, true)
    : location.assign(linkTo('new-exchange', {number, units: packed([...ticked])})));
  return h('section', {class: 'card tickets', 'aria-labelledby': 'tickets'},
    h('div', {class: 'panel-head'}, h('h2', {id: 'tickets'}, `${title}s`), unitsLeft(order) > 0 && h('div', {class: 'actions'},
      h(Button, {class: 'quiet', onPress: exchange}, `Exchange ticked ${noun}s`), actionLink(linkTo('tickets', {number, proof}), 'Print all'))),
    loaded(page, ({data}) => table(`${title}s`, [
      {title, cell: (/** @type {Ticket} */ {unit, state}) =>
        h(Choice, {label: `${title} ${unit}`, disabled: state !== 'valid', checked: state === 'valid' && ticked.has(unit), onChange: () => tick(ticked, unit)})},
      {title: 'Status', cell: ticketState},
      {title: 'Value', number: true, cell: ({value}) => (value ? money(value) : '–')},
      {title: 'Code', cell: ({code}) => h('span', {class: 'code'}, grouped(code))},
      {title: 'Admissions', cell: admissionsOf},
      {title: 'Actions', cell: (ticket) => ticket.state === 'valid' && h('div', {class: 'actions'},
        h('a', {class: 'action', href: linkTo('tickets', {number, unit: ticket.unit, proof}), 'aria-label': `Print ${noun} ${ticket.unit}`}, 'Print'),
        h(Button, {class: 'quiet', 'aria-label': `New code for ${noun} ${ticket.unit}`, disabled: isWriting(), onPress: () => replace(ticket)}, 'New code'))},
    ], data, ({unit}) => unit)),
    storePager('tickets', cursors, page.data?.next),
    question);
}
