// Takes the basket through a checkout. All tabs share one basket.
//
// A step is saved before it is sent, and any open tab repeats it until the store answers. Repeating
// is safe: a reservation keeps its key and its body, and a checkout ends only once.

import {settle} from './buying.js';
import {customer, keepNewReceipt} from './customer.js';
import {isUndecided, newKey, timeOf} from '../common/purchase.js';
import {isTimeToAsk, shareAQueue} from './queue.js';
import {doubtOffers} from './refresh.js';
import {explain} from '../common/refusals.js';
import {ask, jittered, onWaking, restMs} from '../common/requests.js';
import {load, save} from '../common/saved.js';

const TICK_MS = 500;
const RETRY_MS = 1000;
const MAX_RETRY_MS = 8000;
/** How often a reservation is read, because the shop can extend or end it. */
const READ_MS = 10_000;
/** The store counts whole seconds. Following smaller differences would make the countdown jump. */
const MAX_DRIFT_MS = 2000;
/** The store does not say why a checkout has expired, or whether it had its turn. */
const WAIT_ENDED = 'Your wait in the queue has ended, and nothing was bought. Your turn may have passed while this page was closed or asleep. '
  + 'Or the sale has closed or changed, the price has risen, or you would have passed a limit.';
const STOPPED = 'you have stopped waiting. If the store already has your payment, its receipt will appear below. Otherwise, nothing is bought';

/**
 * @typedef {import('./customer.js').Line} Line
 * @typedef {{id: string, state: string, total: number, lines: Line[], expires_in: number, ahead?: number, time: number}} Checkout
 * @typedef {import('../common/refusals.js').Refusal} Refusal
 * @typedef {object} Basket
 * @property {string} key the Idempotency-Key of its reservation
 * @property {Line[]} lines
 * @property {'reserve' | 'confirm' | 'release'} [step] the request whose outcome is unknown
 * @property {Record<string, unknown>} [body] the body of this request
 * @property {Line[]} [later] the lines that cannot wait in the queue of the others, and return when those are done
 * @property {{id: string, total: number, ahead?: number}} [place] its checkout and its position, while it waits in a queue. Browsers have saved baskets with this field name
 * @property {{id: string, total: number, turn?: boolean}} [reservation] with `turn` if it comes from a queue
 * @property {string} [notice] how the last checkout ended
 * @property {string} [receipt] the id of that checkout, if it was paid
 * @property {string} [problem] why the last request failed
 * @property {string} [reason] the store's word for that, if it has refused the reservation
 */

let changed = () => {};
let sending = false;
let askedMs = -Infinity;
/** The factor by which the present pause is longer than its rule says. */
let jitter = 1;
/** The requests in a row without an answer. */
let failures = 0;
/** Whether the page has slept since the last answer. */
let woken = false;
/**
 * When a reservation ends, by performance.now(), because the browser's clock can be wrong or jump.
 * That time belongs to one tab, so each tab asks the store itself.
 */
let deadline = {id: '', ms: 0, time: 0};

/** @return {Basket} */
export const basket = () => /** @type {Basket | null} */ (load('basket')) ?? {key: '', lines: []};

/** @return {boolean} whether the lines are fixed, because they wait, or are or may be reserved */
export function isFixed() {
  const {step, place: position, reservation} = basket();
  return Boolean(step || position || reservation);
}

/** @return {number | undefined} undefined until the store has told this tab */
export const secondsLeft = () =>
  (basket().reservation?.id === deadline.id ? Math.max(0, Math.round((deadline.ms - performance.now()) / 1000)) : undefined);

/** @return {number | undefined} the end of the reservation in milliseconds since 1970, by the store's clock */
export const payBy = () => (basket().reservation?.id === deadline.id ? deadline.time : undefined);

/** @param {Basket} next */
function update(next) {
  save('basket', next);
  changed();
}

/** @param {Line[]} lines */
function fill(lines) {
  if (!isFixed()) {
    update({key: newKey(), lines});
  }
}

/**
 * @param {string} name
 * @param {number} quantity
 */
export function addToBasket(name, quantity) {
  const {lines} = basket();
  const line = lines.find((other) => other.name === name);
  if (line) {
    line.quantity += quantity;
  }
  fill(line ? lines : [...lines, {name, quantity}]);
}

/** Drops what an open basket says about its last checkout or refusal. */
export function endBasketMessage() {
  const {key, lines} = basket();
  save('basket', {key, lines});
}

/** @param {string} name */
export const removeFromBasket = (name) => fill(basket().lines.filter((line) => line.name !== name));

/**
 * @param {string} key the key of the basket that the customer sees; another tab may have changed it
 * @param {number} total the total that the customer sees; the store refuses any other
 * @param {Line[]} lines the lines that this total is for. The others stay in the basket for later
 */
export function reserve(key, total, lines) {
  const now = basket();
  if (key === now.key && !isFixed()) {
    const later = now.lines.filter(({name}) => !lines.some((line) => line.name === name));
    // If somebody else was faster, waiting in the queue is better than a refusal.
    const wait = shareAQueue(lines) || undefined;
    update({key, lines, later, step: 'reserve', body: {lines, customer: customer(), expected_total: total, wait}});
    send();
  }
}

/**
 * @param {string} key the key of the basket that the customer sees
 * @param {'confirm' | 'release'} step
 */
export function finish(key, step) {
  const now = basket();
  if (key === now.key && (now.reservation || (now.place && step === 'release')) && !now.step) {
    update({...now, step, body: {}, problem: undefined});
    send();
  }
}

/**
 * Gives up a step that has no answer. A payment becomes a release, which the store refuses if it has the payment.
 *
 * @param {string} key the key of the basket that the customer sees
 */
