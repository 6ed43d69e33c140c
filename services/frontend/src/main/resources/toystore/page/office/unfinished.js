// Finds the tasks of several requests that were interrupted: exchanges, free sales and call-offs.
//
// The store lists ended checkouts only by their exact customer or reference. All free sales have one
// reference. An exchange has a reference and a customer of its own, so its customers are numbered
// without gaps. The browser remembers how far it has looked, and what was unfinished then.

import {h} from '../common/elements.js';
import {countdown} from '../common/format.js';
import {forget, load, save} from '../common/saved.js';
import {readAccount} from './account.js';
import {Failure, ignoring, read, readAll, readPage} from '../common/api.js';
import {interruptedCallOffs} from './call-off-run.js';
import {FREE_REFERENCE, paymentOf, writeOffs} from './counter.js';
import {DAY_MS} from './dates.js';
import {exchangeOf, termsOf, UNFINISHED} from './exchange-state.js';
import {live} from './live.js';
import {money} from './money.js';
import {badge, table, userText} from './parts.js';
import {ticketsNamed} from './units.js';
import {linkTo} from './view.js';

const SAVED = 'office-unfinished';
const PAUSE_MS = 10_000;
/** The most exchanges, and the most free sales, that one reading looks at for the first time. */
const STEP = 20;

/**
 * @typedef {import('../common/api.js').Checkout} Checkout
 * @typedef {{checkout: Checkout, exchange?: import('./exchange-state.js').Exchange, old?: import('../common/api.js').Order, writeOffs: import('./writes.js').Step[]}} Task
 * @typedef {{restores: string, sinceMs: number, exchanges: number, lastFree?: string, open: string[]}} Known
 */

/** @param {number} number from 1 */
export const exchangeCustomer = (number) => `box-office-exchange-${number}`;

/** @type {(number: number) => Promise<Checkout[]>} several, if colleagues have begun at the same moment */
const exchangesOf = (number) => readAll('/checkouts', {customer: exchangeCustomer(number)});

const known = () => /** @type {Known | null} */ (load(SAVED));

/**
 * @param {number} count an earlier result. A restore can have lowered it
 * @return {Promise<number>} how many numbers the exchanges have taken
 */
export async function countExchanges(count = known()?.exchanges ?? 0) {
  while (count > 0 && (await exchangesOf(count)).length === 0) {
    count--;
  }
  while ((await exchangesOf(count + 1)).length > 0) {
    count++;
  }
  return count;
}

/**
 * @param {Checkout} checkout
 * @return {Promise<Task>}
 */
async function taskOf(checkout) {
  const terms = termsOf(checkout);
  if (terms) {
    const account = await readAccount(terms.order);
    return {checkout, exchange: exchangeOf(checkout, terms, account), old: account.order, writeOffs: []};
  }
  const accounts = [];
  for (const {order_number: number} of paymentOf(checkout) === 'free' && writeOffs(checkout).length > 0 ? checkout.lines : []) {
    accounts.push(await readAccount(Number(number)));
  }
  return {checkout, writeOffs: writeOffs(checkout, accounts)};
}

/** @param {string} id of a checkout. It comes from an address, so it can be anything */
export async function readTask(id) {
  if (!/^[0-9a-f-]{36}$/.test(id)) {
    throw new Failure(404);
  }
  return taskOf(await read(`/checkouts/${id}`));
}

/** @return {Promise<{tasks: Task[], more: boolean}>} */
export async function readUnfinished() {
  const restores = JSON.stringify(await read('/restores'));
  const saved = known();
  /** @type {Known} */
  const before = saved?.restores === restores ? saved : {restores, sinceMs: 0, exchanges: 0, open: []};
  // A request that was repeated much later can have an old number, so the numbers are read anew each day.
  if (Math.abs(Date.now() - before.sinceMs) > DAY_MS) {
    Object.assign(before, {sinceMs: Date.now(), exchanges: 0});
  }
  let {exchanges} = before;
  const found = exchanges > 0 ? await exchangesOf(exchanges) : [];
  const free = await readPage('/checkouts', {reference: FREE_REFERENCE, after: before.lastFree, limit: STEP}).catch(ignoring(404));
  if (!free || (exchanges > 0 && found.length === 0)) {
    // Another store has this address now.
    forget(SAVED);
    return {tasks: [], more: true};
  }
  for (let next; exchanges < before.exchanges + STEP && (next = await exchangesOf(exchanges + 1)).length > 0; exchanges++) {
    found.push(...next);
  }
  const tasks = [];
  /** @type {Map<string, Checkout>} */
  const listed = new Map([...found, ...free.data].map((checkout) => [checkout.id, checkout]));
  for (const id of new Set([...before.open, ...listed.keys()])) {
    const checkout = listed.get(id);
    // Nothing can be done about an archived order.
    const task = await (checkout ? taskOf(checkout) : readTask(id)).catch(ignoring(404, 410));
    if (task && (task.exchange ? UNFINISHED.includes(task.exchange.stage) : task.writeOffs.length > 0)) {
      tasks.push(task);
    }
  }
  save(SAVED, {...before, exchanges, lastFree: free.data.at(-1)?.id ?? before.lastFree, open: tasks.map(({checkout}) => checkout.id)});
  return {tasks, more: free.next !== undefined || exchanges === before.exchanges + STEP};
}

/** @param {Task} task */
const rowOf = ({checkout: {id, expires_in: seconds, lines, total}, exchange}) => (!exchange ? {
  href: linkTo('sale', {id}), task: `Free sale with order ${lines[0].order_number}`, state: `Up to ${money(total)} still counts as net revenue.`,
} : {
  href: linkTo('exchange', {id}), task: `Exchange of ${ticketsNamed(exchange.units)} of order ${exchange.order}`,
  state: exchange.stage === 'owed' ? [badge('late', `${money(exchange.credit)} owed`), ' The old tickets are cancelled, and the new ones are no longer reserved.']
    : seconds === undefined ? 'The new tickets are bought, but the old order is not settled.' : `The new tickets are reserved for ${countdown(seconds)}.`,
});

export function Unfinished() {
  const {data} = live('unfinished', readUnfinished, {pause: (tookMs, {more}) => (more ? tookMs : Math.max(PAUSE_MS, 5 * tookMs))});
  const rows = [
    ...interruptedCallOffs().map((pool) => ({href: linkTo('call-off', {pool}), task: ['Call-off of ', userText(pool)], state: 'It began in this browser, and has not ended.'})),
    ...data?.tasks.map(rowOf) ?? [],
  ];
  return rows.length > 0 && h('section', {class: 'card unfinished', 'aria-labelledby': 'unfinished'}, h('h2', {id: 'unfinished'}, 'Unfinished'), table('Unfinished', [
    {title: 'Task', cell: ({href, task}) => h('a', {href}, task)},
    {title: 'State', cell: ({state}) => state},
  ], rows, ({href}) => href));
}
