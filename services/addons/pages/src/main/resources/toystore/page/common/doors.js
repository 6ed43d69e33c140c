// Lists the doors at which tickets are admitted. Each pool is a door, and so is each product that uses
// no limited pool, unless its field `door` is false.

import {readAll} from './api.js';
import {isUnlimited} from './format.js';
import {isEvening, periodOf} from './season.js';

/**
 * @typedef {import('./availability.js').Stock} Stock
 * @typedef {import('./season.js').Described & Partial<Stock> & {products: Stock[]}} Door
 * @typedef {{products: Map<string, Stock>, pools: Map<string, Stock>, doors: Door[]}} Catalog
 */

/** @type {(products: Stock[], allPools: Stock[]) => Catalog} */
export function catalogOf(products, allPools) {
  const pools = new Map(allPools.map((pool) => [pool.name, {...pool, products: /** @type {Stock[]} */ ([])}]));
  products.forEach((product) => product.uses?.forEach(({name}) => pools.get(name)?.products.push(product)));
  const withoutPools = products.filter(({uses = []}) => uses.every(({name}) => isUnlimited(pools.get(name)?.quantity ?? 0))).map((product) => ({...product, products: [product]}));
  const doors = [...pools.values(), ...withoutPools].filter(({door}) => door !== false);
  return {products: new Map(products.map((product) => [product.name, product])), pools, doors};
}

export const readCatalog = async () => catalogOf(...await Promise.all([readAll('/products', {view: 'full'}), readAll('/pools')]));

/** @type {(name: string, catalog: Catalog) => Door[]} the door with this name, that of this share's evening, or the doors of this product */
export function doorsFor(name, {products, pools, doors}) {
  const uses = products.get(name)?.uses ?? [];
  const own = pools.get(name)?.door === false ? pools.get(name)?.part_of : name;
  return doors.filter((door) => door.name === own || uses.some((use) => use.name === door.name));
}

/** Staff use a door for less than this time after its sale has closed, and the next evening begins later than that. */
export const EVENING_MS = 12 * 3_600_000;
export const SECTIONS = {tonight: 'Tonight', coming: 'Coming evenings', undated: 'Without a date', past: 'Past', calledOff: 'Called off'};

/** @type {(door: Door, nowMs: number) => keyof typeof SECTIONS} */
export function sectionOf(door, nowMs) {
  const closedLongAgo = nowMs - Date.parse(door.closes_at ?? '') > EVENING_MS;
  return door.called_off ? 'calledOff' : isEvening(door) ? periodOf(door, nowMs) : closedLongAgo ? 'past' : 'undated';
}

/** @type {(door: Door, nowMs: number) => number} the distance from now to the door's beginning, or else to its close. A door with neither counts as decades away */
export const awayMs = ({starts_at, closes_at}, nowMs) => Math.abs(new Date(starts_at ?? closes_at ?? 0).getTime() - nowMs);

/** @type {(doors: Door[], nowMs: number) => Door[]} by section, and in each the nearest first */
export const byUrgency = (doors, nowMs) => Object.keys(SECTIONS).flatMap((section) =>
  doors.filter((door) => sectionOf(door, nowMs) === section).sort((a, b) => awayMs(a, nowMs) - awayMs(b, nowMs)));

/** @type {(name: string) => string} the path of the page for the door with this name, for `addressOf` */
export const doorPath = (name) => `/door?at=${encodeURIComponent(name)}`;
