// Money as whole cents. A floating-point number would lose cents of large sums.

import {inCurrency} from '../common/currency.js';

/** The attributes of a field for money. */
export const AMOUNT = {inputMode: 'decimal', pattern: ' *\\d{1,8}([.,]\\d{1,2})? *', title: 'An amount such as 39.50'};

/** @param {string} typed */
export const isAmount = (typed) => new RegExp(`^${AMOUNT.pattern}$`).test(typed);

/** @param {bigint[]} amounts */
export const sum = (amounts) => amounts.reduce((all, amount) => all + amount, 0n);

/** @type {(a: bigint, b: bigint) => bigint} */
export const least = (a, b) => (a < b ? a : b);

/** @param {string} text such as 39.50, 39,5 or -4 */
export function cents(text) {
  const [whole, fraction = ''] = text.trim().split(/[.,]/);
  return BigInt(whole + fraction.padEnd(2, '0'));
}

/**
 * @param {bigint} amount
 * @return {string} such as -1234.50
 */
export const decimal = (amount) => `${amount < 0n ? '-' : ''}${String(amount < 0n ? -amount : amount).padStart(3, '0').replace(/..$/, '.$&')}`;

/** @param {bigint | string} amount cents, or a decimal number as the store writes it */
export const money = (amount) => inCurrency(typeof amount === 'string' ? amount : decimal(amount));

/**
 * @param {number} units
 * @param {string} unitPrice
 */
export const worth = (units, unitPrice) => money(BigInt(units) * cents(unitPrice));
