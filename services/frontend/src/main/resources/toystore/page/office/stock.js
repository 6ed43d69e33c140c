// Tables of products and pools with their live figures. The store searches and pages them.

import {h} from '../elements.js';
import {quantity} from '../format.js';
import {ignoring, queryOf, read} from './api.js';
import {dayName, moment} from './dates.js';
import {live} from './live.js';
import {money} from './money.js';
import {badge, empty, loaded, nameLink, storePager, table} from './parts.js';
import {liveNet} from './takings.js';
import {kept} from './view.js';

const PAGE = 20;

/**
 * @typedef {import('./api.js').Stock} Stock
 * @typedef {import('./api.js').Pool} Pool
 * @typedef {import('./api.js').Product & {pools: Pool[]}} Product with the pools that it uses
 */

/** @param {Stock} stock */
export function stateOf({state, quantity: free, reserved, opens_at: opensAt}) {
  if (state === 'closed') {
    return badge('off', 'Closed');
  }
  if (state === 'upcoming') {
    return badge('soon', opensAt ? `Opens ${moment(opensAt)}` : 'Not open yet');
  }
  return free > 0 ? badge('good', 'On sale') : badge('late', reserved > 0 ? 'All reserved' : 'Sold out');
}

/** @param {Stock} stock */
export function gauge({sold, reserved, quantity: free}) {
  /** @param {number} units */
  const share = (units) => ({width: `${100 * units / (sold + reserved + free || 1)}%`});
  return h('div', {class: 'gauge', 'aria-hidden': 'true'}, h('div', {class: 'sold', style: share(sold)}), h('div', {class: 'reserved', style: share(reserved)}));
}

/**
 * @param {import('./api.js').Product[]} products
 * @return {Promise<Product[]>}
 */
export async function withPools(products) {
  const pools = new Map();
  for (const name of new Set(products.flatMap(({uses = []}) => uses.map((use) => use.name)))) {
    pools.set(name, await read(`/pools/${encodeURIComponent(name)}`).catch(ignoring(404, 410)));
  }
  return products.map((product) => ({...product, pools: (product.uses ?? []).flatMap(({name}) => pools.get(name) ?? [])}));
}

/**
 * @param {Product} product
 * @return {Pool | undefined} the pool in whose queue its buyers wait
 */
export const queueOf = ({pools}) => pools.find(({queue}) => queue);

/** @param {Pool | undefined} pool */
export const waitingIn = (pool) => (pool?.queue ? quantity(pool.waiting) : '–');

/** @type {import('./parts.js').Column<Stock>[]} */
const FIGURES = [
  {title: 'Status', cell: (stock) => [stateOf(stock), gauge(stock)]},
  {title: 'Sold', number: true, cell: (stock) => quantity(stock.sold)},
  {title: 'Reserved', number: true, cell: (stock) => quantity(stock.reserved)},
  {title: 'Free', number: true, cell: (stock) => quantity(stock.quantity)},
];

/**
 * @param {'products' | 'pools'} list
 * @param {import('./api.js').Query} filter
 * @param {(rows: any[]) => unknown} present
 * @param {string} none
 */
function listing(list, filter, present, none) {
  const cursors = kept(list + queryOf(filter), () => /** @type {string[]} */ ([]));
  // One more row shows whether a page follows.
  const query = {...filter, after: cursors.at(-1), limit: PAGE + 1, view: list === 'products' ? 'full' : undefined};
  const page = live(list + queryOf(query), async () => {
    const all = await read(`/${list}`, query);
    const rows = all.slice(0, PAGE);
    return {rows: list === 'products' ? await withPools(rows) : rows, next: all.length > PAGE ? rows.at(-1).name : undefined};
  });
  return [h('div', {class: list}, loaded(page, ({rows}) => (rows.length ? present(rows) : empty(none)))), storePager(list, cursors, page.data?.next)];
}

/**
 * @param {string} search
 * @param {string} none what to say if there are no pools
 */
export const poolTable = (search, none) => listing('pools', {search}, (/** @type {Pool[]} */ pools) => table('Pools', [
  {title: 'Pool', cell: ({name}) => nameLink('pool', name)},
  ...FIGURES,
  {title: 'Waiting', number: true, cell: waitingIn},
  {title: 'Limit', number: true, cell: ({limit}) => (limit ? quantity(limit) : '–')},
  {title: 'All places', number: true, cell: (pool) => quantity(pool.sold + pool.reserved + pool.quantity)},
], pools, ({name}) => name), none);

/**
 * @param {{search?: string, pool?: string}} filter
 * @param {string} none what to say if there are no products
 */
export const productTable = (filter, none) => listing('products', filter, (/** @type {Product[]} */ products) => {
  const net = liveNet(products.map(({name}) => name));
  return table('Products', [
    {title: 'Product', cell: ({name}) => nameLink('product', name)},
    ...FIGURES,
    {title: 'Waiting', number: true, cell: (/** @type {Product} */ product) => waitingIn(queueOf(product))},
    {title: 'Price', number: true, cell: (/** @type {Product} */ {price}) => money(price)},
    {title: net.from ? `Net since ${dayName(net.from)}` : 'Net revenue', number: true, cell: ({name}) => net.of(name)},
  ], products, ({name}) => name);
}, none);
