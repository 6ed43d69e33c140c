// Decides what calling off a pool does to each order. `toyctl pool call-off` has the same rules and
// the same label, so each can continue what the other has begun.

import {amountLeft, refundWith, ticketsLeft, usualAmount} from './account.js';
import {paymentOf} from './counter.js';
import {cents, decimal, isAmount, least, sum} from './money.js';

const LABEL_START = 'call-off:';
const LABEL_BYTES = 16;
/** If the store's leader has a clock that is behind, it must not open the pool for a moment. */
const LONG_AGO_MS = 86_400_000;

/**
 * @typedef {import('./account.js').Account} Account
 * @typedef {{action: '' | 'cancel' | 'amount' | 'keep', each: string}} Choice for one product; `each` is the amount for a ticket, as it was typed
 * @typedef {{orders: number, tickets: number, amount: bigint}} Part
 * @typedef {object} Plan
 * @property {Part} open the orders that have tickets, and no refund of this call-off yet
 * @property {Part} due those of them that the choice refunds
 * @property {Part} done
 * @property {bigint} byHand how much of `due` and `done` was paid at the counter or by an exchange
 */

/** @param {string} pool its name as the store has it */
export async function labelOf(pool) {
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(pool)), 0, LABEL_BYTES);
  return LABEL_START + [...hash].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * @param {import('../common/api.js').Pool} pool
 * @param {number} nowMs
 * @return {object} the change that closes it. The store refuses a close that is not after the opening
 */
export function closing({name, state, opens_at: opens}, nowMs) {
  const [rules, ms] = state === 'upcoming' ? [{opens_at: 'none'}, nowMs - LONG_AGO_MS] : [{}, Math.max(nowMs, opens ? Date.parse(opens) + 1 : 0)];
  return {action: 'set', name, ...rules, closes_at: new Date(ms).toISOString()};
}

/**
 * @param {string[]} names the products of a call-off, also those that only its orders name
 * @param {import('../common/api.js').Product[]} products those on sale
 * @param {string} pool
 * @return {string[]} without those that have moved to another pool, whose buyers keep their reservations
 */
export function stillIn(names, products, pool) {
  const moved = new Set(products.filter(({uses = []}) => uses.every(({name}) => name !== pool)).map(({name}) => name));
  return names.filter((name) => !moved.has(name));
}

/** @param {Choice} choice */
export const isComplete = ({action, each}) => (action === 'amount' ? isAmount(each) && cents(each) > 0n : action !== '');

/**
 * @param {Account} account
 * @param {Choice} choice
 * @param {string} label
 * @return {{amount: bigint, body: object} | undefined} the cancellation that the order still needs
 */
export function refundFor(account, choice, label) {
  const tickets = ticketsLeft(account);
  if (tickets === 0 || refundWith(account, label) || choice.action === 'keep' || !isComplete(choice)) {
    return undefined;
  }
  const amount = choice.action === 'cancel' ? usualAmount(account, tickets) : least(cents(choice.each) * BigInt(tickets), amountLeft(account));
  // A free ticket has an amount only if its sale was interrupted. Nobody has paid that.
  const common = {reason: 'called off', once: label, ...paymentOf(account.order) === 'free' && amount > 0n && {pay_back: false}};
  if (choice.action === 'cancel') {
    // The pool is closed by now, but a pass also has places on other evenings.
    return {amount, body: {quantity: tickets, restock: true, ...common}};
  }
  return amount > 0n ? {amount, body: {quantity: 0, amount: decimal(amount), restock: false, ...common}} : undefined;
}

/**
 * @param {Account[]} accounts those of one product
 * @param {string} label
 * @return {Choice | undefined} what somebody has chosen for it in an earlier run
 */
export function earlierChoice(accounts, label) {
  const made = accounts.flatMap((account) => refundWith(account, label) ?? []);
  if (made.length === 0 || made.some(({quantity}) => quantity > 0)) {
    return made[0] && {action: 'cancel', each: ''};
  }
  // An order with little money left has got less than the others.
  return {action: 'amount', each: decimal(made.map(({amount, remaining}) => cents(amount) / BigInt(remaining || 1)).reduce((a, b) => (a > b ? a : b)))};
}

/**
 * @param {Account[]} accounts those of one product
 * @param {Choice} choice
 * @param {string} label
 * @return {boolean} whether the choice refunds an order that the call-off of another pool has refunded too
 */
export const refundsAgain = (accounts, choice, label) =>
  accounts.some((account) => account.refunds.some(({once}) => once?.startsWith(LABEL_START)) && (refundFor(account, choice, label)?.amount ?? 0n) > 0n);

/**
 * @param {string | undefined} price undefined if the seller must choose, as for a product that is retired or has left the pool
 * @param {string[]} places where its tickets are admitted
 * @param {string} pool
 * @param {boolean} amounts whether the store allows them
 * @return {Choice} what the form has at first
 */
export function usualChoice(price, places, pool, amounts) {
  if (price === undefined || places.length <= 1) {
    return {action: price === undefined ? '' : 'cancel', each: ''};
  }
  const share = cents(price) / BigInt(places.length);
  return amounts && places.includes(pool) && share > 0n ? {action: 'amount', each: decimal(share)} : {action: '', each: ''};
}

/** @param {{tickets: number, amount: bigint}[]} orders */
const partOf = (orders) => ({orders: orders.length, tickets: orders.reduce((all, {tickets}) => all + tickets, 0), amount: sum(orders.map(({amount}) => amount))});

/**
 * @param {Account[]} accounts
 * @param {(product: string) => Choice} choiceOf
 * @param {string} label
 * @return {Plan}
 */
export function planOf(accounts, choiceOf, label) {
  const open = accounts.filter((account) => ticketsLeft(account) > 0 && !refundWith(account, label));
  const due = open.flatMap((account) => {
    const refund = refundFor(account, choiceOf(account.order.name), label);
    return refund ? [{order: account.order, tickets: ticketsLeft(account), amount: refund.amount}] : [];
  });
  const done = accounts.flatMap((account) => {
    const made = refundWith(account, label);
    return made ? [{order: account.order, tickets: made.quantity || made.remaining, amount: cents(made.amount)}] : [];
  });
  return {
    open: partOf(open.map((account) => ({tickets: ticketsLeft(account), amount: amountLeft(account)}))), due: partOf(due), done: partOf(done),
    byHand: partOf([...due, ...done].filter(({order}) => /^(counter:(cash|card)(:|$)|exchange:)/.test(order.reference ?? ''))).amount,
  };
}
