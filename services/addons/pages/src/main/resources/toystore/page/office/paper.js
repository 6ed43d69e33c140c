// Tickets to print. Each has its order and its unit, which the door list has too.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {ticketWords} from '../common/season.js';
import {paymentOf} from './account.js';
import {readPage, request} from '../common/api.js';
import {capital, described, nounOf} from './labels.js';
import {live, liveAt, ONCE} from './live.js';
import {money} from './money.js';
import {actionLink, empty, loaded, storePager, Title, userText} from './parts.js';
import {grouped} from './units.js';
import {kept, linkTo} from './view.js';

/** The front end draws at most so many codes for one request. */
const PAGE = 100;
const MISSING = {
  404: 'There is no order with this number.',
  409: 'The store has lost this order, so nothing can be printed. Its number may now belong to somebody else.',
  410: 'This order is archived, so nothing can be printed.',
};

/** @typedef {{paid_by?: string, reference?: string, proof?: string, lines: import('../common/api.js').Line[]}} Sold only an order has a proof */
/** @typedef {{size: number, path: string}} Drawing the side of a white square, and the SVG path of its dark modules */

/** @type {(codes: string) => import('./live.js').Live<Record<string, Drawing>>} */
const liveDrawings = (codes) => live(`qr ${codes}`, async () => (await request('/office/qr', {headers: {'Ticket-Codes': codes}})).data, ONCE);

/** @type {(ticket: import('../common/api.js').Ticket, sold: Sold, drawing: Drawing) => unknown} */
function paperTicket({code, name, order_number: order, unit, paid_by: paidBy}, sold, {size, path}) {
  const [product = {name}, pools] = described(name) ?? [];
  const {show, beginning, kind} = ticketWords(product, pools);
  const price = (paidBy ?? paymentOf(sold)) === 'free' ? 'Free' : money(sold.lines.find((line) => line.order_number === order)?.unit_price ?? '');
  return h('li', {class: 'ticket', key: code},
    h('svg', {viewBox: `0 0 ${size} ${size}`, role: 'img', 'aria-label': 'QR code', 'shape-rendering': 'crispEdges'},
      h('rect', {width: size, height: size, fill: '#fff'}), h('path', {d: path, fill: '#000'})),
    h('div', {}, h('h3', {}, userText(show)), beginning && h('p', {class: 'beginning'}, beginning), h('p', {}, kind && [userText(kind), ' · '], price),
      h('p', {class: 'note'}, `Order ${order}, ${nounOf([name])} ${unit}`), h('p', {class: 'code'}, grouped(code))));
}

/**
 * @param {string} owner the path of a checkout or an order
 * @param {Sold} sold
 * @param {import('../common/api.js').Query} part selects some of its tickets
 */
export function paperTickets(owner, sold, part = {}) {
  const cursors = kept('paper', () => /** @type {string[]} */ ([]));
  const after = cursors.at(-1);
  const page = live(`paper ${after} ${sold.proof} ${location.hash}`, () => readPage(`${owner}/tickets`, {after, limit: PAGE, ...part}, sold.proof));
  /** @type {import('../common/api.js').Ticket[]} */
  const valid = page.data?.data.filter((/** @type {import('../common/api.js').Ticket} */ {state}) => state === 'valid') ?? [];
  const found = valid.map(({name}) => described(name));
  const noun = nounOf(sold.lines.map(({name}) => name));
  const isReady = found.every(Boolean);
  const drawings = valid.length > 0 ? liveDrawings(valid.map(({code}) => code).join(' ')) : undefined;
  const list = () => (drawings ? loaded(drawings, (drawn) => h('ul', {}, valid.map((ticket) => paperTicket(ticket, sold, drawn[ticket.code]))))
    : empty(`There is no valid ${noun} to print here.`));
  const pager = !part.limit && storePager('tickets', cursors, page.data?.next);
  return h('section', {class: 'card paper', 'aria-labelledby': 'paper'},
    h('div', {class: 'panel-head'},
      h('h2', {id: 'paper'}, `${capital(noun)}s`), h(Button, {disabled: !drawings?.data || !isReady, onPress: () => print()}, pager ? 'Print this page' : 'Print')),
    found.some((one) => one && [one[0], ...one[1].values()].some(({unread}) => unread))
      && h('p', {class: 'caution'}, 'A present title or date could not be read, so it may be missing or outdated. Please check it before you print.'),
    loaded(isReady ? page : {}, list, MISSING),
    pager);
}

/**
 * The address has the proof of the order whose page has led here, so an old page prints no other buyer's tickets.
 *
 * @param {import('./office.js').ViewProps} props
 */
export const Reprint = ({query: {number = '', unit = '', proof = ''}}) => [
  h(Title, {title: `Print ${unit ? `number ${unit} of ` : ''}order ${number}`, note: 'A second print has the same code, so only one of them gets in.'},
    actionLink(linkTo('order', {number}), 'Back to the order')),
  /^\d{1,15}$/.test(number) && /^([1-9]\d{0,6})?$/.test(unit) && /^([0-9a-f]{16})?$/.test(proof)
    ? loaded(liveAt(`/orders/${number}`, {view: 'full'}), (order) =>
      paperTickets(`/orders/${number}`, {...order, proof: proof || order.proof, lines: [{...order, order_number: order.number}]}, unit ? {after: `${number}-${Number(unit) - 1}`, limit: 1} : {}), MISSING)
    : empty('There is nothing to print at this address.'),
];
