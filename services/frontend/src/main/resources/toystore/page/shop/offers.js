// What the stream does not tell of a product: its totals, its sale times and its pools.

import {availability} from '../common/availability.js';
import {dataAt} from '../common/purchase.js';

const PAGE = 1000;
/** A page of this length costs the store little. */
const SHORT_PAGE = 100;
/** For more pools, their list needs fewer requests. */
const MAX_SINGLE_POOLS = 3;

/**
 * @typedef {import('../common/availability.js').Pool} Pool
 * @typedef {import('../common/availability.js').Stock} FullProduct
 * @typedef {import('../common/availability.js').Availability} Offer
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
    offers = new Map(products.map((product) => [product.name, availability(product, pools)]));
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
