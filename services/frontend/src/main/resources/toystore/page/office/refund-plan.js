// Turns the form of a refund into its request.

import {amountLeft, usualAmount, worthOf} from './account.js';
import {cents, decimal, money} from './money.js';
import {Mistake} from './settings.js';

/**
 * @typedef {object} Wish
 * @property {number} quantity
 * @property {number[]} units the ticked tickets
 * @property {bigint} amount
 * @property {boolean} restock
 * @property {boolean} payBack
 * @property {number} seen the number of refunds that the order had
 * @property {object} body
 */

/**
 * @param {import('./parts.js').Values} values whose numbers the form has checked
 * @param {number[]} units
 * @param {import('./account.js').Account} account
 * @param {boolean} amounts whether the store allows them
 * @return {Wish}
 * @throws {Mistake}
 */
export function wishIn(values, units, account, amounts) {
  const quantity = units.length || Number(values.units);
  const amount = !amounts ? usualAmount(account, quantity) : values.amount?.trim() ? cents(values.amount) : worthOf(account, quantity);
  if (amount > amountLeft(account)) {
    throw new Mistake('amount', `This order has only ${money(amountLeft(account))} left.`);
  }
  if (quantity === 0 && amount === 0n) {
    throw new Mistake('amount', 'Without a ticket, a refund needs an amount above 0.');
  }
  const [restock, payBack, seen] = [quantity > 0 && values.restock === 'yes', !amounts || values.payer !== 'counter', account.refunds.length];
  const body = {
    quantity, restock, reason: values.reason || undefined,
    // Two colleagues who refund what they both see send the same label, and the store accepts only one.
    ...account.upgraded && {units: units.length ? units : undefined, if_unused: quantity > 0 && !values.used, once: `office:${seen}`},
    ...amounts && {amount: decimal(amount), pay_back: payBack},
  };
  return {quantity, units, amount, restock, payBack, seen, body};
}