export function stopStep(key) {
  const now = basket();
  if (key === now.key && now.step === 'reserve') {
    settle(key, {lines: now.lines, ...now.body}, true);
    update(reopened(now, 'You have stopped waiting. Nothing was bought.'));
  } else if (key === now.key && now.step === 'confirm') {
    update({...now, step: 'release', problem: STOPPED});
  }
}

/** Sends the saved step once. Without a step, reads the checkout. */
async function send() {
  if (sending || restMs() > 0) {
    return;
  }
  const sent = basket();
  sending = true;
  const hadWoken = woken;
  woken = false;
  const {data, error} = await request(sent);
  sending = false;
  askedMs = performance.now();
  jitter = jittered(1);
  failures = data || error ? 0 : failures + 1;
  // A phone's network wakes up later than its screen, so the page stays `woken` until it gets an answer.
  woken ||= hadWoken && failures > 0;
  const now = basket();
  if (now.key !== sent.key || now.step !== sent.step || now.place?.id !== sent.place?.id) {
    // The customer or another tab has moved on.
    return;
  }
  if (data) {
    update(afterAnswer(now, data));
  } else if (error) {
    update(afterRefusal(now, error));
  } else if (now.step) {
    update({...now, problem: now.problem ?? 'no answer yet. The page tries again, and nothing happens twice'});
  }
}

/**
 * @param {Basket} basket
 * @return {Promise<{data?: Checkout, error?: Refusal}>} neither if the outcome is unknown
 */
async function request({key, step, body, place: position, reservation}) {
  const id = (reservation ?? position)?.id;
  const path = id ? `/checkouts/${id}${step ? `/${step}` : ''}` : '/checkouts';
  try {
    const response = await ask(path, step && {
      method: 'POST',
      headers: {'Content-Type': 'application/json', 'Idempotency-Key': key},
      body: JSON.stringify(body),
    });
    const answer = isUndecided(response) ? {} : await response.json();
    if (answer.data) {
      answer.data.time = timeOf(response);
    }
    // The checkout has ended in another way. If it is confirmed, the customer needs its orders.
    return id && step && response.status === 409 ? request({key, lines: [], place: position, reservation}) : answer;
  } catch {
    return {};
  }
}

/**
 * @param {Basket} before
 * @param {Checkout} checkout
 * @return {Basket}
 */
function afterAnswer(before, {id, state, total, lines, expires_in: seconds, ahead, time}) {
  const {key, later = [], step, body, place: position, reservation} = before;
  const queued = Boolean(position || body?.wait);
  if (state === 'waiting') {
    return {key, lines, later, place: {id, total, ahead}};
  }
  if (state === 'reserved') {
    const ms = performance.now() + 1000 * seconds;
    if (id !== deadline.id || Math.abs(ms - deadline.ms) > MAX_DRIFT_MS) {
      // `time` is the end of the second that the Date header names.
      deadline = {id, ms, time: time + 1000 * (seconds - 1)};
    }
    return {key, lines, later, reservation: {id, total, turn: queued || reservation?.turn}};
  }
  doubtOffers();
  if (state === 'confirmed') {
    keepNewReceipt({id, time, lines, total}).then(changed);
    return {key: newKey(), lines: later, notice: 'Paid. Your receipt is under “Your orders”.', receipt: id};
  }
  const expired = state === 'expired';
  if (!expired && step !== 'release') {
    return reopened(before, `The store has ended your ${position ? 'wait in the queue' : 'reservation'}. Nothing was bought.`);
  }
  return reopened(before, queued ? (expired ? WAIT_ENDED : 'You have left the queue. Nothing was bought.')
    : `The reservation ${expired ? 'has expired' : 'is released'}. Nothing was bought.`);
}

/**
 * @param {Basket} before
 * @param {Refusal} refusal
 * @return {Basket}
 */
function afterRefusal(before, refusal) {
  const {key, lines, later = [], place: position, reservation} = before;
  const problem = explain(refusal, lines);
  if (position || reservation) {
    return refusal.code === 404
      ? reopened(before, `The store no longer knows this ${position ? 'position in the queue' : 'reservation'}.`)
      : {key, lines, later, place: position, reservation, problem};
  }
  doubtOffers(refusal.reason);
  // The key stays: a refusal such as 401 does not say what became of an earlier attempt.
  return {key, lines: [...lines, ...later], problem, reason: refusal.reason};
}

/**
 * @param {Basket} before
 * @param {string} notice
 * @return {Basket} the same products, ready for a new reservation at the current prices
 */
const reopened = ({lines, later = []}, notice) =>
  ({key: newKey(), lines: [...lines, ...later].map(({name, quantity}) => ({name, quantity})), notice});

function tick() {
  const {lines, step, place: position} = basket();
  if (isFixed()) {
    const sinceMs = (performance.now() - askedMs) / jitter;
    const retryMs = Math.min(RETRY_MS * 2 ** Math.max(0, failures - 1), MAX_RETRY_MS);
    // Only the store decides that a reservation has expired.
    const due = position && !step ? isTimeToAsk(lines, position.ahead, sinceMs) : sinceMs >= (step || !secondsLeft() ? retryMs : READ_MS);
    if (due || (woken && (failures === 0 || sinceMs >= retryMs))) {
      send();
    }
    changed();
  }
}

/**
 * Continues what an earlier page has begun, and keeps the basket up to date.
 *
 * @param {() => void} show is called after each change, also of the countdown or by another tab
 */
export function watchBasket(show) {
  changed = show;
  addEventListener('storage', show);
  onWaking(() => {
    woken = isFixed();
    failures = 0;
    tick();
  });
  setInterval(tick, TICK_MS);
  tick();
}
