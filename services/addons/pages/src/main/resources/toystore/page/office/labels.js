// Orders and tickets have only names. This module reads the shows, dates and titles that a cashier sees instead.

import {h} from '../common/elements.js';
import {labelOf, ticketWords} from '../common/season.js';
import {readItem} from './items.js';
import {live} from './live.js';
import {userText} from './parts.js';

const PAUSE_MS = 30_000;

/** @typedef {import('../common/season.js').Described & {unread?: boolean}} Described */

/** @type {(kind: 'product' | 'pool', name: string) => Described | undefined} only the name, if it is retired or the catalog is down */
function liveItem(kind, name) {
  const {data, failure} = live(`described ${kind} ${name}`, () => readItem(kind, name), {pause: () => PAUSE_MS});
  return data ?? (failure && {name, unread: true});
}

/** @type {(product: string | Described) => [Described, Map<string, Described>] | undefined} with its pools, once all are read */
export function described(product) {
  const item = typeof product === 'string' ? liveItem('product', product) : product;
  const used = (item?.uses ?? []).map(({name}) => liveItem('pool', name));
  const pools = [...used, ...used.flatMap((pool) => (pool?.part_of ? [liveItem('pool', pool.part_of)] : []))];
  return item && pools.every((pool) => pool !== undefined) ? [item, new Map(pools.map((pool) => [pool.name, pool]))] : undefined;
}

/** @param {string | Described} product gives an empty text while it is read */
export function productText(product) {
  const found = described(product);
  return found ? labelOf(...found) : '';
}

/** @param {{name: string}[]} lines gives the label of each, and the names of the pools that it uses */
export const ticketsIn = (lines) => lines.map(({name}) => ({label: productText(name) || name, names: [name, ...described(name)?.[1].keys() ?? []]}));

/** @param {string[]} products gives the word for their units. Goods use no pools */
export const nounOf = (products) => (products.some((name) => described(name)?.[0].uses?.length === 0) ? 'item' : 'ticket');

/** @param {string} word */
export const capital = (word) => word[0].toUpperCase() + word.slice(1);

/** @param {string | undefined} text */
const orLoading = (text) => userText(text) || h('span', {'data-loading': true}, '…');

/** @param {string | Described} product */
export const productLabel = (product) => orLoading(productText(product));

/** @param {string | Described} product gets its beginning on a second line, which is easier to read in a list */
export function productLines(product) {
  const found = described(product);
  const {show, beginning, kind} = found ? ticketWords(...found) : {};
  return h('div', {}, orLoading(show), kind && [' · ', userText(kind)], beginning && h('p', {class: 'note when'}, beginning));
}

/** @param {string} name */
export function eveningLabel(name) {
  const pool = liveItem('pool', name);
  const hall = pool?.part_of ? liveItem('pool', pool.part_of) : pool;
  return orLoading(pool && hall && labelOf(pool, new Map([[hall.name, hall]])));
}
