// What settings do to a sale: whether anybody can ever buy, and what a change does at once.

import {availability, sizeOf} from '../common/availability.js';
import {counted, saleTime} from '../common/format.js';
import {quoted, unitOf} from '../common/season.js';

const MAX_WARNINGS = 5;

/**
 * @typedef {import('./settings.js').Item} Item
 * @typedef {Map<string, import('../common/api.js').Pool>} Pools
 */

/**
 * @param {Item} item
 * @param {Pools} pools
 * @return {string[]} why nobody can ever buy it
 */
export function obstacles(item, pools) {
  const {opensMs, closesMs, opener, closer, uses, needs} = availability(item, pools);
  const overLimit = uses.filter(({pool, each}) => pool.limit > 0 && each > pool.limit);
  const overSize = needs.filter(({pool, each}) => each > sizeOf(pool) && pool.restock !== 'auto');
  return [
    ...opensMs >= closesMs ? [`${quoted(opener, pools)} opens on ${saleTime(opensMs)}, but ${quoted(closer, pools)} closes on ${saleTime(closesMs)}`] : [],
    ...overLimit.map(({pool, each}) => `it takes ${counted(each, unitOf(pool))} of ${quoted(pool, pools)}, whose limit for each customer is ${counted(pool.limit, unitOf(pool))}`),
    ...overSize.map(({pool, each}) => (pool.name === item.name ? `it has no ${unitOf(pool)}s`
      : `it takes ${counted(each, unitOf(pool))} of ${quoted(pool, pools)}, which has ${counted(sizeOf(pool), unitOf(pool))} in all`)),
  ].map((reason) => `Nobody can buy ${item.uses ? '' : 'from '}${quoted(item, pools)}: ${reason}.`);
}

/**
 * @param {Item} item
 * @param {import('./changes.js').Plan} plan
 * @param {number} nowMs
 * @return {Item} as it would be after the changes
 */
export function changed(item, {settings, units}, nowMs) {
  const [opens, closes, starts] = [settings.opens_at, settings.closes_at, settings.starts_at].map((time) => (time === 'none' ? undefined : time));
  const free = Math.max(0, (item.own_quantity ?? item.quantity) + units);
  // Only a new close opens a pool that a restore has left closed without one.
  const staysClosed = !item.uses && item.state === 'closed' && !item.closes_at && !closes;
  return {
    ...item, ...settings, uses: item.uses && settings.uses, opens_at: opens, closes_at: closes, quantity: free, own_quantity: free,
    starts_at: starts, title: settings.title || undefined, group: settings.group || undefined,
    state: staysClosed || Date.parse(closes ?? '') <= nowMs ? 'closed' : Date.parse(opens ?? '') > nowMs ? 'upcoming' : 'open',
  };
}

/**
 * @param {Item | undefined} before undefined for a new one
 * @param {Item} after
 * @param {Pools} pools those of both, and of the users
 * @param {Item[]} users the products that use it, if it is a pool
 * @return {string[]} the obstacles that the change causes
 */
export function warnings(before, after, pools, users) {
  const known = new Set(before ? [before, ...users].flatMap((item) => obstacles(item, pools)) : []);
  const poolsAfter = after.uses ? pools : new Map(pools).set(after.name, /** @type {import('../common/api.js').Pool} */ (after));
  const found = [after, ...users].flatMap((item) => obstacles(item, poolsAfter)).filter((text) => !known.has(text));
  return found.length > MAX_WARNINGS ? [...found.slice(0, MAX_WARNINGS), `There ${found.length > MAX_WARNINGS + 1 ? 'are' : 'is'} ${
    counted(found.length - MAX_WARNINGS, 'more such warning')}.`] : found;
}

/**
 * What a change does at once to a sale and its queue. A mistyped year is enough for that.
 *
 * @param {Item | undefined} before undefined for a new one
 * @param {Item} after
 * @param {Pools} pools those of both
 * @return {string[]}
 */
export function lastingEffects(before, after, pools) {
  const [was, is] = [before && availability(before, pools), availability(after, pools)];
  // The store cannot tell the state after a change that is not saved yet.
  const state = ['closed', 'upcoming'].find((one) => is.needs.some(({pool}) => pool.state === one)) ?? 'open';
  const closes = state === 'closed' && before?.state !== 'closed';
  const shut = is.uses.find(({pool}) => pool.state === 'closed')?.pool;
  const cause = shut ? `${quoted(shut, pools)} is closed` : closes && `${saleTime(is.closesMs)} has passed`;
  if (!before || !was) {
    return closes ? [`The sale is closed from the start, because ${cause}.`] : [];
  }
  const {queue} = was;
  const leaves = queue && (closes || is.queue?.name !== queue.name);
  return [
    ...state === 'open' && before.state !== 'open' ? ['The sale opens now.'] : [],
    ...before.called_off && state !== 'closed' ? ['This ends the call-off. Its cancelled tickets stay cancelled, and a second call-off gives its orders nothing more.'] : [],
    ...closes ? [`The sale closes now, because ${cause}.`] : [],
    ...state === 'upcoming' && before.state === 'open' && is.opensMs > -Infinity ? [`The sale stops now, and opens again on ${saleTime(is.opensMs)}.`] : [],
    ...leaves ? [before.uses ? `Each checkout with this product loses its position in the queue of ${quoted(queue, pools)}.`
      : `The queue ends, with ${counted(queue.waiting, 'checkout')} in it. All positions in it are lost for good.`] : [],
  ];
}
