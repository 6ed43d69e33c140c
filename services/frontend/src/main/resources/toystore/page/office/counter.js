// The requests of a sale at the counter. An order always has the price of its product, so a free
// ticket is sold at that price, and then its whole amount is refunded without paying back.

import {amountLeft, priceOf} from './account.js';
import {decimal} from './money.js';

/**
 * @typedef {'cash' | 'card' | 'free'} Payment
 * @typedef {import('./writes.js').Step} Step
 */

export const FREE_REFERENCE = 'counter:free';
export const FREE_LABEL = 'free';

/** @type {(sold: {reference?: string}) => Payment | undefined} */
export const paymentOf = ({reference = ''}) => /** @type {Payment | undefined} */ (reference.match(/^counter:(cash|card|free)(:|$)/)?.[1]);

/**
 * @param {import('./basket.js').Contents} basket
 * @param {Payment} payment
 * @param {string} customer a new one, so that no limit counts the earlier sales of the counter
 * @return {Step}
 */
export const saleOf = ({lines, total}, payment, customer) =>
  ({path: '/checkouts', body: {lines, customer, reference: `counter:${payment}`, expected_total: decimal(total), confirm: true}});

/**
 * @param {import('../common/api.js').Checkout} checkout
 * @param {import('./account.js').Account[]} [accounts] those of its orders. Without them, the orders are new
 * @return {Step[]} the refunds that a free sale still needs, so that it nets to zero
 */
export function writeOffs(checkout, accounts) {
  const amounts = paymentOf(checkout) !== 'free' || checkout.state !== 'confirmed' ? []
    : accounts?.map((account) => ({number: account.order.number, amount: amountLeft(account)}))
      ?? checkout.lines.map((line) => ({number: line.order_number, amount: priceOf(line, line.quantity)}));
  return amounts.filter(({amount}) => amount > 0n).map(({number, amount}) => ({
    path: `/orders/${number}/cancellations`, doneIf: 'already_refunded',
    body: {quantity: 0, amount: decimal(amount), pay_back: false, reason: 'free ticket', once: FREE_LABEL},
  }));
}
