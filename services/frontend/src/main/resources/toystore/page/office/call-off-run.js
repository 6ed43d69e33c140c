// Calls a pool off: closes it, releases its reservations, and refunds its orders. Each step first
// reads what is left to do, so anybody can begin again at any time.

import {newKey} from '../common/purchase.js';
import {restMs} from '../common/requests.js';
import {forget, load, loadAll, save} from '../common/saved.js';
import {readAccount} from './account.js';
import {Failure, forEach, ignoring, post, readAll, unitsLeft} from '../common/api.js';
import {closing, refundFor, stillIn} from './call-off-plan.js';
import {now} from './dates.js';
import {readPlaces} from './doors.js';
import {beginList} from './guests.js';
import {readItem} from './items.js';
import {refresh} from './live.js';
import {show} from './view.js';

const SAVED = 'office-call-off.';
const PAUSE_MS = 1000;
const DRAW_MS = 250;
/** How long one request is repeated. Then a person must decide. */
const PATIENCE_MS = 120_000;
/** How long the run waits for the close, and for the last reservations. */
const SETTLING_MS = 20_000;
/** These refusals say that another cancellation came after the order was read. */
const OVERTAKEN = ['already_refunded', 'too_many', 'too_much'];

/**
 * @typedef {import('./call-off-plan.js').Choice} Choice
 * @typedef {import('../common/api.js').Pool} Pool
 * @typedef {{pool: string, label: string, choices: [string, Choice][]}} Wish
 * @typedef {{step: string, done: number, of: number, ended?: boolean, failure?: Failure}} Run
 */

/** @type {Map<string, Run>} a run goes on while its tab shows another view */
const runs = new Map();

/** @param {string} pool */
export const runOf = (pool) => runs.get(pool);

/** @param {string} pool */
export const savedWish = (pool) => /** @type {Wish | null} */ (load(SAVED + pool));

/** @param {string} pool */
export const forgetWish = (pool) => forget(SAVED + pool);

export const interruptedCallOffs = () => /** @type {Wish[]} */ (loadAll(SAVED)).map(({pool}) => pool);

const pause = () => new Promise((wake) => setTimeout(wake, Math.max(PAUSE_MS, restMs())));

/**
 * @template T
 * @param {() => Promise<T>} attempt
 * @return {Promise<T>}
 */
async function patiently(attempt) {
  for (const begunMs = performance.now(); ; await pause()) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof Failure && (error.passing || OVERTAKEN.includes(error.details.reason ?? ''))) || performance.now() - begunMs > PATIENCE_MS) {
        throw error;
      }
    }
  }
}

/** @type {(name: string) => Promise<Pool | undefined>} undefined if it is retired */
export const readPool = async (name) => /** @type {Pool | undefined} */ (await readItem('pool', name).catch(ignoring(410)));

/**
 * @param {string[]} products
 * @return {Promise<import('../common/api.js').Checkout[]>}
 */
export async function readReservations(products) {
  const names = new Set(products);
  /** @type {import('../common/api.js').Checkout[]} */
  const all = await readAll('/checkouts', {state: 'reserved'});
  return all.filter(({lines}) => lines.some(({name}) => names.has(name)));
}

/** @type {(name: string, user: import('../common/api.js').Access) => Promise<void>} */
async function close(name, user) {
  const pool = await patiently(() => readPool(name));
  if (!pool || pool.state === 'closed') {
    return;
  }
  const [body, key] = [{user: user.name ?? 'box office', changes: [closing(pool, now())]}, newKey()];
  await patiently(() => post('/product-changes', body, key));
  for (const begunMs = performance.now(); ((await patiently(() => readPool(name)))?.state ?? 'closed') !== 'closed'; await pause()) {
    if (performance.now() - begunMs > SETTLING_MS) {
      throw new Failure(409, {message: 'the pool has not closed. Has somebody changed its times?'});
    }
  }
}

/** @type {(wish: Wish, listed: import('../common/api.js').Order, choice: Choice) => Promise<void>} */
const refund = ({label}, listed, choice) => patiently(async () => {
  // After a lost answer, this shows whether the refund was made.
  const account = await readAccount(listed.number);
  if (account.order.placed_at !== listed.placed_at) {
    throw new Failure(409, {message: 'the store was restored from a backup meanwhile'});
  }
  const body = refundFor(account, choice, label)?.body;
  await (body && post(`/orders/${listed.number}/cancellations`, body, newKey()));
});

/** @type {(wish: Wish, user: import('../common/api.js').Access, run: Run) => Promise<void>} */
async function work(wish, user, run) {
  /** @type {<T>(step: string, items: T[], act: (item: T) => Promise<unknown>) => Promise<void>} */
  const each = (step, items, act) => {
    Object.assign(run, {step, done: 0, of: items.length});
    return forEach(items, (item) => act(item).then(() => run.done++));
  };
  const {pool} = wish;
  const choices = new Map(wish.choices);
  await close(pool, user);
  const products = stillIn([...choices.keys()], (await patiently(readPlaces)).products, pool);
  // A basket that was on its way at the close can still become a reservation.
  for (let untilMs; ; await pause()) {
    // Status 409 means that it has expired, or that it was paid, and then its orders are refunded below.
    await each('Releasing reservations', await patiently(() => readReservations(products)),
      ({id}) => patiently(() => post(`/checkouts/${id}/release`, {}, newKey()).catch(ignoring(409))));
    untilMs ??= performance.now() + SETTLING_MS;
    if (!(await patiently(() => readPool(pool)))?.reserved || performance.now() > untilMs) {
      break;
    }
  }
  Object.assign(run, {step: 'Looking for orders', of: 0});
  /** @type {import('../common/api.js').Order[]} */
  const orders = await patiently(async () => readAll('/reports/orders', {pool, after: (await beginList({pool})).after}));
  await each('Refunding orders', orders.filter((order) => unitsLeft(order) > 0), (order) => refund(wish, order, choices.get(order.name) ?? {action: 'keep', each: ''}));
}

/** @type {(wish: Wish, user: import('../common/api.js').Access) => Promise<void>} */
export async function callOff(wish, user) {
  /** @type {Run} */
  const run = {step: 'Closing the pool', done: 0, of: 0};
  runs.set(wish.pool, run);
  save(SAVED + wish.pool, wish);
  const drawing = setInterval(show, DRAW_MS);
  show();
  try {
    await work(wish, user, run);
    forgetWish(wish.pool);
  } catch (error) {
    run.failure = error instanceof Failure ? error : new Failure(400, {message: `the page has a fault: ${error}`});
  }
  clearInterval(drawing);
  run.ended = true;
  show();
  refresh();
}
