// Finds checkouts, orders and tickets with one field. Without a search, it shows the newest orders.

import {h} from '../common/elements.js';
import {countdown, counted, quantity} from '../common/format.js';
import {catchInsertedText, Scanner} from '../common/scanner.js';
import {orderNumberIn} from '../common/search.js';
import {paymentOf} from './account.js';
import {Failure, ignoring, read, readOrders, readPage, unitsLeft} from '../common/api.js';
import {buyerOf, readable} from './counter.js';
import {timeText} from './dates.js';
import {capital, nounOf, productLines} from './labels.js';
import {live} from './live.js';
import {money, worth} from './money.js';
import {actionLink, badge, empty, facts, Field, loaded, orderLink, storePager, Submit, table, Title, userText} from './parts.js';
import {admissionsOf, ticketState} from './tickets.js';
import {codeIn} from './units.js';
import {kept, linkTo, showAndFocus} from './view.js';

const NEWEST = 20;
const PAGE = 10;
/** A list shows only the first lines of a long checkout. */
const LISTED_LINES = 10;
const ORDERS_PER_REQUEST = 100;
/** The greatest length of a customer's id or of a reference. */
const LONGEST_TEXT = 128;
const CHECKOUT_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/**
 * @typedef {import('../common/api.js').Order} Order
 * @typedef {import('../common/api.js').Checkout} Checkout
 * @typedef {{checkouts: Checkout[], refunded: Map<number | undefined, number>, lines: number, next?: string}} Found
 */

/** @param {Order[]} orders */
const orderTable = (orders) => table('Orders', [
  {title: 'Order', cell: (order) => orderLink(order.number)},
  {title: 'For', cell: (order) => productLines(order.name)},
  {title: 'Customer', cell: (order) => userText(readable(buyerOf(order).customer)) ?? '–'},
  {title: 'Time', cell: (order) => timeText(order.placed_at)},
  {title: 'Left', number: true, cell: (order) => `${quantity(unitsLeft(order))} of ${quantity(order.quantity)}`},
  {title: 'Before refunds', number: true, cell: (order) => (paymentOf(order) === 'free' ? 'Free' : worth(order.quantity, order.unit_price))},
], orders, (order) => order.number);

/** @param {Checkout} checkout */
function stateOf({state, expires_in: seconds, ahead}) {
  switch (state) {
    case 'confirmed': return badge('good', 'Bought');
    case 'reserved': return badge('soon', `Reserved for ${countdown(seconds)}`);
    case 'waiting': return badge('late', ahead === undefined ? 'Waiting for the draw' : `Waiting, at most ${quantity(ahead)} ahead`);
    default: return badge('off', state === 'released' ? 'Given up' : 'Expired');
  }
}

/** @param {Found} found */
const cards = ({checkouts, refunded, lines}) => checkouts.map((checkout) => h('article', {class: 'checkout', key: checkout.id},
  facts([
    ['Status', stateOf(checkout)], ['Customer', userText(readable(buyerOf(checkout).customer))], ['Reference', userText(readable(buyerOf(checkout).reference))],
    ['Total before refunds', money(checkout.total)],
  ]),
  table('Lines', [
    {title: 'For', cell: (line) => productLines(line.name)},
    {title: 'Order', cell: (line) => (line.order_number === undefined ? '–' : orderLink(line.order_number))},
    {title: 'Price', number: true, cell: (line) => money(line.unit_price)},
    {title: checkout.state === 'confirmed' ? 'Left' : 'Number', number: true, cell: (line) =>
      (line.order_number === undefined ? '' : `${quantity(line.quantity - (refunded.get(line.order_number) ?? 0))} of `) + quantity(line.quantity)},
  ], checkout.lines.slice(0, lines)),
  checkout.lines.length > lines && h('a', {href: linkTo('orders', {find: checkout.id})}, `Show all ${counted(checkout.lines.length, 'line')}`)));

/**
 * @param {Checkout[]} checkouts
 * @param {number} lines how many of each are shown
 * @return {Promise<Found>}
 */
async function withRefunds(checkouts, lines) {
  const orders = checkouts.flatMap((checkout) => checkout.lines.slice(0, lines).flatMap((line) => line.order_number ?? []));
  const refunded = new Map();
  while (orders.length > 0) {
    for (const units of await read('/cancelled-units', {orders: orders.splice(0, ORDERS_PER_REQUEST).join()})) {
      refunded.set(units.order_number, units.quantity);
    }
  }
  return {checkouts, refunded, lines};
}

/**
 * @typedef {{title: string, result: import('./live.js').Live<any>, count: number, content: () => unknown}} Search
 * @param {'customer' | 'reference'} field
 * @param {string} text
 * @return {Search}
 */
function byField(field, text) {
  const cursors = kept(`${field} ${text}`, () => /** @type {string[]} */ ([]));
  const after = cursors.at(-1);
  const result = live(`${field} ${after} ${text}`, async () => {
    const {data, next} = await readPage('/checkouts', {[field]: text, after, limit: PAGE});
    return {...await withRefunds(data, LISTED_LINES), next};
  });
  return {
    title: `Purchases with this ${field}`, result, count: cursors.length + (result.data?.checkouts.length ?? 0),
    content: () => [loaded(result, cards), storePager(`purchases with this ${field}`, cursors, result.data?.next)],
  };
}

