// Tells the cashier what to do with the money.

import {cents, money} from './money.js';

/** @type {Record<string, string>} */
const WAYS = {cash: ' in cash', card: ' by card', free: ' for free', '': ' in the shop'};

/** @param {import('./account.js').Payment[]} payments those that have led to the tickets of an exchange */
export const paymentHistory = (payments) => (payments.length === 0 ? 'This order comes from an exchange of an archived order. Ask the buyer how that was paid.'
  : `This order comes from an exchange. The payments were ${payments.filter(({amount}, i) => i === 0 || amount !== 0n)
    .map(({label, amount}) => `${amount < 0n ? `${money(-amount)} back` : money(amount)}${WAYS[label] ?? ' at the counter'}`).join(', then ')}.`);

/** @type {(amount: bigint, labels: import('./ways.js').Labels) => string} the buyer pays a positive amount */
export function instruction(amount, {paid_by: label, by_card: byCard}) {
  if (byCard) {
    return `Return ${money(byCard)} by card and ${money(-amount - cents(byCard))} in cash.`;
  }
  if (amount < 0n && label === '') {
    return `The shop pays back ${money(-amount)}. Hand out nothing.`;
  }
  const how = {cash: ' in cash', card: ' by card'}[label] ?? '';
  return amount === 0n ? 'There is nothing to collect or to return.' : amount > 0n ? `Collect ${money(amount)}${how}.` : `Return ${money(-amount)}${how}.`;
}

/** @param {import('./refund-plan.js').Wish} wish the shop pays back only what it took */
export function refundInstruction({amount, labels, owed}) {
  const rest = 'This page then shows it as owed, with a button to pay it back.';
  if (labels.paid_by !== '' || owed === 0n) {
    return instruction(-amount, labels);
  }
  return owed === undefined ? `The shop pays back its share of ${money(amount)}, and the counter the rest. ${rest}`
    : `The shop pays back ${money(amount - owed)}, and the counter ${money(owed)}. ${rest}`;
}
