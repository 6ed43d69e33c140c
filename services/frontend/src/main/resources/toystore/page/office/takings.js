// The sums of the sales report, for the figures that stay on the screen.

import {Failure, read, readPage} from './api.js';
import {daysAfter, ZONE} from './dates.js';
import {live} from './live.js';
import {cents} from './money.js';

/** A report can have very many rows, so the page reads it for at most a twentieth of the time. */
const PAUSE_FACTOR = 20;
const SHORTEST_PAUSE_MS = 2000;

/**
 * @typedef {{sold: number, cancelled: number, revenue: bigint, refunded: bigint, net: bigint}} Sum
 * @typedef {object} Takings
 * @property {string | undefined} from the first day, if earlier orders are archived
 * @property {string | undefined} event the newest event before the report
 * @property {boolean} first whether the store may have read all orders for it; later, it reads only the new ones
 * @property {Sum} total
 * @property {Map<string, Sum>} days
 * @property {Map<string, bigint>} net by product
 */

/** @type {Sum} */
export const NOTHING = {sold: 0, cancelled: 0, revenue: 0n, refunded: 0n, net: 0n};

/**
 * @param {Sum} sum
 * @param {import('./api.js').Row} row
 * @return {Sum}
 */
export const plus = (sum, row) => ({
  sold: sum.sold + row.sold,
  cancelled: sum.cancelled + row.cancelled,
  revenue: sum.revenue + cents(row.revenue),
  refunded: sum.refunded + cents(row.refunded),
  net: sum.net + cents(row.net),
});

/**
 * @param {unknown} error of a report
 * @return {string | undefined} the first day without archived orders, if the report began before it
 */
export const firstDayIn = (error) => (error instanceof Failure && error.status === 410 ? error.details.first_day : undefined);

/**
 * Reads a report. The store answers one with very many rows in parts.
 *
 * @param {{by: string, from?: string, to?: string}} query
 * @return {Promise<import('./api.js').Row[]>}
 */
export async function readReport(query) {
  try {
    return await read('/reports/sales', {...query, zone: ZONE});
  } catch (error) {
    const last = error instanceof Failure && error.details.last_day;
    if (!last || last === query.to) {
      throw error;
    }
    return (await readReport({...query, to: last})).concat(await readReport({...query, from: daysAfter(last, 1)}));
  }
}

/**
 * @param {{by: string, from?: string}} query
 * @param {Takings | undefined} before
 * @param {string | undefined} from
 * @return {Promise<Takings>}
 */
async function load(query, before, from = before?.from) {
  const event = (await readPage('/events', {after: 'now'})).next;
  if (before && event && before.event === event) {
    return before;
  }
  /** @type {import('./api.js').Row[]} */
  let rows;
  try {
    rows = await readReport({by: query.by, from: from ?? query.from});
  } catch (error) {
    const first = firstDayIn(error);
    if (first && first !== from) {
      return load(query, undefined, first);
    }
    throw error;
  }
  const takings = {from, event, first: !before, total: rows.reduce(plus, NOTHING), days: new Map(), net: new Map()};
  for (const row of rows) {
    takings.days.set(row.day, plus(takings.days.get(row.day) ?? NOTHING, row));
    takings.net.set(row.name, (takings.net.get(row.name) ?? 0n) + cents(row.net));
  }
  return takings;
}

/**
 * @param {'product' | 'day'} by a report by day can have far more rows, so it needs a first day
 * @param {string} [from]
 * @return {import('./live.js').Live<Takings>}
 */
export const liveTakings = (by = 'product', from) => live(`takings ${by} ${from}`, (/** @type {Takings | undefined} */ before) => load({by, from}, before),
  {keep: true, pause: (tookMs, {first}) => Math.max(SHORTEST_PAUSE_MS, first ? 0 : PAUSE_FACTOR * tookMs)});
