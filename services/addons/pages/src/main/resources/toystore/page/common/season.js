// Tells all pages which pools are evenings, which of them are tonight, and what people read instead of a name.

import {dayAndTime} from './format.js';
import {wallClock} from './zone.js';

/**
 * @typedef {Pick<import('./availability.js').Stock, 'name' | 'title' | 'group' | 'starts_at' | 'part_of' | 'uses'> & {called_off?: string}} Described a product or pool
 * @typedef {{show: string, beginning: string, kind: string}} Words only `show` is never empty
 */

const HOUR_MS = 3_600_000;
/** A theatre's day ends at 5 in the morning, so that a late show belongs to the night before. */
const DAY_END_MS = 5 * HOUR_MS;
/** An evening that is this near is tonight, also across the end of a day. */
const NEAR_MS = 6 * HOUR_MS;

/** @param {Described} pool */
export const isEvening = (pool) => Boolean(pool.starts_at);

/** @param {Described} pool gives the word for one of its units, which is a seat in an evening or its share */
export const unitOf = (pool) => (isEvening(pool) || pool.part_of ? 'seat' : 'unit');

/** @param {Described} evening */
export const startOf = (evening) => Date.parse(evening.starts_at ?? '');

/** @type {<T extends Described>(pools: Iterable<T>) => T[]} the earliest comes first */
export const eveningsAmong = (pools) => [...pools].filter(isEvening).sort((a, b) => startOf(a) - startOf(b));

/** @param {number} ms */
export const dayOf = (ms) => Math.floor((Date.parse(`${wallClock(ms)}Z`) - DAY_END_MS) / (24 * HOUR_MS));

/** @type {(evening: Described, nowMs: number) => 'tonight' | 'coming' | 'past'} tonight includes today's matinee */
export function periodOf(evening, nowMs) {
  const awayMs = Math.abs(startOf(evening) - nowMs);
  // Asking the calendar is slow, and no day has 26 hours.
  const isTonight = awayMs < NEAR_MS || (awayMs < 26 * HOUR_MS && dayOf(startOf(evening)) === dayOf(nowMs));
  return isTonight ? 'tonight' : startOf(evening) > nowMs ? 'coming' : 'past';
}

/** @type {<T extends Described>(item: Described, pools: Map<string, T>) => T[]} the evenings of a product, or that of a share */
export function eveningsOf(item, pools) {
  const names = (item.uses ?? [item]).map(({name}) => pools.get(name)?.part_of ?? name);
  return eveningsAmong([...new Set(names)].flatMap((name) => pools.get(name) ?? []));
}

/**
 * @param {Described} product
 * @param {Map<string, Described>} pools
 * @return {{evenings: Described[], isWhole: boolean}} its evenings that are called off, and whether nothing is left for its tickets
 */
export function callOffsOf(product, pools) {
  const all = eveningsOf(product, pools);
  const evenings = all.filter((evening) => evening.called_off);
  return {evenings, isWhole: all.length > 0 ? evenings.length === all.length : (product.uses ?? []).some(({name}) => pools.get(name)?.called_off)};
}

/** @type {(item: Described, pools?: Map<string, Described>) => Words} */
export function wordsOf(item, pools = new Map()) {
  const evenings = isEvening(item) ? [item] : eveningsOf(item, pools);
  const shows = new Set(evenings.map(({group, title}) => group ?? title));
  const show = item.group ?? (shows.size === 1 ? [...shows][0] : undefined) ?? '';
  const kind = item.title ?? (show && isEvening(item) ? '' : item.name);
  const first = evenings.length > 0 ? dayAndTime(startOf(evenings[0])) : '';
  const beginning = evenings.length > 1 ? `${evenings.length} evenings from ${first}` : first;
  // A name such as "Hamlet, Friday: Adult" already has the show.
  const repeatsShow = kind === show || (!item.title && kind.includes(show));
  return !show || repeatsShow ? {show: kind, beginning, kind: ''} : {show, beginning, kind};
}

/** @type {(product: Described, pools?: Map<string, Described>) => Words} without the evenings that are called off, unless all are */
export function ticketWords(product, pools = new Map()) {
  const all = wordsOf(product, pools);
  const {beginning} = wordsOf(product, new Map([...pools].filter(([, pool]) => !(isEvening(pool) && pool.called_off))));
  return {...all, beginning: beginning || (all.beginning && `${all.beginning} (called off)`)};
}

/** @type {(item: Described, pools?: Map<string, Described>) => string} such as "Hamlet · Fri 5 Mar 2027, 19:30 · Adult" */
export const labelOf = (item, pools) => Object.values(wordsOf(item, pools)).filter(Boolean).join(' · ');

/** @type {(item: Described, pools: Map<string, Described>) => string} for a sentence */
export const quoted = (item, pools) => `“${labelOf(item, pools)}”`;
