// One product or pool, with its figures and its rules.

import {h} from '../elements.js';
import {counted, quantity} from '../format.js';
import {Failure, read} from './api.js';
import {dayName, moment, ZONE} from './dates.js';
import {live} from './live.js';
import {money} from './money.js';
import {actionLink, facts, loaded, nameLink, tiles, Title, userText} from './parts.js';
import {gauge, productTable, queueOf, stateOf, waitingIn, withPools} from './stock.js';
import {liveNet} from './takings.js';
import {linkTo} from './view.js';

/**
 * @typedef {'product' | 'pool'} Kind
 * @typedef {import('./stock.js').Product} Product
 * @typedef {import('./api.js').Pool} Pool
 */

/**
 * @param {Kind} kind
 * @param {string} name
 * @return {import('./live.js').Live<any>}
 */
export const liveItem = (kind, name) => live(`${kind} ${name}`, async () => {
  // The browser would turn these into the address of something else.
  if (['', '.', '..'].includes(name)) {
    throw new Failure(404);
  }
  const path = `/${kind}s/${encodeURIComponent(name)}`;
  return kind === 'pool' ? read(path) : (await withPools([await read(path, {view: 'full'})]))[0];
});

/** @param {Kind} kind */
export const whyMissing = (kind) => ({404: `There is no ${kind} with this name.`, 410: `This ${kind} is no longer sold. Its orders stay valid.`});

/**
 * @param {import('./api.js').Stock} stock
 * @param {[string, unknown, unknown?][]} figures those that only its kind has
 * @param {[string, unknown][]} rules likewise
 */
function details(stock, figures, rules) {
  const {sold, reserved, quantity: free, opens_at: opensAt, closes_at: closesAt} = stock;
  return [
    tiles([['Sold', quantity(sold)], ['Reserved', quantity(reserved), 'not paid yet'], ['Free', quantity(free)], ...figures]),
    h('section', {class: 'card', 'aria-label': 'Rules'}, gauge(stock), facts([
      ['Status', stateOf(stock)],
      ...rules,
      ['Opens', opensAt && `${moment(opensAt)} (${ZONE})`],
      ['Closes', closesAt && `${moment(closesAt)} (${ZONE})`],
    ])),
  ];
}

/** @param {Product} product */
function productDetails(product) {
  const {name, limit, pools, uses = []} = product;
  const queue = queueOf(product);
  const limits = [
    ...limit ? [counted(limit, 'unit')] : [],
    ...pools.filter((pool) => pool.limit).map((pool) => [`${counted(pool.limit, 'place')} of `, nameLink('pool', pool.name)]),
  ];
  const net = liveNet([name]);
  return details(product, [
    ['Waiting', waitingIn(queue), queue ? ['in the queue of ', userText(queue.name)] : 'no queue'],
    ['Net revenue', net.of(name), net.from && `since ${dayName(net.from)}`],
  ], [
    ['Price', money(product.price)],
    ['Each unit takes', uses.length > 0 && uses.map((use, i) => [i > 0 && ', ', `${quantity(use.quantity)} of `, nameLink('pool', use.name)])],
    ['Own stock', uses.length > 0 && `${quantity(product.own_quantity)} free, as far as its pools allow`],
    ['When sold out', product.restock === 'auto' ? 'Refills itself' : 'Stays sold out'],
    ['Limit', limits.length ? [limits.map((one, i) => [i > 0 && ' and ', one]), ' for each customer'] : 'None'],
  ]);
}

/** @param {Pool} pool */
const poolDetails = (pool) => [
  details(pool, [['Waiting', waitingIn(pool), pool.queue ? 'in the queue' : 'no queue']],
    [['Pace', pool.pace > 0 && `At most ${counted(pool.pace, 'turn')} in a minute`],
      ['Limit', pool.limit ? `${counted(pool.limit, 'place')} for each customer` : 'None']]),
  h('section', {class: 'card', 'aria-labelledby': 'users'},
    h('h2', {id: 'users'}, 'Products in this pool'), productTable({pool: pool.name}, 'No product uses this pool yet.')),
];

/** @param {import('./office.js').ViewProps & {kind: Kind}} props */
export function Item({kind, query: {name = ''}, mayChange}) {
  const item = liveItem(kind, name);
  return [
    h(Title, {title: userText(name), note: kind === 'pool' ? 'A pool: places that products share' : 'A product'},
      actionLink(linkTo('door', {[kind]: name}), 'Door list'),
      mayChange && item.data && actionLink(linkTo(`change-${kind}`, {name}), 'Change')),
    loaded(item, (data) => (kind === 'pool' ? poolDetails(data) : productDetails(data)), whyMissing(kind)),
  ];
}
