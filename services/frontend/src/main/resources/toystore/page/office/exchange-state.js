// Decides how far an exchange has come, and which requests finish it. All of that follows from the
// store, so any colleague can continue it.
//
//   1. Reserve the new tickets. The reference names the old ones, and the credit for them.
//   2. Cancel the old tickets, with the amount 0.
//   3. Confirm the new tickets.
//   4. Refund the credit without paying back.
//
// The money moves last. If the reservation ends after step 2, the credit is still on the old order,
// and paying it back is a refund like any other. That refund has the label of step 4, so the store
// accepts only one of the two.

import {amountLeft, cancelledUnits, refundWith, ticketsLeft, worthOf} from './account.js';
import {paymentOf} from './counter.js';
import {cents, decimal, least} from './money.js';
import {packed, unpacked} from './units.js';

const SECONDS = 86_400;
const LONGEST_REFERENCE = 128;
const REFERENCE = /^exchange:(\d{1,15}):([\d,-]+):(\d+\.\d\d)(:used)?$/;

/**
 * @typedef {import('./account.js').Account} Account
 * @typedef {import('../common/api.js').Checkout} Checkout
 * @typedef {import('./writes.js').Step} Step
 * @typedef {{order: number, units: number[], credit: bigint, used: boolean}} Terms with `used`, the old tickets may have been admitted
 * @typedef {'begun' | 'blocked' | 'halfway' | 'owed' | 'finished' | 'repaid' | 'dropped'} Stage
 * @typedef {Terms & {stage: Stage, difference: bigint, steps: Step[], settled?: import('../common/api.js').Refund}} Exchange
 *     the buyer pays a positive `difference`, the `steps` finish it, and `settled` is the refund of its credit
 */

/** @type {Stage[]} */
export const UNFINISHED = ['begun', 'blocked', 'halfway', 'owed'];

/** @type {(account: Account, tickets: number) => bigint} */
export const creditFor = (account, tickets) => (paymentOf(account.order) === 'free' ? 0n : worthOf(account, tickets));

/**
 * @param {Terms} terms
 * @param {import('./basket.js').Contents} basket
 * @param {string} customer
 * @return {Step | undefined} step 1, unless a reference is too short for the numbers of these tickets
 */
export function reservationOf({order, units, credit, used}, {lines, total}, customer) {
  const reference = `exchange:${order}:${packed(units)}:${decimal(credit)}${used ? ':used' : ''}`;
  return reference.length > LONGEST_REFERENCE ? undefined
    : {path: '/checkouts', body: {lines, customer, reference, expected_total: decimal(total), expires_in: SECONDS}};
}

/**
 * @param {{reference?: string}} sold a checkout or one of its orders
 * @return {Terms | undefined} undefined unless the box office has made it for an exchange
 */
export function termsOf({reference = ''}) {
  const [, order, ranges = '', credit, used] = reference.match(REFERENCE) ?? [];
  const units = unpacked(ranges);
  return units.length > 0 ? {order: Number(order), units, credit: cents(credit), used: Boolean(used)} : undefined;
}

/** @param {import('../common/api.js').Refund} refund gives the id of the new checkout, if it is a step of an exchange */
export const exchangeIn = ({once}) => once?.match(/^exchange(?:-amount)?:([0-9a-f-]{36})$/)?.[1];

/** @param {Account} account gives the id of an exchange that has cancelled tickets of it, and has not settled their credit */
export const unsettledExchange = (account) => (amountLeft(account) === 0n || paymentOf(account.order) === 'free' ? undefined
  : account.refunds.map(exchangeIn).find((id) => id && !refundWith(account, `exchange-amount:${id}`)));

/** @type {(terms: Terms, body: object) => Step} */
const refund = ({order}, body) => ({path: `/orders/${order}/cancellations`, body, doneIf: 'already_refunded'});

/** @type {(id: string, terms: Terms, reason: string, payBack: boolean) => Step[]} */
const creditSteps = (id, terms, reason, payBack) =>
  (terms.credit > 0n ? [refund(terms, {quantity: 0, amount: decimal(terms.credit), pay_back: payBack, reason, once: `exchange-amount:${id}`})] : []);

/** @type {(id: string, terms: Terms) => Step[]} steps 2 to 4 */
export const stepsOf = (id, terms) => [
  refund(terms, {
    quantity: terms.units.length, units: terms.units, restock: true, if_unused: !terms.used, amount: '0.00', pay_back: false, reason: 'exchange', once: `exchange:${id}`,
  }),
  {path: `/checkouts/${id}/confirm`, body: {if_expired: 'retry'}},
  ...creditSteps(id, terms, 'exchange', false),
];

/** @type {(id: string) => Step} after it, nobody can confirm the new tickets, not even as a late payment */
export const releaseOf = (id) => ({path: `/checkouts/${id}/release`, body: {}, doneIf: 'expired'});

/** @type {(id: string, exchange: Exchange, payBack: boolean) => Step[]} */
export const repaymentOf = (id, exchange, payBack) => [releaseOf(id), ...creditSteps(id, exchange, 'exchange not finished', payBack)];

/**
 * @param {Checkout} checkout the new one
 * @param {Terms} terms
 * @param {Account} account that of the old order
 * @return {Exchange}
 */
export function exchangeOf({id, state, total}, terms, account) {
  const [cancelled, settled] = [refundWith(account, `exchange:${id}`), refundWith(account, `exchange-amount:${id}`)];
  const gone = cancelledUnits(account);
  const taken = !cancelled && (terms.units.some((unit) => gone.has(unit)) || ticketsLeft(account) < terms.units.length);
  const credit = taken ? 0n : settled ? cents(settled.amount) : least(terms.credit, amountLeft(account));
  const due = !settled && credit > 0n;
  /** @type {Stage} */
  const stage = state === 'reserved' ? cancelled ? 'halfway' : taken ? 'blocked' : 'begun'
    : state === 'confirmed' ? !cancelled && !taken ? 'begun' : due ? 'halfway' : 'finished'
      : !cancelled ? 'dropped' : due ? 'owed' : 'repaid';
  const open = ['begun', 'halfway'].includes(stage) || (stage === 'owed' && state === 'expired');
  return {...terms, credit, stage, settled, difference: cents(total) - credit, steps: open ? stepsOf(id, {...terms, credit}).slice(cancelled ? 1 : 0) : []};
}
