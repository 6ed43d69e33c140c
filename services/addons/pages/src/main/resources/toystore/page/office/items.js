// Reads products together with their pools, so that the figures on one screen are from the same time.

import {Failure, ignoring, read, readPage} from '../common/api.js';

const PAGE = 20;
const LONG_PAGE = 200;

/**
 * @typedef {import('../common/api.js').Pool} Pool
 * @typedef {import('./settings.js').Item} Item
 * @typedef {{rows: Item[], next: string | undefined}} List
 * @typedef {{products: List, pools: List, used: Map<string, Pool>}} Lists `used` also has the listed pools
 */

/**
 * A product always gets `uses`, because the page tells a product from a pool by that field.
 *
 * @param {Item} product
 * @return {Item}
 */
export const withUses = (product) => ({uses: [], ...product});

/**
 * @param {import('./item.js').Kind} kind
 * @param {string} name
 * @return {Promise<Item>}
 */
export async function readItem(kind, name) {
  // The browser would turn these into the address of something else.
  if (['', '.', '..'].includes(name)) {
    throw new Failure(404);
  }
  const path = `/${kind}s/${encodeURIComponent(name)}`;
  return kind === 'pool' ? read(path) : withUses(await read(path, {view: 'full'}));
}

/**
 * @param {Item[]} products
 * @param {Item[]} known pools that are read already
 * @return {Promise<Map<string, Pool>>} these, and all that the products use
 */
export async function readPools(products, known = []) {
  const pools = new Map(known.map((pool) => [pool.name, pool]));
  for (const name of new Set(products.flatMap(({uses = []}) => uses.map((use) => use.name)))) {
    const pool = pools.get(name) ?? await readItem('pool', name).catch(ignoring(400, 404, 410));
    if (pool) {
      pools.set(name, pool);
    }
  }
  return /** @type {Map<string, Pool>} */ (pools);
}

/**
 * @param {string} path
 * @param {import('../common/api.js').Query} query
 * @return {Promise<List>}
 */
export async function readList(path, query) {
  // One more row shows whether a page follows.
  const all = await read(path, {...query, limit: PAGE + 1});
  return {rows: all.slice(0, PAGE), next: all.length > PAGE ? all[PAGE - 1].name : undefined};
}

/**
 * @param {import('../common/api.js').Query} query
 * @return {Promise<import('../common/api.js').Product[]>} at least `limit` products that are not called off, unless the list ends before
 */
export async function readOffered(query, readNext = readPage) {
  const rows = [];
  let page;
  do {
    page = await readNext('/products', page ? {...query, after: page.next, limit: LONG_PAGE} : query);
    rows.push(...page.data.filter((/** @type {Item} */ {availability}) => availability !== 'called_off'));
  } while (page.next !== undefined && rows.length < Number(query.limit));
  return rows;
}

/**
 * @param {{search?: string, pool?: string, dated?: string}} filter with `pool`, only that pool and its products; with `dated`, no pools
 * @param {{products?: string, pools?: string}} after where the page of each list begins
 * @return {Promise<Lists>}
 */
export async function readLists(filter, after) {
  const products = await readList('/products', {...filter, after: after.products, view: 'full'});
  const pools = filter.pool === undefined && !filter.dated ? await readList('/pools', {...filter, after: after.pools})
    : {rows: filter.pool === undefined ? [] : [await readItem('pool', filter.pool)], next: undefined};
  return {products, pools, used: await readPools(products.rows, pools.rows)};
}
