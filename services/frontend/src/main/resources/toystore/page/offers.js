// What the stream does not tell of a product: its totals, its sale times and its pools.

import {dataAt} from './purchase.js';

const PAGE = 1000;
/** A page of this length costs the store little. */
const SHORT_PAGE = 100;
/** For more pools, their list needs fewer requests. */
const MAX_SINGLE_POOLS = 3;

/**
 * @typedef {{name: string, quantity: number, reserved: number, sold: number, state?: string, opens_at?: string, closes_at?: string}} Stocked
 * @typedef {Stocked & {queue: boolean, waiting: number}} Pool
 * @typedef {Stocked & {own_quantity?: number, uses?: {name: string, quantity: number}[]}} FullProduct
 * @typedef {object} Offer
 * @property {string} state upcoming, open or closed, as the store has decided
 * @property {boolean} plain whether it has neither pools nor times
 * @property {number} opensMs when the last of the product and its pools opens; -Infinity if none has a time
 * @property {number} closesMs when the first of them closes; Infinity if none has a time
 * @property {number} left
 * @property {number} total the units that are left, reserved or sold
 * @property {boolean} allReserved whether none is left, but the end of reservations would change that
 * @property {{pool: Pool, each: number}[]} uses
 * @property {Pool} [queue] its pool that has a queue
 */

/** @type {Map<string, Offer>} */
let offers = new Map();

/** @param {string} name */
export const offerOf = (name) => offers.get(name);

/**
 * Replaces what is known of products. Reads only the parts of the list that have wanted ones.
 *
 * @param {string[]} names all products, in the store's order
 * @param {Set<string>} wanted
 * @return {Promise<boolean>} whether the store has answered
 */
export async function readOffers(names, wanted) {
  const products = await readProducts(names, wanted);
  const pools = products && await readPools([...new Set(products.flatMap(({uses = []}) => uses.map(({name}) => name)))]);
  if (products && pools) {
    offers = new Map(products.map((product) => [product.name, offer(product, pools)]));
  }
  return Boolean(pools);
}

/**
 * @param {string[]} names
 * @param {Set<string>} wanted
 */
async function readProducts(names, wanted) {
  /** @type {FullProduct[]} */
  const products = [];
  let places = names.flatMap((name, i) => (wanted.has(name) ? [i] : []));
  while (places.length > 0) {
    const from = places[0] < SHORT_PAGE ? 0 : places[0];
    const near = places.filter((i) => i < from + PAGE);
    const limit = Math.max(near[near.length - 1] - from + 1, from === 0 ? SHORT_PAGE : 1);
    /** @type {FullProduct[] | undefined} */
    const page = await dataAt(`/products?view=full&limit=${limit}${after(names[from - 1])}`);
    if (!page) {
      return undefined;
    }
    products.push(...page.filter((product) => wanted.has(product.name) || !product.uses?.length));
    // The stream puts a product that was added again at the end, wherever the list has it.
    const missed = names.length > SHORT_PAGE ? near.filter((i) => !page.some(({name}) => name === names[i])) : [];
    for (const i of missed) {
      products.push(...[await dataAt(`/products/${encodeURIComponent(names[i])}?view=full`)].filter(Boolean));
    }
    places = places.slice(near.length);
  }
  return products;
}

/** @param {string[]} names */
async function readPools(names) {
  /** @type {Map<string, Pool>} */
  const pools = new Map();
  if (names.length <= MAX_SINGLE_POOLS) {
    const each = await Promise.all(names.map((name) => dataAt(`/pools/${encodeURIComponent(name)}`)));
    return each.every(Boolean) ? new Map(each.map((pool) => [pool.name, pool])) : undefined;
  }
  /** @type {Pool[] | undefined} */
  let page;
  do {
    page = await dataAt(`/pools?limit=${PAGE}${after(page?.at(-1)?.name)}`);
    page?.forEach((pool) => pools.set(pool.name, pool));
  } while (page?.length === PAGE && !names.every((name) => pools.has(name)));
  return page && pools;
}

/** @param {string | undefined} name */
const after = (name) => (name ? `&after=${encodeURIComponent(name)}` : '');

/**
 * @param {FullProduct} product
 * @param {Map<string, Pool>} pools
 * @return {Offer}
 */
function offer(product, pools) {
  const uses = (product.uses ?? []).flatMap(({name, quantity: each}) => {
    const pool = pools.get(name);
    return pool ? [{pool, each}] : [];
  });
  const stocks = [{pool: {...product, quantity: product.own_quantity ?? product.quantity}, each: 1}, ...uses];
  /** @param {(stock: Stocked) => number} units */
  const least = (units) => Math.min(...stocks.map(({pool, each}) => Math.floor(units(pool) / each)));
  /** @param {'opens_at' | 'closes_at'} field */
  const times = (field) => stocks.map(({pool}) => Date.parse(pool[field] ?? '')).filter(Number.isFinite);
  return {
    state: product.state ?? 'open',
    plain: uses.length === 0 && !product.opens_at && !product.closes_at,
    opensMs: Math.max(...times('opens_at')),
    closesMs: Math.min(...times('closes_at')),
    left: product.quantity,
    total: least(({quantity, reserved, sold}) => quantity + reserved + sold),
    allReserved: product.quantity === 0 && least(({quantity, reserved}) => quantity + reserved) > 0,
    uses,
    queue: uses.find(({pool}) => pool.queue)?.pool,
  };
}
