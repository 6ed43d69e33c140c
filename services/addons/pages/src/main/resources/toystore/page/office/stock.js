// Tables of products and pools with their live figures. The store searches and pages them.

import {availability, sizeOf, STATUS_NAMES} from '../common/availability.js';
import {h} from '../common/elements.js';
import {quantity, saleTime} from '../common/format.js';
import {queryOf} from '../common/api.js';
import {storeNow} from '../common/requests.js';
import {eveningsAmong, periodOf} from '../common/season.js';
import {dayName} from './dates.js';
import {readLists} from './items.js';
import {live} from './live.js';
import {money} from './money.js';
import {badge, empty, nameLink, storePager, table} from './parts.js';
import {liveNet} from './takings.js';
import {kept} from './view.js';

/** @type {Record<string, string>} */
const COLOURS = {closed: 'off', upcoming: 'soon', on_sale: 'good'};

/**
 * @typedef {import('../common/availability.js').Availability} Availability
 * @typedef {import('./settings.js').Item} Item
 * @typedef {Item & {now: Availability}} Row
 * @typedef {import('./items.js').Lists} Lists
 * @typedef {import('./live.js').Live<Lists> & {pager: (list: 'products' | 'pools') => unknown}} LiveLists
 */

/** @type {(item: Item, sale?: Availability) => unknown} the store also sells tickets of a past evening, if its sale has no close */
export function stateOf(item, {status, opensMs, uses} = availability(item)) {
  const last = eveningsAmong(uses.map(({pool}) => pool)).at(-1);
  return status === 'on_sale' && last && periodOf(last, storeNow()) === 'past' ? badge('off', 'Past')
    : badge(COLOURS[status] ?? 'late', status === 'upcoming' && opensMs > -Infinity ? `Opens ${saleTime(opensMs)}` : STATUS_NAMES[status]);
}

/** @param {Item} item */
export function gauge({sold, reserved, quantity: left}) {
  /** @param {number} units */
  const share = (units) => ({width: `${100 * units / (sold + reserved + left || 1)}%`});
  return h('div', {class: 'gauge', 'aria-hidden': 'true'}, h('div', {class: 'sold', style: share(sold)}), h('div', {class: 'reserved', style: share(reserved)}));
}

/** @param {Availability} now */
export const waitingIn = ({queue}) => (queue ? quantity(queue.waiting) : '–');

/** @type {import('./parts.js').Column<Row>[]} */
const FIGURES = [
  {title: 'Status', cell: (row) => [stateOf(row, row.now), gauge(row)]},
  {title: 'Sold', number: true, cell: ({sold}) => quantity(sold)},
  {title: 'Reserved', number: true, cell: ({reserved}) => quantity(reserved)},
  {title: 'Free', number: true, cell: (row) => quantity(row.quantity)},
  {title: 'Waiting', number: true, cell: ({now}) => waitingIn(now)},
];

/**
 * @param {{search?: string, pool?: string, dated?: string}} filter
 * @return {LiveLists}
 */
export function liveLists(filter) {
  const key = `lists${queryOf(filter)}`;
  const paging = kept(key, () => /** @type {{products: string[], pools: string[], shown?: import('./live.js').Live<Lists>}} */ ({products: [], pools: []}));
  const after = {products: paging.products.at(-1), pools: paging.pools.at(-1)};
  const lists = live(`${key} ${queryOf(after)}`, () => readLists(filter, after));
  // Both lists stay while one of them turns its page.
  paging.shown = lists.data || lists.failure ? lists : paging.shown;
  return {...paging.shown, pager: (list) => storePager(list, paging[list], lists.data?.[list].next)};
}

/**
 * @param {'products' | 'pools'} list
 * @param {LiveLists} lists
 * @param {string} none
 * @param {(rows: Row[]) => unknown} present
 */
function listing(list, {data, pager}, none, present) {
  const rows = data?.[list].rows.map((item) => ({...item, now: availability(item, data.used)})) ?? [];
  return [h('div', {class: list}, rows.length ? present(rows) : empty(none)), pager(list)];
}

/**
 * @param {LiveLists} lists
 * @param {string} none what to say if there are no pools
 */
export const poolTable = (lists, none) => listing('pools', lists, none, (pools) => table('Pools', [
  {title: 'Pool', cell: ({name}) => nameLink('pool', name)},
  ...FIGURES,
  {title: 'Limit', number: true, cell: ({limit}) => (limit ? quantity(limit) : '–')},
  {title: 'All units', number: true, cell: (pool) => quantity(sizeOf(pool))},
], pools, ({name}) => name));

/**
 * @param {LiveLists} lists
 * @param {string} none what to say if there are no products
 * @param {(product: Item) => string} label
 */
export const productTable = (lists, none, label = ({name}) => name) => listing('products', lists, none, (products) => {
  const net = liveNet(products.map(({name}) => name));
  return table('Products', [
    {title: 'Product', cell: (row) => nameLink('product', row.name, label(row))},
    ...FIGURES,
    {title: 'Price', number: true, cell: ({price}) => money(String(price))},
    {title: net.from ? `Net since ${dayName(net.from)}` : 'Net revenue', number: true, cell: ({name}) => net.of(name)},
  ], products, ({name}) => name);
});
