// What the stream does not tell of a product: its title, its availability, its totals, its sale times and its pools.

import {queryOf} from '../common/api.js';
import {availability} from '../common/availability.js';
import {dataAt} from '../common/purchase.js';
import {labelOf, wordsOf} from '../common/season.js';

const PAGE = 1000;
/** A page of this length costs the store little. */
export const MAX_ROWS = 100;
/** The page reads up to this many pools one by one. For more, reading the list of pools needs fewer requests. */
const MAX_SINGLE_POOLS = 3;

/**
 * @typedef {import('../common/availability.js').Pool} Pool
 * @typedef {import('../common/availability.js').Stock} FullProduct
 * @typedef {Omit<FullProduct, 'uses'> & import('../common/availability.js').Availability & {words: import('../common/season.js').Words}} Offer
 */

/** @type {Map<string, Offer>} */
let offers = new Map();
/** @type {Map<string, string>} a receipt keeps its words when the rows change */
export const labels = new Map();

/** @param {string} name */
export const offerOf = (name) => offers.get(name);

/** @param {string} name */
export const titleOf = (name) => labels.get(name) ?? name;

/** @type {(search: string, others: string[]) => Promise<boolean>} replaces the offers with the first matches and those others, if the store answers */
export async function readOffers(search, others) {
  /** @type {FullProduct[]} */
  const products = [];
  /** @type {FullProduct[] | undefined} */
  let page;
  do {
    page = await dataAt(`/products${queryOf({view: 'full', limit: MAX_ROWS, search, after: products.at(-1)?.name})}`);
    products.push(...page ?? []);
  } while (page?.length === MAX_ROWS && products.filter(({listed}) => listed !== false).length < MAX_ROWS);
  for (const name of new Set(others.filter((other) => page && !products.some((product) => product.name === other)))) {
    products.push(...[await dataAt(`/products/${encodeURIComponent(name)}?view=full`)].filter(Boolean));
  }
  const pools = page && await readPools([...new Set(products.flatMap(({uses = []}) => uses.map(({name}) => name)))]);
  if (pools) {
    offers = new Map(products.map((product) => [product.name, {...product, ...availability(product, pools), words: wordsOf(product, pools)}]));
    products.forEach((product) => labels.set(product.name, labelOf(product, pools)));
  }
  return Boolean(pools);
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
    page = await dataAt(`/pools${queryOf({limit: PAGE, after: page?.at(-1)?.name})}`);
    page?.forEach((pool) => pools.set(pool.name, pool));
  } while (page?.length === PAGE && !names.every((name) => pools.has(name)));
  return page && pools;
}
