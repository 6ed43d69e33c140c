// The requests of a sale at the counter. An order always has the price of its product, so a free
// ticket is sold at that price, and then its whole amount is refunded without paying back.

import {amountLeft, paymentOf, priceOf, takenFor} from './account.js';
import {decimal} from './money.js';

/** @typedef {import('./writes.js').Step} Step */

export const FREE_REFERENCE = 'counter:free';
export const FREE_LABEL = 'free';

/** @param {{customer?: string, reference?: string}} sold gives these without the texts that the box office makes up, which tell a person nothing */
export const buyerOf = ({customer, reference}) => (/^(counter-[0-9a-f-]{12}|box-office-exchange-\d+)$/.test(customer ?? '') ? {} : {customer, reference});

/** @type {(text?: string) => string | undefined} nothing for a shop's random id, which no cashier can use, and which may be a buyer's secret */
export const readable = (text) => (/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text ?? '') ? undefined : text);

/** @param {import('./account.js').Account} account gives the label of its order, unless the shop has taken a part of the money */
export const sellerOf = ({order, tickets}) => (takenFor(tickets, 'shop_took') > 0n ? undefined : order.paid_by);

/** @param {import('./ways.js').Labels} labels of a refund. With the empty label, the store lets the shop pay back what it took */
export const payerFields = (labels) => (labels.paid_by ? {pay_back: false, ...labels} : {});

/** @param {import('./account.js').Account} account is tested for an interrupted free sale, whose refund would pay back what nobody has paid */
export const isUnsettled = (account) => account.order.paid_by === 'free' && !account.exchanged && amountLeft(account) > 0n;

/**
 * @param {import('./basket.js').Contents} basket
 * @param {string} payment the reference repeats it, because lists of orders have only that, and free sales are found by it
 * @param {string} customer a new one, so that no limit counts the earlier sales of the counter
 * @return {Step}
 */
export const saleOf = ({lines, total}, payment, customer) =>
  ({path: '/checkouts', body: {lines, customer, paid_by: payment, reference: `counter:${payment}`, expected_total: decimal(total), confirm: true}});

/**
 * @param {import('../common/api.js').Checkout} checkout
 * @param {import('./account.js').Account[]} [accounts] those of its orders. Without them, the orders are new
 * @return {Step[]} the refunds that a free sale still needs, so that it nets to zero
 */
export function writeOffs(checkout, accounts) {
  const amounts = paymentOf(checkout) !== 'free' || checkout.state !== 'confirmed' || checkout.exchange_of !== undefined ? []
    : accounts?.map((account) => ({number: account.order.number, amount: amountLeft(account)}))
      ?? checkout.lines.map((line) => ({number: line.order_number, amount: priceOf(line, line.quantity)}));
  return amounts.filter(({amount}) => amount > 0n).map(({number, amount}) => ({
    path: `/orders/${number}/cancellations`, proof: checkout.lines.find((line) => line.order_number === number)?.proof, doneIf: 'already_refunded',
    body: {quantity: 0, amount: decimal(amount), pay_back: false, reason: 'free ticket', once: FREE_LABEL},
  }));
}
