// Money as whole cents. A floating-point number would lose cents of large sums.

import {inCurrency} from '../currency.js';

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
