// Turns the form of a refund into its request.

import {amountLeft, paidFor, priceOf, takenFor, ticketsLeft, usualAmount, valueOf, waysOf} from './account.js';
import {payerFields} from './counter.js';
import {cents, decimal, money} from './money.js';
import {Mistake} from './settings.js';
import {labelsFor} from './ways.js';

/**
 * @typedef {object} Wish
 * @property {number} quantity
 * @property {number[]} units the ticked tickets
 * @property {number[]} named those, or the ones that the page has chosen
 * @property {bigint} amount
 * @property {bigint} [value] what was paid for the cancelled tickets, if the amount is more
 * @property {bigint} [owed] the part of the amount that staff took, if it is known
 * @property {boolean} restock
 * @property {import('./ways.js').Labels} labels the empty label stands for the shop
 * @property {number} seen the number of refunds that the order had
 * @property {object} body
 */

/** @type {(account: import('./account.js').Account, units: number[], quantity: number) => {value?: bigint, owed?: bigint, named: number[]}} */
function ticketsIn(account, units, quantity) {
  // Unless tickets are ticked, unused ones go first. The request names them, so that the amount is theirs.
  const tickets = account.tickets.filter(({unit, state}) => (units.length > 0 ? units.includes(unit) : state === 'valid'))
    .sort((a, b) => Math.sign(a.admissions.length) - Math.sign(b.admissions.length) || b.unit - a.unit).slice(0, quantity);
  if (tickets.length === quantity) {
    return {value: paidFor(tickets), owed: takenFor(tickets, 'staff_took'), named: tickets.map(({unit}) => unit).sort((a, b) => a - b)};
  }
  return {value: amountLeft(account) === priceOf(account.order, ticketsLeft(account)) ? usualAmount(account, quantity) : undefined, named: units};
}

/**
 * @param {import('./parts.js').Values} values whose numbers the form has checked
 * @param {number[]} units
 * @param {import('./account.js').Account} account
 * @return {Wish}
 * @throws {Mistake}
 */
export function wishIn(values, units, account, noun = 'ticket') {
  const quantity = units.length || Number(values.units);
  const tickets = ticketsIn(account, units, quantity);
  const [amount, named] = values.amount?.trim() ? [cents(values.amount), units] : [tickets.value, tickets.named];
  if (amount === undefined) {
    throw new Mistake('amount', `This page does not know the value of these ${noun}s. Please enter the amount.`);
  }
  if (amount > amountLeft(account)) {
    throw new Mistake('amount', `This order has only ${money(amountLeft(account))} left.`);
  }
  const paid = paidFor(account.tickets);
  const most = paid !== valueOf(account.tickets) ? (quantity > 0 ? tickets.value : paid) : undefined;
  if (most !== undefined && amount > most) {
    throw new Mistake('amount', `The buyer has paid only ${money(most)} for these ${noun}s. The rest was free.`);
  }
  if (quantity === 0 && amount === 0n) {
    throw new Mistake('amount', `A refund of no ${noun}s needs an amount above 0.`);
  }
  const [restock, seen] = [quantity > 0 && values.restock === 'yes', account.refunds.length];
  const labels = labelsFor(waysOf(account), values.payment ?? '', amount);
  const body = {
    quantity, restock, reason: values.reason || undefined,
    // Two colleagues who refund what they both see send the same label, and the store accepts only one.
    units: named.length ? named : undefined, if_unused: quantity > 0 && !values.used, once: `office:${seen}`,
    amount: decimal(amount), ...payerFields(labels),
  };
  const value = quantity > 0 && amount > (tickets.value ?? amount) ? tickets.value : undefined;
  const owed = takenFor(account.tickets, 'staff_took') === 0n ? 0n : amount === tickets.value ? tickets.owed : undefined;
  return {quantity, units, named, amount, value, owed, restock, labels, seen, body};
}