/**
 * @param {string} id
 * @return {Search}
 */
function byId(id) {
  const result = live(`checkout ${id}`, async () => withRefunds([await read(`/checkouts/${id}`).catch(ignoring(404)) ?? []].flat(), Infinity));
  return {title: 'Purchase', result, count: result.data?.checkouts.length ?? 0, content: () => loaded(result, cards)};
}

/**
 * @param {string} number
 * @return {Search}
 */
function byNumber(number) {
  const result = live(`order ${number}`, async () => await readOrders(`/orders/${number}`).catch(ignoring(404)) ?? []);
  return {title: 'Order with this number', result, count: result.data?.length ?? 0, content: () => loaded(result, orderTable, {410: 'This order is archived.'})};
}

/**
 * @param {string} code
 * @return {Search}
 */
function byCode(code) {
  const result = live(`ticket ${code}`, () => read(`/tickets/${code}`).then((ticket) => [ticket], (error) => {
    if (error instanceof Failure && (error.details.ticket || error.status === 404)) {
      return error.details.ticket ? [{...error.details.ticket, replaced: true}] : [];
    }
    throw error;
  }));
  const noun = nounOf(result.data?.[0]?.name ? [result.data[0].name] : []);
  /** @param {(import('../common/api.js').Ticket & {replaced?: boolean})[]} tickets */
  const present = (tickets) => table(`${capital(noun)}s`, [
    {title: 'Order', cell: ({order_number: number, unit, replaced}) => actionLink(linkTo('order', {number, [replaced ? 'replaced' : 'unit']: unit}), `Order ${number}`)},
    {title: capital(noun), cell: (ticket) => ticket.unit},
    {title: 'For', cell: (ticket) => productLines(ticket.name)},
    {title: 'Status', cell: (ticket) => (ticket.replaced ? badge('late', 'This code was replaced') : ticketState(ticket))},
    {title: 'Admissions', cell: admissionsOf},
  ], tickets);
  return {title: `${capital(noun)} with this code`, result, count: result.data?.length ?? 0, content: () => loaded(result, present, {410: 'The order of this ticket is archived.'})};
}

/**
 * @param {string} typed
 * @param {string[]} others what a scan can also mean
 */
function results(typed, others) {
  const text = typed.trim();
  const number = orderNumberIn(text);
  const searches = [
    ...[text, ...others].flatMap((reading) => codeIn(reading) ?? []).map(byCode),
    ...number ? [byNumber(number)] : [],
    ...CHECKOUT_ID.test(text) ? [byId(text.toLowerCase())] : [],
    // Blanks at the ends usually come from copying, but they can be a part of the text.
    ...[...new Set([text, typed])].filter((exact) => [...exact].length <= LONGEST_TEXT).flatMap((exact) => [byField('customer', exact), byField('reference', exact)]),
  ];
  const shown = searches.filter(({count, result}) => count > 0 || result.failure);
  const found = shown.filter(({count}) => count > 0).map(({title}) => title).join(', ');
  const done = searches.every(({result}) => result.data !== undefined || result.failure);
  return [
    shown.map(({title, content}) => h('section', {class: 'card', 'aria-label': title}, h('h2', {}, title), content())),
    h('p', {role: 'status', class: shown.length ? 'hidden' : 'empty', 'data-loading': done ? undefined : true},
      !done ? 'Searching…' : shown.length ? found && `Found: ${found}.`
        : `Nothing was found for “${text}”. A customer or reference must be typed in full, with the same capitals. A purchase without a checkout is found only by its order number.`),
  ];
}

/** In every view, a scan shows its ticket, so that nobody goes on with the previous guest's order. */
export function findScans() {
  new Scanner((readings) => {
    location.assign(linkTo('orders', {find: readings.at(-1)?.slice(0, LONGEST_TEXT), or: readings.slice(0, -1).join()}));
    showAndFocus('h1');
  });
  // At a desk, scanners send keys, and the keyboard needs the focus for scrolling.
  if (matchMedia('(pointer: coarse)').matches) {
    catchInsertedText();
  }
}

/** @param {import('./office.js').ViewProps} props */
export const Find = ({query: {find = '', or = ''}}) => [
  h(Title, {title: 'Orders'}),
  h('form', {class: 'inline', role: 'search'},
    h(Field, {label: 'Ticket code, order number, customer or reference', name: 'find', type: 'search', maxLength: 256, autocapitalize: 'off', 'data-scan': true, defaultValue: find}),
    h(Submit, {onValues: (/** @type {import('./parts.js').Values} */ values) => location.assign(linkTo('orders', {...values, or: values.find === find ? or : undefined}))}, 'Find')),
  find.trim() ? results(find, or.split(',')) : h('section', {class: 'card', 'aria-labelledby': 'newest'},
    h('h2', {id: 'newest'}, 'Newest orders'),
    loaded(live('newest', () => readOrders('/orders', {newest: NEWEST})), (orders) => (orders.length ? orderTable(orders.toReversed()) : empty('There are no orders to show.')))),
];
