// An order with its refunds. A refund can have any amount, so money never follows from cancelled units.

import {ignoring, read, readAll, readOrders} from '../common/api.js';
import {cents, least, sum} from './money.js';
import {MAX_NAMED} from './units.js';
import {afterPayment, BOTH, NEITHER, partsOf, shareOf} from './ways.js';

/**
 * @typedef {import('../common/api.js').Order} Order
 * @typedef {import('../common/api.js').Refund} Refund
 * @typedef {import('../common/api.js').Ticket} Ticket
 * @typedef {{label: string, amount: bigint}} Payment negative if the buyer got money back. The shop has the empty label
 * @typedef {import('./ways.js').Ways} Ways
 * @typedef {{order: Order, refunds: Refund[], tickets: Ticket[], exchanged?: boolean, payments?: Payment[], ways?: Ways}} Account with the first 1,000 tickets.
 *     `exchanged` marks an order with a label that has come from an exchange, so that the label says only how the difference was paid.
 *     Only an order from an exchange has `payments` and `ways`. They are empty if an earlier order is archived
 */

/** @type {(sold: {paid_by?: string, reference?: string}) => string | undefined} lists of orders have only the reference */
export const paymentOf = (sold) => sold.paid_by ?? (sold.reference?.startsWith('exchange:') ? 'counter' : sold.reference?.match(/^counter:(cash|card|free)(:|$)/)?.[1]);

/** @param {import('../common/api.js').Checkout} checkout gives the order whose tickets it replaces. Release 1.2.0 stored that in the reference */
export function exchangeOf({exchange_of: order, reference = ''}) {
  const stored = reference.match(/^exchange:(\d{1,15}):/);
  return order ?? (stored ? Number(stored[1]) : undefined);
}

/**
 * @param {number} number
 * @return {Promise<Refund[]>}
 */
export const readRefunds = (number) => readAll(`/orders/${number}/cancellations`);

/** @type {(refunds: Refund[], checkout: string) => {given: bigint, byCard: bigint}} what the old tickets gave to an exchange, and what it returned by card beside its own label */
export function handedIn(refunds, checkout) {
  const first = refunds.find((refund) => refund.exchanged_for === checkout);
  const part = first && refunds.find((refund) => refund.part_of === first.number && refund.paid_by === 'card');
  return {given: cents(first?.amount ?? '0'), byCard: cents(part?.amount ?? '0')};
}

/** @type {(number: number, refunds: Refund[], taken: Ways, exchange?: string) => Promise<Ways>} what is left now, or just before that exchange */
async function readWaysLeft(number, refunds, taken, exchange) {
  /** @type {Refund[]} */
  const payouts = refunds.some((refund) => refund.paid_by === 'owed') ? (await read(`/orders/${number}/payouts`)).payouts : [];
  // What an exchange has returned by card comes before the exchange itself, which passes on only the rest.
  const all = [...refunds, ...payouts].sort((a, b) => Date.parse(a.time ?? '') - Date.parse(b.time ?? '') || (b.part_of ?? 0) - (a.part_of ?? 0));
  return all.slice(0, exchange ? all.findIndex((refund) => refund.exchanged_for === exchange) : undefined)
    .reduce((ways, refund) => afterPayment(ways, refund.exchanged_for ? BOTH : refund.counts_under ?? refund.paid_by, -cents(refund.amount)), taken);
}

/** @type {(ways: Ways, checkout: import('../common/api.js').Checkout, number: number) => Ways} */
function waysOfOrder(ways, {lines, total}, number) {
  const upTo = (/** @type {number} */ end) => sum(lines.filter((line) => Number(line.order_number) < end).map((line) => priceOf(line, line.quantity)));
  return shareOf(ways, upTo(number), upTo(number + 1), cents(total));
}

