// One product or pool, with its figures and its rules.

import {availability} from '../common/availability.js';
import {h} from '../common/elements.js';
import {counted, quantity, saleTime} from '../common/format.js';
import {ZONE} from '../common/zone.js';
import {dayName} from './dates.js';
import {doorLinks} from './doors.js';
import {obstacles} from './effects.js';
import {readItem, readPools} from './items.js';
import {live} from './live.js';
import {money} from './money.js';
import {actionLink, facts, loaded, nameLink, tiles, Title, userText} from './parts.js';
import {gauge, liveLists, productTable, stateOf, waitingIn} from './stock.js';
import {liveNet} from './takings.js';
import {linkTo} from './view.js';

/**
 * @typedef {'product' | 'pool'} Kind
 * @typedef {import('./settings.js').Item} Item
 * @typedef {Map<string, import('../common/api.js').Pool>} Pools
 */

/** @param {Kind} kind */
export const whyMissing = (kind) => ({404: `There is no ${kind} with this name.`, 410: `This ${kind} is no longer sold. Its orders stay valid.`});

/**
 * @param {Item} item
 * @param {Pools} pools
 * @param {[string, unknown, unknown?][]} figures those that only its kind has
 * @param {[string, unknown][]} rules likewise
 */
function details(item, pools, figures, rules) {
  const now = availability(item, pools);
  const {queue} = now;
  /** @type {(ms: number, name: string) => unknown} */
  const time = (ms, name) => Number.isFinite(ms) && [`${saleTime(ms)} (${ZONE})`, name !== item.name && [', with ', nameLink('pool', name)]];
  return [
    obstacles(item, pools).map((text) => h('p', {class: 'caution'}, text)),
    tiles([
      ['Sold', quantity(item.sold)], ['Reserved', quantity(item.reserved), 'not paid yet'], ['Free', quantity(now.left)],
      ['Waiting', waitingIn(now), !queue ? 'no queue' : ['in the queue', item.uses && [' of ', userText(queue.name)]]], ...figures,
    ]),
    h('section', {class: 'card', 'aria-label': 'Rules'}, gauge(item, now), facts([
      ['Status', stateOf(now)], ...rules, ['Opens', time(now.opensMs, now.opener)], ['Closes', time(now.closesMs, now.closer)],
    ])),
  ];
}

/** @param {{product: Item, pools: Pools}} data */
function productDetails({product, pools}) {
  const {name, limit, uses = []} = product;
  const limits = [
    ...limit ? [counted(limit, 'unit')] : [],
    ...[...pools.values()].filter((pool) => pool.limit).map((pool) => [`${counted(pool.limit, 'place')} of `, nameLink('pool', pool.name)]),
  ];
  const net = liveNet([name]);
  return details(product, pools, [['Net revenue', net.of(name), net.from && `since ${dayName(net.from)}`]], [
    ['Price', money(String(product.price))],
    ['Each unit takes', uses.length > 0 && uses.map((use, i) => [i > 0 && ', ', `${quantity(use.quantity)} of `, nameLink('pool', use.name)])],
    ['Own stock', uses.length > 0 && `${quantity(product.own_quantity)} free, as far as its pools allow`],
    ['When sold out', product.restock === 'auto' ? 'Refills itself' : 'Stays sold out'],
    ['Limit', limits.length ? [limits.map((one, i) => [i > 0 && ' and ', one]), ' for each customer'] : 'None'],
  ]);
}

/** @param {string} name */
function productView(name) {
  const item = live(`product ${name}`, async () => {
    const product = await readItem('product', name);
    return {product, pools: await readPools([product])};
  });
  return {found: Boolean(item.data), content: loaded(item, productDetails, whyMissing('product'))};
}

/** @param {string} name */
function poolView(name) {
  const lists = liveLists({pool: name});
  const content = loaded(lists, ({pools: {rows: [pool]}, used}) => [
    details(pool, used, [], [
      ['Pace', Boolean(pool.pace) && `At most ${counted(pool.pace, 'turn')} in a minute`],
      ['Limit', pool.limit ? `${counted(pool.limit, 'place')} for each customer` : 'None'],
    ]),
    h('section', {class: 'card', 'aria-labelledby': 'users'},
      h('h2', {id: 'users'}, 'Products in this pool'), productTable(lists, 'No product uses this pool yet.')),
  ], whyMissing('pool'));
  return {found: Boolean(lists.data), content};
}

/** @param {import('./office.js').ViewProps & {kind: Kind}} props */
export function Item({kind, query: {name = ''}, mayChange}) {
  const {found, content} = kind === 'pool' ? poolView(name) : productView(name);
  return [
    h(Title, {title: userText(name), note: kind === 'pool' ? 'A pool: places that products share' : 'A product'},
      actionLink(linkTo('door', {[kind]: name}), 'Door list'),
      found && doorLinks(name),
      mayChange && found && actionLink(linkTo(`change-${kind}`, {name}), 'Change'),
      kind === 'pool' && actionLink(linkTo('call-off', {pool: name}), 'Call off')),
    content,
  ];
}
