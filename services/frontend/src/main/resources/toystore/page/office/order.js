// One order: what was bought, what is left, its tickets, and its refunds.

import {h} from '../common/elements.js';
import {quantity} from '../common/format.js';
import {amountLeft, amountRefunded, readAccount, ticketsLeft} from './account.js';
import {allowsAmounts} from './amounts.js';
import {FREE_LABEL, paymentOf} from './counter.js';
import {moment} from './dates.js';
import {exchangeIn, termsOf, unsettledExchange} from './exchange-state.js';
import {live} from './live.js';
import {money, worth} from './money.js';
import {empty, facts, loaded, nameLink, paged, table, tiles, Title, userText} from './parts.js';
import {Refund} from './refund.js';
import {PAYMENTS} from './sell.js';
import {Tickets} from './tickets.js';
import {inWords, packed} from './units.js';
import {linkTo} from './view.js';

const PAGE = 20;

/** @param {import('../common/api.js').Refund} refund */
function reasonOf(refund) {
  const id = exchangeIn(refund);
  return id ? h('a', {href: linkTo('exchange', {id})}, userText(refund.reason) ?? 'exchange') : userText(refund.reason) ?? '–';
}

/** @param {import('../common/api.js').Refund} refund */
function payerOf(refund) {
  const unpaid = refund.amount === '0.00' || refund.once === FREE_LABEL;
  return unpaid ? '–' : refund.pay_back ? 'By the shop' : refund.reason === 'exchange' ? 'As credit' : 'At the counter';
}

/** @param {{refunds: import('../common/api.js').Refund[]}} props */
function Refunds({refunds}) {
  const [rows, pager] = paged('refunds', refunds, PAGE);
  return h('section', {class: 'card', 'aria-labelledby': 'refunds'},
    h('h2', {id: 'refunds'}, 'Refunds so far'),
    table('Refunds', [
      {title: 'Refund', cell: (refund) => (refund.quantity > 0 ? `${quantity(refund.quantity)} for ${money(refund.amount)}` : money(refund.amount))},
      {title: 'Tickets', cell: ({units = []}) => inWords(packed(units)) || '–'},
      {title: 'Units', cell: (refund) => (refund.quantity === 0 ? '–' : refund.restock ? 'Back on sale' : 'Not back on sale')},
      {title: 'Paid back', cell: payerOf},
      {title: 'Reason', cell: reasonOf},
      {title: 'Time', cell: ({time, by}) => (time ? [moment(time), by && [' by ', userText(by)]] : '–')},
    ], rows),
    pager);
}

/** @param {string | undefined} text */
const searchLink = (text) => text && h('a', {href: linkTo('orders', {find: text})}, userText(text));

/** @param {import('../common/api.js').Order} order */
function originOf(order) {
  const payment = paymentOf(order);
  return payment ? h('a', {href: linkTo('sale', {id: order.checkout})}, `At the counter: ${PAYMENTS[payment].toLowerCase()}`)
    : termsOf(order) && h('a', {href: linkTo('exchange', {id: order.checkout})}, 'In an exchange');
}

/** @param {import('./office.js').ViewProps} props */
export function OrderView({query: {number = ''}, user}) {
  const missing = 'There is no order with this number.';
  return [
    h(Title, {title: `Order ${number}`}),
    !/^\d{1,15}$/.test(number) ? empty(missing) : loaded(live(`account ${number}`, () => readAccount(Number(number))), (account) => {
      const {order, refunds} = account;
      const left = ticketsLeft(account);
      // A refund would pay back what nobody has paid.
      const unsettled = paymentOf(order) === 'free' && amountLeft(account) > 0n && allowsAmounts();
      const exchange = unsettledExchange(account);
      return [
        exchange && h('p', {class: 'caution'}, 'What is left includes the credit of an unfinished exchange. ',
          h('a', {href: linkTo('exchange', {id: exchange})}, 'Finish or repay it there'), ', so that nobody pays it twice.'),
        tiles([
          ['Bought', quantity(order.quantity), worth(order.quantity, order.unit_price)],
          ['Refunded', quantity(order.quantity - left), money(amountRefunded(account))],
          ['Left', quantity(left), money(amountLeft(account))],
        ]),
        account.upgraded && h(Tickets, {order, user}),
        h('div', {class: 'halves'},
          h('section', {class: 'card', 'aria-labelledby': 'details'}, h('h2', {id: 'details'}, 'Details'), facts([
            ['Product', nameLink('product', order.name)], ['Price', `${money(order.unit_price)} each`], ['Time', moment(order.placed_at)], ['Sold', originOf(order)],
            ['Customer', searchLink(order.customer)], ['Reference', searchLink(order.reference)], ['Checkout', searchLink(order.checkout)],
          ])),
          unsettled ? h('p', {class: 'caution'}, 'This free sale was interrupted. ', h('a', {href: linkTo('sale', {id: order.checkout})}, 'Finish it'), ' before you refund it.')
            : h(Refund, {account, user})),
        refunds.length > 0 && h(Refunds, {refunds}),
      ];
    }, {404: missing, 410: 'This order is archived, so it can no longer be shown or refunded here.'}),
  ];
}
