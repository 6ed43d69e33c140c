// Money as whole cents. A floating-point number would lose cents of large sums.

import {inCurrency} from '../common/currency.js';

/** The smallest unit of the store's currency in cents, which is 100 for the yen. The front end puts it into the document. */
export const UNIT = BigInt(globalThis.document?.querySelector('meta[name=unit-cents]')?.getAttribute('content') ?? 1);

export const EXAMPLE = UNIT > 1n ? '3950' : '39.50';

/** The attributes of a field for money. It refuses a mark between thousands, because 1.200 can mean two amounts. */
export const AMOUNT = UNIT > 1n
  ? {inputMode: 'numeric', pattern: ' *\\d{1,8} *', title: `A whole amount such as ${EXAMPLE}, with digits only`}
  : {inputMode: 'decimal', pattern: ' *\\d{1,8}([.,]\\d{1,2})? *', title: `An amount such as ${EXAMPLE}, without a mark between thousands`};

/** @param {string} price as the store writes it. The result is what a person would type */
export const typable = (price) => (UNIT > 1n ? price.replace(/\.00$/, '') : price);

/** @param {string} [stored] gives the attributes of a field in which this price can stay, even if it has a fraction of a yen */
export const priceField = (stored) => (stored ? {...AMOUNT, pattern: `(?:${AMOUNT.pattern}|${stored.replace('.', '\\.')})`} : AMOUNT);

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
