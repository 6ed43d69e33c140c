// One order: what was bought, what is left, what the counter owes, its tickets, and its refunds.

import {h} from '../common/elements.js';
import {quantity} from '../common/format.js';
import {amountLeft, amountRefunded, readAccount, ticketsLeft, waysOf} from './account.js';
import {read} from '../common/api.js';
import {buyerOf, FREE_LABEL, isUnsettled, readable} from './counter.js';
import {timeText} from './dates.js';
import {instruction} from './instructions.js';
import {capital, eveningLabel, nounOf, productLabel} from './labels.js';
import {live} from './live.js';
import {cents, money, sum, worth} from './money.js';
import {empty, facts, loaded, paged, Submit, table, tiles, Title, userText} from './parts.js';
import {chooseRepayment, paymentName, paymentNote, UNRECORDED} from './payment.js';
import {asking} from './question.js';
import {Refund} from './refund.js';
import {Tickets} from './tickets.js';
import {inWords, packed} from './units.js';
import {linkTo} from './view.js';
import {BOTH, labelsFor} from './ways.js';
import {isWriting, write} from './writes.js';

const PAGE = 20;

/**
 * @typedef {import('../common/api.js').Order} Order
 * @typedef {{owed: string, proof?: string, payouts: {amount: string, paid_by: string, time: string, by?: string}[]}} Debt
 */

/** @param {{time?: string, by?: string}} record */
const whenOf = ({time, by}) => (time ? [timeText(time), by && [' by ', userText(by)]] : '–');

/** @param {{number: number, account?: import('./account.js').Account, user: import('../common/api.js').Access}} props an archived order can be owed money too */
function Owed({number, account, user}) {
  const order = account?.order;
  /** @type {import('./live.js').Live<Debt>} */
  const debt = live(`payouts ${number}`, () => read(`/orders/${number}/payouts`));
  const {ask, question} = asking('payout');
  /** @type {(owed: bigint, labels: import('./ways.js').Labels, proof?: string) => unknown} */
  const pay = (owed, labels, proof) => ask({
    title: `Pay back order ${number}?`, yes: 'Record the payment', effects: [instruction(-owed, labels), 'This cannot be undone.'],
    onYes: () => write({
      path: `/orders/${number}/payouts`, body: labels, proof, order: order && {number, placedAt: order.placed_at},
      what: `the payment for order ${number}`, done: `The payment for order ${number} is recorded.`,
    }, user),
  });
  /** @type {(owed: bigint, proof?: string) => unknown} */
  const form = (owed, proof) => {
    const [chosen, payments] = chooseRepayment(`Return ${money(owed)} by`, account, owed);
    return h('form', {class: 'caution task owed'}, h('h2', {}, `The counter owes this buyer ${money(owed)}`), paymentNote(account), payments,
      h(Submit, {onValues: () => pay(owed, labelsFor(waysOf(account), chosen, owed), proof), terms: owed, disabled: isWriting()}, `Pay back ${money(owed)}`));
  };
  return loaded(debt, ({owed, proof, payouts}) => [
    cents(owed) > 0n && form(cents(owed), order?.proof ?? proof),
    payouts.map((paid) => h('p', {class: 'payout'}, `${money(paid.amount)} was paid back (`, userText(paid.paid_by === BOTH ? 'card and cash' : paid.paid_by), ') on ', whenOf(paid), '.')),
    question,
  ]);
}

/** @param {Order} order each line of a sale is an order of its own, and its buyer is owed them all */
function owedBeside({number, checkout}) {
  const debts = live(`payouts beside ${number}`, async () => {
    const found = [];
    for (const {order_number: other} of (await read(`/checkouts/${checkout}`)).lines) {
      if (other !== number) {
        found.push({other, owed: (await read(`/orders/${other}/payouts`)).owed});
      }
    }
    return found.filter(({owed}) => cents(owed) > 0n);
  });
  return loaded(debts, (found) => found.map(({other, owed}) => h('p', {class: 'caution beside'},
    `The counter also owes this buyer ${money(owed)} for `, h('a', {href: linkTo('order', {number: other})}, `order ${other}`), ' of the same sale.')));
}

