// The stock of a product: the units that are left, out of all that it has had.

import {h} from './elements.js';
import {quantity} from './format.js';
import {dataAt} from './purchase.js';

const PAGE = 1000;
/** The reserved and sold units of a product can lag by 2 s. */
const MIN_PAUSE_MS = 3000;
/** No cache keeps these numbers, and their sum seldom changes. */
const MAX_PAUSE_MS = 30_000;

/** @type {Map<string, number>} the units in stock, reserved or sold */
const totals = new Map();
let readsWanted = 0;
let reading = false;
let pauseMs = MIN_PAUSE_MS;

/** @param {{name: string, left: number}} props */
export function Stock({name, left}) {
  const total = Math.max(totals.get(name) ?? 0, left);
  const known = totals.has(name) && left > 0;
  return h('div', {class: 'stock', 'data-empty': left === 0},
    h('span', {class: 'number'}, left === 0 ? 'Sold out' : `${quantity(left)} in stock${known ? `, of ${quantity(total)}` : ''}`),
    h('svg', {viewBox: '0 0 100 4', preserveAspectRatio: 'none', 'aria-hidden': 'true'},
      h('rect', {class: 'full', width: 100, height: 4}),
      known && h('rect', {class: 'left', width: (100 * left) / total, height: 4})));
}

/**
 * Reads the totals after a change of the stock, and once more when they no longer lag.
 *
 * @param {() => void} show is called after each reading
 */
export async function readTotals(show) {
  readsWanted = 2;
  if (reading) {
    return;
  }
  reading = true;
  while (readsWanted-- > 0) {
    await readPages('');
    show();
    await new Promise((resume) => setTimeout(resume, pauseMs));
    pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
  }
  reading = false;
  pauseMs = MIN_PAUSE_MS;
}

/** @param {string} after */
async function readPages(after) {
  /** @type {{name: string, quantity: number, reserved: number, sold: number}[]} */
  const products = await dataAt(`/products?view=full${after && `&after=${encodeURIComponent(after)}`}`) ?? [];
  products.forEach(({name, quantity: left, reserved, sold}) => totals.set(name, left + reserved + sold));
  if (products.length === PAGE) {
    await readPages(products[PAGE - 1].name);
  }
}
