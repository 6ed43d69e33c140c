// How money goes back to a buyer who has paid both by card and in cash: first to the card, as far as the card was charged.

import {decimal, least, UNIT} from './money.js';

/** The choice of the card first, and then cash. The pages of earlier releases also recorded such a refund under this label. */
export const BOTH = 'counter';

/** @typedef {{card: bigint, cash: bigint}} Ways what staff have taken in each way, less what they have paid back in it */

/** @type {Ways} */
export const NEITHER = {card: 0n, cash: 0n};

/** @type {(ways: Ways, amount: bigint) => Ways} neither part is more than its way has, so the two can be less than the amount */
export function partsOf(ways, amount) {
  const card = least(amount, ways.card > 0n ? ways.card : 0n);
  return {card, cash: least(amount - card, ways.cash > 0n ? ways.cash : 0n)};
}

/** @type {(ways: Ways, label: string | undefined, amount: bigint) => Ways} a negative amount goes back to the buyer */
export function afterPayment(ways, label, amount) {
  if (label === BOTH && amount < 0n) {
    const {card, cash} = partsOf(ways, -amount);
    return {card: ways.card - card, cash: ways.cash - cash};
  }
  return label === 'card' || label === 'cash' ? {...ways, [label]: ways[label] + amount} : ways;
}

/** @type {(ways: Ways, from: bigint, to: bigint, total: bigint) => Ways} the share of one line of a sale. The shares of all lines lose no cent, and whole yen stay whole */
export function shareOf({card, cash}, from, to, total) {
  const unit = [card, cash].every((amount) => amount % UNIT === 0n) ? UNIT : 1n;
  const share = (/** @type {bigint} */ amount) => (total === 0n ? 0n : (amount / unit * to / total - amount / unit * from / total) * unit);
  return {card: share(card), cash: share(card + cash) - share(card)};
}

/** @type {(ways: Ways, amount: bigint) => string | null} the choice for paying it back, or null if staff took too little by card and in cash */
export function wayBack(ways, amount) {
  const {card, cash} = partsOf(ways, amount);
  return card + cash < amount ? null : card === 0n ? 'cash' : cash === 0n ? 'card' : BOTH;
}

/** @typedef {{paid_by: string, by_card?: string}} Labels the fields of a request. The cashier's instruction follows from them, so the takings agree with it */

/** @type {(ways: Ways, chosen: string, amount: bigint) => Labels} */
export function labelsFor(ways, chosen, amount) {
  const {card} = partsOf(ways, amount);
  if (chosen !== BOTH) {
    return {paid_by: chosen};
  }
  return card === 0n ? {paid_by: 'cash'} : card === amount ? {paid_by: 'card'} : {paid_by: 'cash', by_card: decimal(card)};
}
