// The sums of the sales report, for the figures that stay on the screen.

import {Failure, queryOf, read} from '../common/api.js';
import {ZONE} from '../common/zone.js';
import {daysAfter} from './dates.js';
import {live} from './live.js';
import {cents, money} from './money.js';

/** Proxies refuse long addresses. */
const LONGEST_QUERY = 2000;

/**
 * @typedef {{sold: number, cancelled: number, revenue: bigint, refunded: bigint, net: bigint}} Sum
 * @typedef {object} Takings
 * @property {string | undefined} from the first day, if earlier orders are archived
 * @property {Sum} total
 * @property {Map<string, Sum>} days
 */

/** @type {Sum} */
export const NOTHING = {sold: 0, cancelled: 0, revenue: 0n, refunded: 0n, net: 0n};

/**
 * @param {Sum} sum
 * @param {import('../common/api.js').Row} row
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
 * @param {string} path
 * @param {import('../common/api.js').Query} query
 * @return {Promise<import('../common/api.js').Row[]>}
 */
export const readInZone = (path, query) => read(path, {...query, zone: ZONE});

/**
 * Reads a report. The store answers one with very many rows in parts.
 *
 * @param {{by: string, from?: string, to?: string}} query
 * @return {Promise<import('../common/api.js').Row[]>}
 */
export async function readReport(query) {
  try {
    return await readInZone('/reports/sales', query);
  } catch (error) {
    const last = error instanceof Failure && error.details.last_day;
    if (!last || last === query.to) {
      throw error;
    }
    return (await readReport({...query, to: last})).concat(await readReport({...query, from: daysAfter(last, 1)}));
  }
}

/**
 * @param {string | undefined} from
 * @return {Promise<Takings>}
 */
async function readTakings(from) {
  /** @type {import('../common/api.js').Row[]} */
  let rows;
  try {
    rows = await readInZone('/reports/days', {from});
  } catch (error) {
    const first = firstDayIn(error);
    if (first && first !== from) {
      return readTakings(first);
    }
    throw error;
  }
  return {from, total: rows.reduce(plus, NOTHING), days: new Map(rows.map((row) => [String(row.day), plus(NOTHING, row)]))};
}

/** @return {import('./live.js').Live<Takings>} */
export const liveTakings = () => live('takings', (/** @type {Takings | undefined} */ before) => readTakings(before?.from), {keep: true});

/**
 * @param {string[]} names
 * @param {string | undefined} from
 * @return {Promise<Map<string, bigint>>}
 */
async function readNet(names, from) {
  const query = {by: 'product', from, product: names};
  if (names.length > 1 && queryOf(query).length > LONGEST_QUERY) {
    const half = names.length >> 1;
    return new Map([...await readNet(names.slice(0, half), from), ...await readNet(names.slice(half), from)]);
  }
  const rows = await readInZone('/reports/sales', query);
  return new Map(rows.map((row) => [row.name, cents(row.net)]));
}

/**
 * The net revenue of some products. It waits for the takings, whose reading of the orders it shares.
 *
 * @param {string[]} names
 * @return {{from: string | undefined, of: (name: string) => string}}
 */
export function liveNet(names) {
  const takings = liveTakings().data;
  const net = takings && live(`net ${JSON.stringify([takings.from, names])}`, () => readNet(names, takings.from)).data;
  return {from: takings?.from, of: (name) => (net ? money(net.get(name) ?? 0n) : '…')};
}
