// Reads the orders for a door list, step by step.

import {readRefunds} from './account.js';
import {Failure, forEach, ignoring, newestOrder, oldestOrder, read, readAll, readPage, unitsLeft} from '../common/api.js';
import {buyerOf} from './counter.js';
import {timeText, now} from './dates.js';
import {packed} from './units.js';

/**
 * @typedef {{number: number, name: string, units: number, tickets: string, customer?: string, reference?: string}} Guest `tickets` is such as 1-3,5
 * @typedef {object} GuestList
 * @property {Guest[]} guests
 * @property {number} units
 * @property {number} timeMs when the reading began
 * @property {number} first the first order that is read
 * @property {number} after the last order that is read so far
 * @property {number} last the newest order when the reading began
 * @property {string | undefined} gap says which orders the list lacks
 */

/**
 * @param {import('../common/api.js').Query} filter
 * @return {Promise<GuestList>}
 */
export async function beginList(filter) {
  // An unknown name would give an empty list that looks right. A retired one still has its guests.
  for (const kind of Object.keys(filter).filter((name) => filter[name])) {
    await read(`/${kind}s/${encodeURIComponent(String(filter[kind]))}`).catch(ignoring(410));
  }
  const timeMs = now();
  const [oldest, newest] = [await oldestOrder(), await newestOrder()];
  const list = {guests: [], units: 0, timeMs, first: oldest?.number ?? 0, last: newest?.number ?? -1, after: (oldest?.number ?? 0) - 1};
  if (oldest) {
    return {...list, gap: oldest.number === 0 ? undefined
      : `This list may be incomplete: the orders before number ${oldest.number} of ${timeText(oldest.placed_at)} are archived, and not in it.`};
  }
  const archived = await read('/orders/0').then(() => false, (error) => {
    if (error instanceof Failure && !error.passing) {
      return error.status === 410;
    }
    throw error;
  });
  return {...list, last: -1, gap: archived ? 'This list may be incomplete: all orders are archived, and not in it.' : undefined};
}

/**
 * @param {import('../common/api.js').Order} order
 * @return {Promise<number[] | undefined>} its valid tickets, unless these are simply the first ones
 */
async function readValid({number, quantity, cancelled}) {
  if (!cancelled) {
    return undefined;
  }
  const refunds = await readRefunds(number);
  if (refunds.some((refund) => refund.quantity > 0 && !refund.units)) {
    return (await readAll(`/orders/${number}/tickets`)).filter(({state}) => state === 'valid').map(({unit}) => unit);
  }
  const gone = new Set(refunds.flatMap(({units = []}) => units));
  return Array.from({length: quantity}, (_, i) => i + 1).filter((unit) => !gone.has(unit));
}

/** @param {GuestList} list */
export const isWhole = ({after, last}) => after >= last;

/**
 * @param {import('../common/api.js').Query} filter
 * @param {GuestList | undefined} before
 * @return {Promise<GuestList>} the list after one more step
 */
export async function readGuests(filter, before) {
  const list = before ?? await beginList(filter);
  if (isWhole(list)) {
    return list;
  }
  const {data, next} = await readPage('/reports/orders', {...filter, after: list.after});
  const orders = /** @type {import('../common/api.js').Order[]} */ (data).filter((order) => order.number <= list.last && unitsLeft(order) > 0);
  /** @type {Map<number, number[] | undefined>} */
  const valid = new Map();
  await forEach(orders, async (order) => valid.set(order.number, await readValid(order)));
  for (const order of orders) {
    const {number, name} = order;
    const chosen = valid.get(number);
    const units = chosen?.length ?? unitsLeft(order);
    if (units > 0) {
      list.guests.push({number, name, units, tickets: chosen ? packed(chosen) : units > 1 ? `1-${units}` : '1', ...buyerOf(order)});
      list.units += units;
    }
  }
  list.after = next === undefined ? list.last : Number(next);
  return list;
}
