// Finds and finishes the tasks of several requests that were interrupted: free sales, and exchanges of release 1.2.0.
//
// The store lists ended checkouts only by their exact customer or reference. All free sales have one
// reference. An exchange has a reference and a customer of its own, so its customers are numbered
// without gaps. The browser remembers how far it has looked, and what was unfinished then.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {quantity} from '../common/format.js';
import {forget, load, save} from '../common/saved.js';
import {readAccount} from './account.js';
import {allowsAmounts, whyNot} from './amounts.js';
import {Failure, ignoring, read, readAll, readPage} from '../common/api.js';
import {FREE_REFERENCE, payersOf, writeOffs} from './counter.js';
import {instruction} from './instructions.js';
import {productLabel} from './labels.js';
import {live} from './live.js';
import {cents, money} from './money.js';
import {restOf, termsOf} from './old-exchange.js';
import {table} from './parts.js';
import {choosePayment} from './payment.js';
import {asking} from './question.js';
import {ticketsNamed} from './units.js';
import {linkTo} from './view.js';
import {isWriting, writeSteps} from './writes.js';

const SAVED = 'office-unfinished';
const PAUSE_MS = 10_000;
/** The most exchanges, and the most free sales, that one reading looks at for the first time. */
const STEP = 20;

/**
 * @typedef {import('../common/api.js').Checkout} Checkout
 * @typedef {{checkout: Checkout, exchangeOf?: number, rest?: import('./old-exchange.js').Rest, writeOffs: import('./writes.js').Step[]}} Task
 * @typedef {{restores: string, exchanges: number, lastFree?: string, open: string[]}} Known
 */

/** @type {(number: number) => Promise<Checkout[]>} several, if colleagues have begun at the same moment */
const exchangesOf = (number) => readAll('/checkouts', {customer: `box-office-exchange-${number}`});

/** @type {(checkout: Checkout) => Promise<Task>} */
async function taskOf(checkout) {
  const terms = termsOf(checkout);
  if (terms) {
    return {checkout, exchangeOf: terms.order, rest: restOf(checkout, terms, await readAccount(terms.order)), writeOffs: []};
  }
  const accounts = [];
  for (const {order_number: number} of writeOffs(checkout).length > 0 ? checkout.lines : []) {
    accounts.push(await readAccount(Number(number)));
  }
  return {checkout, exchangeOf: checkout.exchange_of, writeOffs: writeOffs(checkout, accounts)};
}

/** @param {string} id of a checkout. It comes from an address, so it can be anything */
export async function readTask(id) {
  if (!/^[0-9a-f-]{36}$/.test(id)) {
    throw new Failure(404);
  }
  return taskOf(await read(`/checkouts/${id}`));
}

/** @return {Promise<{tasks: Task[], more: boolean}>} */
async function readUnfinished() {
  const restores = JSON.stringify(await read('/restores'));
  const saved = /** @type {Known | null} */ (load(SAVED));
  /** @type {Known} */
  const before = saved?.restores === restores ? saved : {restores, exchanges: 0, open: []};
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
    if (task && (task.rest || task.writeOffs.length > 0)) {
      tasks.push(task);
    }
  }
  save(SAVED, {...before, exchanges, lastFree: free.data.at(-1)?.id ?? before.lastFree, open: tasks.map(({checkout}) => checkout.id)});
  return {tasks, more: free.next !== undefined || exchanges === before.exchanges + STEP};
}

/** @param {Task} task */
const nameOf = ({checkout, rest}) => (rest ? `Exchange of ${ticketsNamed(rest.units)} of order ${rest.order}` : `Free sale with order ${checkout.lines[0].order_number}`);

/** @param {Task} task */
const stateOf = ({checkout: {state, total}, rest}) => (!rest ? `Up to ${money(total)} still counts as net revenue.`
  : `The new tickets are ${{reserved: 'reserved', confirmed: 'bought'}[state] ?? 'no longer reserved'}.${rest.owed ? ` The old ones are cancelled, with ${money(rest.owed)} owed.` : ' Finish it only if the buyer still wants it.'}`);

export function Unfinished() {
  const tasks = live('unfinished', readUnfinished, {pause: (tookMs, {more}) => (more ? tookMs : Math.max(PAUSE_MS, 5 * tookMs))}).data?.tasks ?? [];
  return tasks.length > 0 && h('section', {class: 'card unfinished', 'aria-labelledby': 'unfinished'}, h('h2', {id: 'unfinished'}, 'Unfinished'), table('Unfinished', [
    {title: 'Task', cell: (task) => h('a', {href: linkTo('sale', {id: task.checkout.id})}, nameOf(task))},
    {title: 'State', cell: stateOf},
  ], tasks, ({checkout}) => checkout.id));
}

/** @param {Task & {user: import('../common/api.js').Access}} props */
export function Remainder({user, ...task}) {
  const {checkout, rest} = task;
  const {ask, question} = asking('remainder');
  const [payer, payers] = choosePayment('If you give it up, pay back by', payersOf(rest?.paidBy, true), rest?.paidBy);
  /** @type {(verb: string, steps: import('./writes.js').Step[], told: string) => unknown} */
  const button = (verb, steps, told) => steps.length > 0 && h(Button, {disabled: !allowsAmounts(), onPress: () => ask({
    title: `${nameOf(task)}: ${verb.toLowerCase()}?`, yes: `${verb} now`, effects: [told, 'This cannot be undone.'],
    onYes: () => writeSteps(steps, {checkout: checkout.id, what: `the ${nameOf(task).toLowerCase()}`, done: `Nothing is left to do. ${told}`}, user),
  })}, verb);
  return !isWriting() && (rest || task.writeOffs.length > 0) && h('div', {class: 'caution task'},
    h('p', {}, `The ${nameOf(task).toLowerCase()} was interrupted. ${stateOf(task)}`, rest?.used && ' A new ticket gets in again, even if the old one was used.'),
    checkout.lines.map((line) => h('p', {}, `${quantity(line.quantity)} × `, productLabel(line.name))),
    Boolean(rest?.owed) && checkout.state !== 'confirmed' && payers,
    h('div', {class: 'actions'}, !rest ? button('Finish it', task.writeOffs, 'The free tickets no longer count as net revenue.')
      : [button('Finish it', rest.finish, instruction(cents(checkout.total) - rest.credit, 'counter')), button('Give it up', rest.giveUp(payer), instruction(-rest.owed, payer))]),
    whyNot('Refunds without paying back'), question);
}
