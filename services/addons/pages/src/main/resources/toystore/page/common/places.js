// Lists where tickets are admitted: at each pool with a door, and at each product without a pool that counts. Tonight comes first.

import {readAll} from './api.js';
import {isUnlimited} from './format.js';
import {isEvening, periodOf} from './season.js';

/**
 * @typedef {import('./availability.js').Stock} Stock
 * @typedef {import('./season.js').Described & Partial<Stock> & {products: Stock[]}} Place
 * @typedef {{products: Map<string, Stock>, pools: Map<string, Stock>, places: Place[]}} Catalog
 */

/** @type {(products: Stock[], allPools: Stock[]) => Catalog} */
export function catalogOf(products, allPools) {
  const pools = new Map(allPools.map((pool) => [pool.name, {...pool, products: /** @type {Stock[]} */ ([])}]));
  products.forEach((product) => product.uses?.forEach(({name}) => pools.get(name)?.products.push(product)));
  const withoutPools = products.filter(({uses = []}) => uses.every(({name}) => isUnlimited(pools.get(name)?.quantity ?? 0))).map((product) => ({...product, products: [product]}));
  const places = [...pools.values(), ...withoutPools].filter(({door}) => door !== false);
  return {products: new Map(products.map((product) => [product.name, product])), pools, places};
}

export const readCatalog = async () => catalogOf(...await Promise.all([readAll('/products', {view: 'full'}), readAll('/pools')]));

/** @type {(name: string, catalog: Catalog) => Place[]} the door with this name, that of this share's evening, or the doors of this product */
export function placesFor(name, {products, pools, places}) {
  const uses = products.get(name)?.uses ?? [];
  const own = pools.get(name)?.door === false ? pools.get(name)?.part_of : name;
  return places.filter((place) => place.name === own || uses.some((use) => use.name === place.name));
}

/** A door works for less than this after its sale has closed, and the next evening begins later. */
export const EVENING_MS = 12 * 3_600_000;
export const SECTIONS = {tonight: 'Tonight', coming: 'Coming evenings', undated: 'Without a date', past: 'Past', calledOff: 'Called off'};

/** @type {(place: Place, nowMs: number) => keyof typeof SECTIONS} */
export function sectionOf(place, nowMs) {
  const closedLongAgo = nowMs - Date.parse(place.closes_at ?? '') > EVENING_MS;
  return place.called_off ? 'calledOff' : isEvening(place) ? periodOf(place, nowMs) : closedLongAgo ? 'past' : 'undated';
}

/** @type {(place: Place, nowMs: number) => number} a door without any time is decades away */
export const awayMs = ({starts_at, closes_at}, nowMs) => Math.abs(new Date(starts_at ?? closes_at ?? 0).getTime() - nowMs);

/** @type {(places: Place[], nowMs: number) => Place[]} by section, and in each the nearest first */
export const byUrgency = (places, nowMs) => Object.keys(SECTIONS).flatMap((section) =>
  places.filter((place) => sectionOf(place, nowMs) === section).sort((a, b) => awayMs(a, nowMs) - awayMs(b, nowMs)));

/** @type {(place: string) => string} the path of its door, for `addressOf` */
export const doorPath = (place) => `/door?at=${encodeURIComponent(place)}`;
