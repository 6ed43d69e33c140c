// Decides for all pages where tickets are admitted. The store admits a ticket once at each of its
// pools, so a copy would get in if two doors of one evening used different pools.
//
// No field says what a pool is for, so this module reads it from how the products use the pools. It
// leaves out one pool after another, but only while each product keeps a place.

import {sizeOf} from './availability.js';

/**
 * @typedef {import('./availability.js').Stock} Stock
 * @typedef {import('./availability.js').Pool} Pool
 * @typedef {{name: string, kind: 'pool' | 'product', closes_at?: string, products: string[]}} Place
 * @typedef {Pool & {users: Set<string>}} UsedPool
 */

/** Ends the name of the pool that the box office makes for the rules of a whole event. */
export const RUN_SUFFIX = ', all evenings';

/** @type {(part: UsedPool, whole: UsedPool) => boolean} */
const isWithin = (part, whole) => [...part.users].every((name) => whole.users.has(name));

/**
 * Whether a pool carries the queue, the limit or the opening of several evenings. Unlike a hall
 * with its parts, it has no close, or its parts close at different times, or a pass takes several.
 *
 * @param {UsedPool} pool
 * @param {UsedPool[]} pools
 */
function spansEvenings(pool, pools) {
  const parts = pools.filter((part) => part.users.size < pool.users.size && isWithin(part, pool));
  const hasPass = () => parts.some((one) => parts.some((other) =>
    !isWithin(one, other) && !isWithin(other, one) && [...one.users].some((name) => other.users.has(name))));
  return pool.name.endsWith(RUN_SUFFIX)
    || new Set(parts.flatMap((part) => part.closes_at ?? [])).size > 1
    || (Boolean(pool.queue || pool.limit || pool.opens_at) && (!pool.closes_at || hasPass()));
}

/**
 * Two evenings that only a pass sells have the same products. A presale also has a close of its
 * own, but is earlier and smaller than its evening.
 *
 * @type {(pool: UsedPool, other: UsedPool) => boolean}
 */
function isOtherEvening(pool, other) {
  const laterMs = Date.parse(pool.closes_at ?? '') - Date.parse(other.closes_at ?? '');
  return laterMs > 0 || (laterMs < 0 && sizeOf(pool) >= sizeOf(other));
}

/**
 * The places that a door may use: the pool of each evening, and each product without pools. The
 * result does not depend on the order of the lists, apart from its own order.
 *
 * @param {Stock[]} products all products, in the view `full`
 * @param {Pool[]} pools all pools
 * @return {Place[]}
 */
export function placesOf(products, pools) {
  const left = new Map(pools.map((pool) => [pool.name, {...pool, users: /** @type {Set<string>} */ (new Set())}]));
  const usesOf = new Map(products.map(({name, uses = []}) => [name, uses.map((use) => use.name)]));
  usesOf.forEach((uses, product) => uses.forEach((name) => left.get(name)?.users.add(product)));

  /** @type {(pool: UsedPool, replaces?: (other: UsedPool) => boolean) => void} */
  const leaveOut = (pool, replaces = () => true) => {
    const others = (/** @type {string} */ product) => (usesOf.get(product) ?? []).flatMap((name) => (name !== pool.name && left.get(name)) || []);
    if ([...pool.users].every((product) => others(product).some(replaces))) {
      left.delete(pool.name);
    }
  };
  /** @type {(compare: (a: UsedPool, b: UsedPool) => number) => UsedPool[]} */
  const sorted = (compare) => [...left.values()].sort((a, b) => compare(a, b) || (a.name < b.name ? 1 : -1));

  // Numbered seats.
  sorted(() => 0).filter((pool) => sizeOf(pool) === 1).forEach((seat) => leaveOut(seat));
  // The pool of a whole run.
  const widestFirst = sorted((a, b) => Number(b.queue) - Number(a.queue) || b.users.size - a.users.size);
  widestFirst.filter((pool) => spansEvenings(pool, widestFirst)).forEach((run) => leaveOut(run));
  // Shares of an evening, such as the places that are not held back for guests.
  sorted((a, b) => a.users.size - b.users.size || Number(Boolean(a.closes_at)) - Number(Boolean(b.closes_at))
    || Number(b.queue) - Number(a.queue) || sizeOf(a) - sizeOf(b))
    .forEach((share) => leaveOut(share, (other) => !isOtherEvening(share, other)));

  return [
    ...[...left.values()].map(({name, closes_at, users}) => ({name, kind: /** @type {const} */ ('pool'), closes_at, products: [...users]})),
    ...products.filter(({uses}) => !uses?.length).map(({name, closes_at}) => ({name, kind: /** @type {const} */ ('product'), closes_at, products: [name]})),
  ];
}

/**
 * @param {string} name a pool or a product
 * @param {Stock[]} products
 * @param {Place[]} places
 * @return {Place[]} the place with this name, or else the places where its tickets are admitted
 */
export function placesFor(name, products, places) {
  const own = places.filter((place) => place.name === name);
  const sold = new Set(products.filter((product) => product.name === name || product.uses?.some((use) => use.name === name)).map((product) => product.name));
  const shared = (/** @type {Place} */ place) => place.products.filter((product) => sold.has(product)).length;
  const some = places.filter((place) => shared(place) > 0);
  // A share belongs to the evening that has all its products, not to the other evenings of a pass.
  const all = some.filter((place) => shared(place) === sold.size);
  return [own, all].find((found) => found.length > 0) ?? some;
}

/**
 * @param {string} name a place
 * @return {string} the path of its door, for `addressOf`
 */
export const doorPath = (name) => `/door?at=${encodeURIComponent(name)}`;
