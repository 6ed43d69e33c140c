// An order with its refunds. A refund can have any amount, so money never follows from cancelled units.

import {isNotUpgraded, readAll, readOrders} from '../common/api.js';
import {cents, decimal, least, sum} from './money.js';

/**
 * @typedef {import('../common/api.js').Order} Order
 * @typedef {import('../common/api.js').Refund} Refund
 * @typedef {{order: Order, refunds: Refund[], upgraded?: boolean}} Account until a store is `upgraded`, it has neither tickets nor amounts
 */

/**
 * @param {number} number
 * @return {Promise<Refund[]>}
 */
export const readRefunds = (number) => readAll(`/orders/${number}/cancellations`, {view: 'all'});

/**
 * @param {number} number
 * @return {Promise<Account>}
 */
export async function readAccount(number) {
  const [order] = await readOrders(`/orders/${number}`);
  try {
    return {order, refunds: await readRefunds(number), upgraded: true};
  } catch (error) {
    if (!isNotUpgraded(error)) {
      throw error;
    }
    const refunds = await readAll(`/orders/${number}/cancellations`);
    return {order, refunds: refunds.map((refund) => ({...refund, amount: decimal(priceOf(order, refund.quantity)), pay_back: true})), upgraded: false};
  }
}

/** @type {(order: {unit_price: string}, tickets: number) => bigint} */
export const priceOf = (order, tickets) => BigInt(tickets) * cents(order.unit_price);

/** @param {Account} account */
export const ticketsLeft = ({order, refunds}) => refunds.reduce((left, refund) => left - refund.quantity, order.quantity);

/** @param {Account} account */
export const amountRefunded = ({refunds}) => sum(refunds.map(({amount}) => cents(amount)));

/** @param {Account} account */
export const amountLeft = (account) => priceOf(account.order, account.order.quantity) - amountRefunded(account);

/** @type {(account: Account, tickets: number) => bigint} what the store refunds for some tickets, unless it is told an amount */
export const usualAmount = (account, tickets) => least(priceOf(account.order, tickets), amountLeft(account));

/** @type {(account: Account, tickets: number) => bigint} their price, less their part of the amounts that were refunded */
export const worthOf = (account, tickets) =>
  least(usualAmount(account, tickets), amountLeft(account) * BigInt(tickets) / BigInt(Math.max(1, ticketsLeft(account))));

/** @type {(account: Account, label: string) => Refund | undefined} */
export const refundWith = ({refunds}, label) => refunds.find(({once}) => once === label);

/** @param {Account} account */
export const cancelledUnits = ({refunds}) => new Set(refunds.flatMap(({units = []}) => units));
