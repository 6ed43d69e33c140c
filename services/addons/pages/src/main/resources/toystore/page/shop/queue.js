// The rules of the queue, as far as a page needs them: what must wait, and when to ask for the turn.

import {offerOf} from './offers.js';
import {storeNow} from '../common/requests.js';

/** The store logs an opening within this time. */
const OPENING_MS = 1000;
const MIN_SPREAD_MS = 4000;
const MAX_SPREAD_MS = 60_000;
const SPREAD_MS_PER_WAITING = 5;
const MIN_PAUSE_MS = 3000;
const PAUSE_MS_PER_POSITION = 20;
/** Even with jitter and in a hidden tab, a customer learns of the turn with most of its ten minutes left. */
const MAX_PAUSE_MS = 45_000;
const MIN_HIDDEN_PAUSE_MS = 20_000;
/** Pages spread their requests after an opening over some time. This page waits for this fraction of that time. */
const SPREAD_FRACTION = Math.random();

/**
 * @typedef {import('./customer.js').Line} Line
 * @typedef {import('./offers.js').Pool} Pool
 */

/**
 * @param {Pool | undefined} queue
 * @return {number} how long after an opening this page asks. The more people wait, the more their requests are spread
 */
export const afterOpeningMs = (queue) =>
  OPENING_MS + SPREAD_FRACTION * Math.min(MIN_SPREAD_MS + SPREAD_MS_PER_WAITING * (queue?.waiting ?? 0), MAX_SPREAD_MS);

/**
 * @param {string} name
 * @return {Pool | undefined} the queue that takes entries for this product now
 */
export function queueOf(name) {
  const offer = offerOf(name);
  const opensWithQueue = offer?.queue?.state === 'upcoming' && offer.opensMs <= Date.parse(offer.queue.opens_at ?? '');
  return offer?.state === 'open' || (offer?.state === 'upcoming' && opensWithQueue) ? offer.queue : undefined;
}

/**
 * Divides a basket, because all lines of a waiting checkout must use the same queue.
 *
 * @param {Line[]} lines
 * @param {(name: string) => number | undefined} left the stock of a product
 * @return {{queue: Pool, lines: Line[]} | undefined} the first queue in which some lines must wait, with all its lines
 */
export function mustWait(lines, left) {
  for (const pool of new Set(lines.map(({name}) => queueOf(name)))) {
    const own = lines.filter(({name}) => queueOf(name) === pool);
    if (pool && (pool.state === 'upcoming' || pool.waiting > 0 || own.some(({name, quantity}) => quantity > (left(name) ?? 0)) || passAPool(own))) {
      return {queue: pool, lines: own};
    }
  }
  return undefined;
}

/** @param {Line[]} lines */
function passAPool(lines) {
  const needed = new Map();
  return lines.length > 1 && lines.some(({name, quantity}) => offerOf(name)?.uses.some(({pool, each}) =>
    needed.set(pool, (needed.get(pool) ?? 0) + quantity * each).get(pool) > pool.quantity));
}

/** @param {Line[]} lines */
export const shareAQueue = (lines) => lines.every(({name}) => queueOf(name) && queueOf(name) === queueOf(lines[0].name));

/**
 * @param {Line[]} lines those of a waiting checkout
 * @param {number | undefined} ahead undefined before the draw
 * @param {number} sinceMs the time since the last answer, shortened by the jitter
 * @return {boolean} whether the page should read the checkout again
 */
export function isTimeToAsk(lines, ahead, sinceMs) {
  const {queue, state} = offerOf(lines[0].name) ?? {};
  const sinceOpeningMs = storeNow() - Date.parse(queue?.opens_at ?? '');
  const drawIsDue = sinceOpeningMs >= afterOpeningMs(queue) || (queue?.state === 'open' && !(sinceOpeningMs >= 0));
  const pauseMs = state === 'closed' || (ahead === undefined && drawIsDue) ? afterOpeningMs(queue) + MIN_PAUSE_MS
    : MIN_PAUSE_MS + PAUSE_MS_PER_POSITION * (ahead ?? Infinity);
  const visibleMs = Math.min(pauseMs, MAX_PAUSE_MS);
  return sinceMs >= (document.hidden ? Math.max(2 * visibleMs, MIN_HIDDEN_PAUSE_MS) : visibleMs);
}
