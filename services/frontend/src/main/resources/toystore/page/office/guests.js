// Reads the orders for a door list, step by step.

import {Failure, ignoring, newestOrder, oldestOrder, read, readPage, unitsLeft} from './api.js';
import {moment, now} from './dates.js';
import {MAX_PRINTED} from './view.js';

const alphabet = new Intl.Collator('en', {numeric: true});

/**
 * @typedef {{number: number, name: string, units: number, customer?: string, reference?: string}} Guest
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
 * @param {import('./api.js').Query} filter
 * @return {Promise<GuestList>}
 */
async function begin(filter) {
  // An unknown name would give an empty list that looks right. A retired one still has its guests.
  for (const kind of Object.keys(filter).filter((name) => filter[name])) {
    await read(`/${kind}s/${encodeURIComponent(String(filter[kind]))}`).catch(ignoring(410));
  }
  const timeMs = now();
  const [oldest, newest] = [await oldestOrder(), await newestOrder()];
  const list = {guests: [], units: 0, timeMs, first: oldest?.number ?? 0, last: newest?.number ?? -1, after: (oldest?.number ?? 0) - 1};
  if (oldest) {
    return {...list, gap: oldest.number === 0 ? undefined
      : `This list may be incomplete: the orders before number ${oldest.number} of ${moment(oldest.placed_at)} are archived, and not in it.`};
  }
  const archived = await read('/orders/0').then(() => false, (error) => {
    if (error instanceof Failure && !error.passing) {
      return error.status === 410;
    }
    throw error;
  });
  return {...list, last: -1, gap: archived ? 'This list may be incomplete: all orders are archived, and not in it.' : undefined};
}

/** @param {GuestList} list */
export const isWhole = ({after, last}) => after >= last;

/**
 * @param {import('./api.js').Query} filter
 * @param {GuestList | undefined} before
 * @return {Promise<GuestList>} the list after one more step
 */
export async function readGuests(filter, before) {
  const list = before ?? await begin(filter);
  if (isWhole(list)) {
    return list;
  }
  const {data, next} = await readPage('/reports/orders', {...filter, after: list.after});
  for (const order of /** @type {import('./api.js').Order[]} */ (data)) {
    const {number, name, customer, reference} = order;
    if (number <= list.last && unitsLeft(order) > 0) {
      list.guests.push({number, name, units: unitsLeft(order), customer, reference});
      list.units += unitsLeft(order);
    }
  }
  list.after = next === undefined ? list.last : Number(next);
  // Sorting a list that is too long for paper would stop the page for seconds.
  if (isWhole(list) && list.guests.length <= MAX_PRINTED) {
    list.guests.sort((a, b) => alphabet.compare(a.customer ?? '', b.customer ?? ''));
  }
  return list;
}
