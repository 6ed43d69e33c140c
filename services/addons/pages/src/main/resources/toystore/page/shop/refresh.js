// Decides when the page reads its offers. No cache keeps them, and thousands of pages may be open.

import {offerOf} from './offers.js';
import {afterOpeningMs} from './queue.js';
import {jittered, onWaking, restMs, storeNow} from '../common/requests.js';

const TICK_MS = 500;
/** The reserved and sold units can lag by 2 s, so a change needs two readings with this pause. */
const MIN_PAUSE_MS = 3000;
const MAX_PAUSE_MS = 30_000;
/** The pause is long while the customer waits in a queue, because the checkout then tells the page what matters. */
const WAITING_PAUSE_MS = 120_000;
const TYPING_MS = 400;

/** @type {{read: () => Promise<boolean>, wanted: () => string[], isWaiting: () => boolean, show: () => void}} */
let page;
let readsWanted = 0;
let reading = false;
let pauseMs = MIN_PAUSE_MS;
/** No reading begins before this time of performance.now(). */
let earliestMs = 0;
/** When the page reads what can change without an event of the stream. */
let routineMs = 0;
/** The last opening or close that has caused a reading. */
let passedMs = 0;

const shown = () => page.wanted().flatMap((name) => offerOf(name) ?? []);

/** A payment, a newcomer in a queue and a sale time need not change any quantity. */
const changesSilently = () => shown().some(({plain, status}) => !plain || status === 'all_reserved');

/** @return {number} this page's delay after something that all pages notice at once */
const crowdDelayMs = () => Math.max(0, ...shown().filter(({plain}) => !plain).map(({queue}) => afterOpeningMs(queue)));

/** @param {number} delayMs */
function readSoon(delayMs) {
  readsWanted = 2;
  pauseMs = MIN_PAUSE_MS;
  earliestMs = performance.now() + delayMs;
}

/** The stream has told of a change. While changes go on, the pauses grow. */
export function stockChanged() {
  if (readsWanted === 0 && !reading && performance.now() >= earliestMs) {
    readSoon(crowdDelayMs());
  }
  readsWanted = 2;
  tick();
}

/** The page shows other products than before. */
export const rowsChanged = () => readSoon(TYPING_MS);

/**
 * The customer has paid, was refused or has returned, so the offers may be out of date.
 *
 * @param {string} [reason] the reason of a refusal
 */
export function doubtOffers(reason = '') {
  if (changesSilently() || ['not_open', 'closed', 'others_waiting'].includes(reason)) {
    readSoon(0);
  }
}

function tick() {
  const dueMs = Math.min(...shown().map(({state, opensMs, closesMs}) => (state === 'upcoming' ? opensMs : state === 'open' ? closesMs : Infinity))
    .filter((ms) => ms > passedMs));
  if (storeNow() >= dueMs) {
    passedMs = dueMs;
    readSoon(crowdDelayMs());
  }
  if (document.hidden) {
    return;
  }
  const nowMs = performance.now();
  if (!reading && restMs() === 0 && nowMs >= earliestMs && (readsWanted > 0 || (nowMs >= routineMs && changesSilently()))) {
    read();
  }
  if (shown().some(({state}) => state === 'upcoming')) {
    page.show();
  }
}

async function read() {
  reading = true;
  pauseMs = readsWanted > 0 ? pauseMs : MIN_PAUSE_MS;
  readsWanted = Math.max(0, readsWanted - 1);
  const longestMs = page.isWaiting() ? WAITING_PAUSE_MS : MAX_PAUSE_MS;
  earliestMs = performance.now() + jittered(pauseMs);
  routineMs = performance.now() + jittered(longestMs);
  pauseMs = Math.min(2 * pauseMs, longestMs);
  if (!await page.read()) {
    readsWanted ||= 1;
  }
  reading = false;
  page.show();
}

/** @param {typeof page} watched reads the offers, and names those that it shows */
export function watchOffers(watched) {
  page = watched;
  onWaking(() => doubtOffers());
  setInterval(tick, TICK_MS);
}
