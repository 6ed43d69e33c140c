// What is left of an exchange that the box office of release 1.2.0 began. That page reserved the new tickets, cancelled the
// old ones with the amount 0, confirmed, and then refunded their credit. Its labels in `once` keep each refund from counting twice.

import {amountLeft, cancelledUnits, refundWith, ticketsLeft} from './account.js';
import {payerFields} from './counter.js';
import {cents, decimal, least} from './money.js';
import {unpacked} from './units.js';

/**
 * @typedef {import('./account.js').Account} Account
 * @typedef {import('./writes.js').Step} Step
 * @typedef {{order: number, units: number[], credit: bigint, used: boolean}} Terms with `used`, the old tickets may have been admitted
 * @typedef {Terms & {paidBy?: string, owed: bigint, finish: Step[], giveUp: (payer: string) => Step[]}} Rest giving up refunds what is `owed`. An impossible way has no steps
 */

/** @type {(checkout: import('../common/api.js').Checkout) => Terms | undefined} */
export function termsOf({reference = '', exchange_of: exchangeOf}) {
  const [, order, ranges = '', credit, used] = reference.match(/^exchange:(\d{1,15}):([\d,-]+):(\d+\.\d\d)(:used)?$/) ?? [];
  const units = unpacked(ranges);
  return units.length > 0 && exchangeOf === undefined ? {order: Number(order), units, credit: cents(credit), used: Boolean(used)} : undefined;
}

/** @param {Account} account gives the id of an exchange that has cancelled tickets of it, and has not settled their credit */
export const unsettledExchange = (account) => (amountLeft(account) === 0n || account.order.paid_by === 'free' ? undefined
  : account.refunds.map(({once}) => once?.match(/^exchange:([0-9a-f-]{36})$/)?.[1]).find((id) => id && !refundWith(account, `exchange-amount:${id}`)));

/** @type {(checkout: import('../common/api.js').Checkout, terms: Terms, old: Account) => Rest | undefined} undefined if nothing is left */
export function restOf({id, state}, terms, old) {
  const {order, units, used} = terms;
  const [cancelled, gone] = [refundWith(old, `exchange:${id}`), cancelledUnits(old)];
  const valid = !units.some((unit) => gone.has(unit)) && ticketsLeft(old) >= units.length;
  const credit = refundWith(old, `exchange-amount:${id}`) ? 0n : least(terms.credit, amountLeft(old));
  const owed = cancelled ? credit : 0n;
  /** @type {(body: object) => Step[]} */
  const refund = (body) => [{path: `/orders/${order}/cancellations`, body, proof: old.order.proof, doneIf: 'already_refunded'}];
  /** @type {(amount: bigint, payer: string, reason: string) => Step[]} */
  const settle = (amount, payer, reason) => (amount > 0n ? refund({quantity: 0, amount: decimal(amount), pay_back: !payer, ...payerFields(payer), reason, once: `exchange-amount:${id}`}) : []);
  const finish = state === 'released' || !(cancelled || valid) ? [] : [
    ...cancelled ? [] : refund({quantity: units.length, units, restock: true, if_unused: !used, amount: '0.00', pay_back: false, reason: 'exchange', once: `exchange:${id}`}),
    {path: `/checkouts/${id}/confirm`, body: {if_expired: 'retry'}},
    // The takings count the new tickets under this label too, so it shows the difference.
    ...settle(credit, 'counter', 'exchange'),
  ];
  /** @type {Rest['giveUp']} after the release, nobody can confirm the new tickets, not even as a late payment */
  const giveUp = (payer) => (state === 'confirmed' ? [] : [{path: `/checkouts/${id}/release`, body: {}, doneIf: 'expired'}, ...settle(owed, payer, 'exchange not finished')]);
  return state === 'reserved' || owed > 0n || (state === 'confirmed' && valid) ? {...terms, paidBy: old.order.paid_by, credit, owed, finish, giveUp} : undefined;
}