/**
 * Follows exchanges back to the first sale.
 *
 * @param {import('../common/api.js').Checkout} checkout
 * @param {number} number one of its orders
 * @param {bigint} credit the value of its tickets that went into the next exchange
 * @return {Promise<{payments: Payment[], ways: Ways}>} the oldest payment comes first. `ways` is the order's share, before its refunds
 */
async function readPayments(checkout, number, credit = 0n) {
  const [old, label] = [checkout.exchange_of, paymentOf(checkout) ?? ''];
  if (old === undefined) {
    return {payments: [{label, amount: credit}], ways: waysOfOrder(afterPayment(NEITHER, label, cents(checkout.total)), checkout, number)};
  }
  const [[order], refunds] = [await readOrders(`/orders/${old}`), await readRefunds(old)];
  const {given, byCard} = handedIn(refunds, checkout.id);
  const earlier = order.checkout ? await readPayments(await read(`/checkouts/${order.checkout}`), old, given + byCard) : {payments: [{label: '', amount: given + byCard}], ways: NEITHER};
  const [carried, amount] = [partsOf(await readWaysLeft(old, refunds, earlier.ways, checkout.id), given), cents(checkout.total) - given];
  return {payments: [...earlier.payments, {label: 'card', amount: -byCard}, {label, amount}], ways: waysOfOrder(afterPayment(carried, label, amount), checkout, number)};
}

/**
 * @param {number} number
 * @return {Promise<Account>}
 */
export async function readAccount(number) {
  const [order] = await readOrders(`/orders/${number}`);
  // The refunds are read first. If a colleague refunds between these reads, the page's next refund has an outdated label `once`,
  // which the store refuses, instead of an outdated value.
  const [refunds, tickets] = [await readRefunds(number), await read(`/orders/${number}/tickets`, {limit: MAX_NAMED}, order.proof)];
  const label = tickets[0]?.paid_by ?? paymentOf(order);
  const checkout = order.checkout && (label || takenFor(tickets, 'staff_took') > 0n) ? await read(`/checkouts/${order.checkout}`) : {};
  const past = checkout.exchange_of === undefined ? undefined : await readPayments(checkout, number).catch(ignoring(410)) ?? {payments: [], ways: NEITHER};
  return {
    order: {...order, paid_by: label}, refunds, tickets,
    exchanged: Boolean(label && past), payments: past?.payments, ways: past && await readWaysLeft(number, refunds, past.ways),
  };
}

/** @type {(order: Order, units: number[]) => Promise<Ticket[]>} those of these ascending units that the order has */
export async function readTickets(order, units) {
  const {number, proof} = order;
  const [first, ...rest] = units;
  /** @type {Ticket[]} */
  const page = first ? await read(`/orders/${number}/tickets`, {after: `${number}-${first - 1}`, limit: MAX_NAMED}, proof) : [];
  return page.length === 0 ? [] : [...page.filter(({unit}) => units.includes(unit)), ...await readTickets(order, rest.filter((unit) => unit >= first + MAX_NAMED))];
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

/** @param {Ticket[]} tickets */
export const valueOf = (tickets) => sum(tickets.map(({value = '0'}) => cents(value)));

/** @type {(tickets: Ticket[], field: 'shop_took' | 'staff_took') => bigint} */
export const takenFor = (tickets, field) => sum(tickets.map((ticket) => cents(ticket[field] ?? '0')));

/** @param {Ticket[]} tickets gives their value without what was free */
export const paidFor = (tickets) => takenFor(tickets, 'shop_took') + takenFor(tickets, 'staff_took');

/** @param {Account} [account] is missing for an archived order. Without an exchange, an order was paid in one way */
export const waysOf = (account) => account?.ways ?? afterPayment(NEITHER, account?.order.paid_by, account ? priceOf(account.order, account.order.quantity) : 0n);

/** @param {Account} account gives the most that a refund can return */
export const paidLeft = (account) => amountLeft(account) - valueOf(account.tickets) + paidFor(account.tickets);

/** @param {Account} account */
export const cancelledUnits = ({refunds}) => new Set(refunds.flatMap(({units = []}) => units));
