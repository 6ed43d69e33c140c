// Takes the basket through a checkout. All tabs share one basket.
//
// A step is saved before it is sent, and any open tab repeats it until the store answers. Repeating
// is safe: a reservation keeps its key and its body, and a checkout ends only once.

import {addressOf} from './address.js';
import {customer, keepNewReceipt} from './customer.js';
import {explain, isUndecided, MAX_ANSWER_MS, newKey, timeOf} from './purchase.js';
import {load, save} from './saved.js';

const TICK_MS = 500;
const RETRY_MS = 1000;
/** How often a reservation is read, because the shop can extend or end it. */
const READ_MS = 10_000;
/** The store counts whole seconds. Following smaller differences would make the countdown jump. */
const MAX_DRIFT_MS = 2000;

/**
 * @typedef {import('./customer.js').Line} Line
 * @typedef {{id: string, state: string, total: number, lines: Line[], expires_in: number, time: number}} Checkout
 * @typedef {{code: number, message: string, reason?: string}} Refusal
 * @typedef {object} Basket
 * @property {string} key the Idempotency-Key of its reservation
 * @property {Line[]} lines
 * @property {'reserve' | 'confirm' | 'release'} [step] the request whose outcome is unknown
 * @property {object} [body] the body of this request
 * @property {{id: string, total: number}} [reservation]
 * @property {string} [notice] how the last checkout ended
 * @property {string} [problem] why the last request failed
 */

let changed = () => {};
let sending = false;
let askedMs = -Infinity;
/**
 * When a reservation ends, by performance.now(), because the browser's clock can be wrong or jump.
 * That time belongs to one tab, so each tab asks the store itself.
 */
let deadline = {id: '', ms: 0};

/** @return {Basket} */
export const basket = () => /** @type {Basket | null} */ (load('basket')) ?? {key: '', lines: []};

/** @return {boolean} whether the lines are fixed, because they are or may be reserved */
export function isFixed() {
  const {step, reservation} = basket();
  return Boolean(step || reservation);
}

/** @return {number | undefined} undefined until the store has told this tab */
export const secondsLeft = () =>
  (basket().reservation?.id === deadline.id ? Math.max(0, Math.round((deadline.ms - performance.now()) / 1000)) : undefined);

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

/** @param {string} name */
export const removeFromBasket = (name) => fill(basket().lines.filter((line) => line.name !== name));

/**
 * @param {string} key the key of the basket that the customer sees; another tab may have changed it
 * @param {number} total the total that the customer sees; the store refuses any other
 */
export function reserve(key, total) {
  const {key: present, lines} = basket();
  if (key === present && !isFixed()) {
    update({key, lines, step: 'reserve', body: {lines, customer: customer(), expected_total: total}});
    send();
  }
}

/**
 * @param {string} key the key of the basket that the customer sees
 * @param {'confirm' | 'release'} step
 */
export function finish(key, step) {
  const now = basket();
  if (key === now.key && now.reservation && !now.step) {
    update({...now, step, body: {}, problem: undefined});
    send();
  }
}

/** Sends the saved step once. Without a step, reads the reservation. */
async function send() {
  if (sending) {
    return;
  }
  const sent = basket();
  sending = true;
  const {data, error} = await request(sent);
  sending = false;
  askedMs = performance.now();
  const now = basket();
  if (now.key !== sent.key || now.step !== sent.step) {
    // The customer or another tab has moved on.
    return;
  }
  if (data) {
    update(afterAnswer(now, data));
  } else if (error) {
    update(afterRefusal(now, error));
  } else if (now.step) {
    update({...now, problem: 'no answer yet. The page tries again, and nothing happens twice'});
  }
}

/**
 * @param {Basket} basket
 * @return {Promise<{data?: Checkout, error?: Refusal}>} neither if the outcome is unknown
 */
async function request({key, step, body, reservation}) {
  const path = reservation ? `/checkouts/${reservation.id}${step ? `/${step}` : ''}` : '/checkouts';
  try {
    const response = await fetch(addressOf(path), {
      signal: AbortSignal.timeout(MAX_ANSWER_MS),
      ...(step && {
        method: 'POST',
        headers: {'Content-Type': 'application/json', 'Idempotency-Key': key},
        body: JSON.stringify(body),
      }),
    });
    const answer = isUndecided(response) ? {} : await response.json();
    if (answer.data) {
      answer.data.time = timeOf(response);
    }
    // The checkout has ended in another way. If it is confirmed, the customer needs its orders.
    return reservation && step && response.status === 409 ? request({key, lines: [], reservation}) : answer;
  } catch {
    return {};
  }
}

/**
 * @param {Basket} before
 * @param {Checkout} checkout
 * @return {Basket}
 */
function afterAnswer(before, {id, state, total, lines, expires_in: seconds, time}) {
  if (state === 'reserved') {
    const ms = performance.now() + 1000 * seconds;
    if (id !== deadline.id || Math.abs(ms - deadline.ms) > MAX_DRIFT_MS) {
      deadline = {id, ms};
    }
    return {key: before.key, lines, reservation: {id, total}};
  }
  if (state === 'confirmed') {
    keepNewReceipt({id, time, lines, total}).then(changed);
    return {key: newKey(), lines: [], notice: 'Paid. Your receipt is under “Your orders”.'};
  }
  return reopened(lines, `The reservation ${state === 'expired' ? 'has expired' : 'is released'}. Nothing was bought.`);
}

/**
 * @param {Basket} before
 * @param {Refusal} refusal
 * @return {Basket}
 */
function afterRefusal({key, lines, reservation}, refusal) {
  // The key stays: a refusal such as 401 does not say what became of an earlier attempt.
  return reservation && refusal.code === 404
    ? reopened(lines, 'The store no longer knows this reservation.')
    : {key, lines, reservation, problem: explain(refusal)};
}

/**
 * @param {Line[]} lines
 * @param {string} notice
 * @return {Basket} the same products, ready for a new reservation at the current prices
 */
const reopened = (lines, notice) => ({key: newKey(), lines: lines.map(({name, quantity}) => ({name, quantity})), notice});

function tick() {
  const {step, reservation} = basket();
  if (step || reservation) {
    // Only the store decides that a reservation has expired.
    const urgent = step || !secondsLeft();
    if (performance.now() - askedMs >= (urgent ? RETRY_MS : READ_MS)) {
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
  // performance.now() can stand still while the computer sleeps.
  document.addEventListener('visibilitychange', () => { askedMs = -Infinity; });
  setInterval(tick, TICK_MS);
  tick();
}
