// Buys a product at once, and learns the outcome whatever happens on the way.
//
// A purchase is saved before it is sent, and any open tab repeats it until the store answers. Every
// attempt has the same Idempotency-Key, so the store places at most one order.

import {keepNewReceipt, receipts} from './customer.js';
import {isUndecided, refusalIn, timeOf} from '../common/purchase.js';
import {ask, restMs} from '../common/requests.js';
import {forget, load, loadAll, save} from '../common/saved.js';

const PENDING = 'pending.';
const FIRST_PAUSE_MS = 300;
const MAX_PAUSE_MS = 5000;
/** Whoever opens the page after this time no longer expects it to buy. */
const PATIENCE_MS = 600_000;

/**
 * @typedef {import('./customer.js').Line} Line
 * @typedef {object} Pending a new checkout whose outcome is unknown
 * @property {string} key
 * @property {{lines: Line[], confirm?: boolean} & Record<string, unknown>} body
 * @property {number} begun milliseconds since 1970, by the browser's clock
 * @property {boolean} [late] whether an attempt has had no answer
 * @property {boolean} [stopped] whether the customer no longer wants it
 * @typedef {{lines?: Line[], refusal?: import('../common/refusals.js').Refusal}} Outcome neither if it was stopped in time
 */

/** @type {Set<string>} the keys that this tab sends */
const sending = new Set();
/** @type {{show: () => void, tell: (purchase: Pending, outcome: Outcome) => void}} */
let page = {show() {}, tell() {}};

/** @param {string} key */
const saved = (key) => /** @type {Pending | null} */ (load(PENDING + key));
const all = () => /** @type {Pending[]} */ (loadAll(PENDING));

/** @return {Pending[]} the newest first */
export const pendingPurchases = () => all().filter(({body}) => body.confirm).sort((a, b) => b.begun - a.begun);

/** @type {(key: string, fields: Partial<Pending>) => void} */
function change(key, fields) {
  if (saved(key)) {
    save(PENDING + key, {...saved(key), ...fields});
    page.show();
  }
}

/** @param {string} key */
export const stopWaiting = (key) => change(key, {stopped: true});

/** @type {(key: string, body: Pending['body'], stopped?: boolean) => Promise<void>} with `stopped`, it only undoes an earlier attempt */
export function settle(key, body, stopped) {
  save(PENDING + key, {key, body, stopped, begun: Date.now()});
  return pursue(key, false);
}

/** @type {(key: string, resumed: boolean) => Promise<void>} */
async function pursue(key, resumed) {
  sending.add(key);
  const begunMs = performance.now();
  for (let attempts = 1, purchase; (purchase = saved(key)); attempts++) {
    const repeated = resumed || attempts > 1;
    if (repeated && Date.now() - purchase.begun > PATIENCE_MS) {
      purchase.stopped = true;
      stopWaiting(key);
    }
    const outcome = await attempt(purchase, repeated).catch(() => undefined);
    if (outcome) {
      if (outcome.lines && !receipts().some(({id}) => id === key)) {
        keepNewReceipt({...outcome, lines: outcome.lines, id: key, time: Number(outcome.time), attempts, ms: performance.now() - begunMs}).then(page.show);
      }
      forget(PENDING + key);
      if (purchase.body.confirm) {
        page.tell(purchase, outcome);
      }
    } else {
      change(key, {late: true});
      await new Promise((resume) => setTimeout(resume, Math.max(Math.min(FIRST_PAUSE_MS * 2 ** (attempts - 1), MAX_PAUSE_MS), restMs())));
    }
  }
  sending.delete(key);
  page.show();
}

/** @type {(purchase: Pending, repeated: boolean) => Promise<Outcome & {time?: number, replayed?: boolean}>} rejects if the outcome stays unknown */
async function attempt({key, body, stopped}, repeated) {
  /** @type {(path: string, sent: object) => Promise<Response>} */
  const post = async (path, sent) => {
    const response = await ask(path, {method: 'POST', headers: {'Content-Type': 'application/json', 'Idempotency-Key': key}, body: JSON.stringify(sent)});
    // A token that is no longer valid says nothing about an earlier attempt.
    if (isUndecided(response) || (repeated && response.status === 401)) {
      throw new Error(`status ${response.status}`);
    }
    return response;
  };
  if (stopped) {
    // If a purchase with this key has succeeded, the store answers a reservation with 422. Otherwise the reservation
    // uses up the key, so that no delayed attempt can buy.
    const reservation = await post('/checkouts', {...body, confirm: undefined});
    if (reservation.ok) {
      await post(`/checkouts/${(await reservation.json()).data.id}/release`, {});
    }
    if (reservation.status !== 422 || !body.confirm) {
      return {};
    }
  }
  const response = await post('/checkouts', body);
  if (!response.ok) {
    // With 422, another tab has stopped the purchase.
    return response.status === 422 ? {} : {refusal: await refusalIn(response)};
  }
  return {lines: (await response.json()).data.lines, time: timeOf(response), replayed: response.headers.get('Idempotent-Replayed') === 'true'};
}

/** Continues what other tabs have begun, because they may be closed. */
export const resumePurchases = () => Promise.all(all().filter(({key}) => !sending.has(key)).map(({key}) => pursue(key, true)));

/** @param {typeof page} watching is told of each change, and of each outcome */
export function watchPurchases(watching) {
  page = watching;
  resumePurchases();
  setInterval(resumePurchases, MAX_PAUSE_MS);
}