/** @type {(refund: import('../common/api.js').Refund, unrecorded: boolean) => unknown} */
function payerOf({amount, once, reason, exchanged_for: exchangedFor, pay_back: payBack, paid_by: paidBy, counts_under: label}, unrecorded) {
  if (cents(amount) === 0n || once === FREE_LABEL) {
    return '–';
  }
  if (payBack) {
    return unrecorded ? 'Not recorded' : 'By the shop';
  }
  if (exchangedFor) {
    return h('a', {href: linkTo('sale', {id: exchangedFor})}, 'In an exchange');
  }
  return label === 'free' ? 'None: it was free' : reason === 'exchange' ? 'As credit' : !paidBy || paidBy === 'owed' ? 'At the counter' : userText(paymentName(paidBy));
}

/** @param {import('./account.js').Account} account the shop has no payment for an order that staff have sold */
const isFromCounter = ({order, exchanged}) => Boolean(order.paid_by) && !exchanged;

/** @param {import('./account.js').Account} account */
function Refunds(account) {
  const {refunds} = account;
  const [rows, pager] = paged('refunds', refunds, PAGE);
  return h('section', {class: 'card', 'aria-labelledby': 'refunds'},
    h('h2', {id: 'refunds'}, 'Refunds so far'),
    table('Refunds', [
      {title: 'Refund', cell: (refund) => (refund.quantity > 0 ? `${quantity(refund.quantity)} for ${money(refund.amount)}` : money(refund.amount))},
      {title: `${capital(nounOf([account.order.name]))}s`, cell: ({units = []}) => inWords(packed(units)) || '–'},
      {title: 'Stock', cell: (refund) => (refund.quantity === 0 || refund.called_off ? '–' : refund.restock ? 'Back on sale' : 'Not back on sale')},
      {title: 'Payment', cell: (refund) => payerOf(refund, isFromCounter(account))},
      {title: 'Reason', cell: ({reason, called_off: evening}) => (evening ? ['Called off: ', eveningLabel(evening)] : userText(reason) ?? '–')},
      {title: 'Time', cell: whenOf},
    ], rows),
    pager);
}

/** @param {string | undefined} text */
const searchLink = (text) => text && h('a', {href: linkTo('orders', {find: text})}, userText(readable(text)) ?? 'All its purchases');

/** @param {import('./office.js').ViewProps} props */
export function OrderView({query: {number = ''}, user}) {
  const missing = 'There is no order with this number.';
  const found = /^\d{1,15}$/.test(number) ? live(`account ${number}`, () => readAccount(Number(number))) : undefined;
  const mayOwe = found?.data?.refunds.some((refund) => refund.paid_by === 'owed') || found?.failure?.status === 410;
  return [
    h(Title, {title: `Order ${number}`, note: found?.data && h('a', {class: 'subject', href: linkTo('product', {name: found.data.order.name})}, productLabel(found.data.order.name))}),
    mayOwe && h(Owed, {number: Number(number), account: found?.data, user}),
    mayOwe && found?.data?.order.checkout && owedBeside(found.data.order),
    !found ? empty(missing) : loaded(found, (account) => {
      const {order, refunds} = account;
      const left = ticketsLeft(account);
      const unrecorded = isFromCounter(account) && order.paid_by !== 'free' ? sum(refunds.filter((refund) => refund.pay_back).map(({amount}) => cents(amount))) : 0n;
      return [
        unrecorded > 0n && h('p', {class: 'caution'}, `The store has no record of whether this buyer got ${money(unrecorded)} back. ${UNRECORDED}`),
        tiles([
          ['Bought', quantity(order.quantity), worth(order.quantity, order.unit_price)],
          ['Refunded', quantity(order.quantity - left), money(amountRefunded(account))],
          ['Left', quantity(left), money(amountLeft(account))],
        ]),
        h(Tickets, {account, user}),
        h('div', {class: 'halves'},
          h('section', {class: 'card', 'aria-labelledby': 'details'}, h('h2', {id: 'details'}, 'Details'), facts([
            ['Price', `${money(order.unit_price)} each`], ['Time', timeText(order.placed_at)], [account.exchanged ? 'Last difference' : 'Payment', userText(paymentName(order.paid_by))],
            ['Customer', searchLink(buyerOf(order).customer)], ['Reference', searchLink(buyerOf(order).reference)],
            ['Sale', order.checkout && h('a', {href: linkTo('sale', {id: order.checkout})}, 'All its orders')],
          ])),
          isUnsettled(account) ? h('p', {class: 'caution'}, 'This free sale was interrupted. ', h('a', {href: linkTo('sale', {id: order.checkout})}, 'Finish it'), ' before you refund it.')
            : h(Refund, {account, user})),
        refunds.length > 0 && h(Refunds, account),
      ];
    }, {404: missing, 410: 'This order is archived, so it can no longer be shown or refunded here.'}),
  ];
}
