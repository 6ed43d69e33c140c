// Sells at the counter, and shows a sale with its tickets.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {counted, quantity} from '../common/format.js';
import {newKey} from '../common/purchase.js';
import {allowsAmounts, liveOptions, whyNot} from './amounts.js';
import {readOrders} from '../common/api.js';
import {basket, sumLine} from './basket.js';
import {paymentOf, saleOf} from './counter.js';
import {moment} from './dates.js';
import {live} from './live.js';
import {money, worth} from './money.js';
import {paperTickets} from './paper.js';
import {actionLink, Choice, empty, loaded, orderLink, Submit, table, tiles, Title, userText} from './parts.js';
import {readTask, Unfinished} from './unfinished.js';
import {kept, linkTo, show} from './view.js';
import {isWriting, write, writeSteps} from './writes.js';

/** The latest sales are looked for among this many orders. */
const NEWEST = 100;
const LATEST = 5;

/** @typedef {import('./counter.js').Payment} Payment */

/** @type {Record<Payment, string>} */
export const PAYMENTS = {cash: 'Cash', card: 'Card', free: 'Free'};

/** @param {import('../common/api.js').Order[]} orders */
function latestSales(orders) {
  const latest = orders.filter(paymentOf).slice(-LATEST).toReversed();
  return latest.length > 0 && h('section', {class: 'card', 'aria-labelledby': 'latest'}, h('h2', {id: 'latest'}, 'Latest sales at the counters'), table('Latest sales', [
    {title: 'Order', cell: (order) => orderLink(order.number)},
    {title: 'Tickets', cell: (order) => h('a', {href: linkTo('sale', {id: order.checkout})}, `${quantity(order.quantity)} × `, userText(order.name))},
    {title: 'Time', cell: (order) => moment(order.placed_at)},
    {title: 'Payment', number: true, cell: (order) =>
      (paymentOf(order) === 'free' ? PAYMENTS.free : `${worth(order.quantity, order.unit_price)} ${paymentOf(order)}`)},
  ], latest, (order) => order.number));
}

/** @param {{contents: import('./basket.js').Contents, user: import('../common/api.js').Access}} props */
function Till({contents, user}) {
  const state = kept('payment', () => ({payment: /** @type {Payment} */ ('cash')}));
  const {lines, total} = contents;
  const costless = lines.length > 0 && total === 0n;
  const payment = costless ? 'free' : state.payment;
  const mayGive = costless || allowsAmounts();
  const tickets = counted(lines.reduce((all, line) => all + line.quantity, 0), 'ticket');
  const [button, what] = payment === 'free' ? ['Give for free', `the sale of ${tickets} for free`] : [`Sell for ${money(total)}`, `the sale of ${tickets} for ${money(total)}`];
  const sell = () => write({
    ...saleOf(contents, payment, `counter-${newKey().slice(0, 12)}`), opens: 'sale', what,
    done: `The sale of ${tickets} is recorded. ${payment === 'free' ? 'There is nothing to collect.' : `Collect ${money(total)} ${payment === 'cash' ? 'in cash' : 'by card'}.`}`,
  }, user);
  return [
    sumLine('Total', total),
    h('fieldset', {class: 'payments'}, h('legend', {}, 'Payment'), Object.entries(PAYMENTS).map(([value, label]) => h(Choice, {
      type: 'radio', name: 'payment', label, checked: value === payment, disabled: value === 'free' ? !mayGive : costless,
      onChange: () => Object.assign(state, {payment: value}) && show(),
    }))),
    payment === 'free' && !costless && h('p', {class: 'note'}, `The report counts ${money(total)} as revenue and as refunded, so the net revenue stays as it is.`),
    whyNot('Free tickets of products with a price'),
    h('div', {class: 'actions'}, h(Submit, {onValues: sell, terms: button, disabled: lines.length === 0 || isWriting() || (payment === 'free' && !mayGive)}, button)),
  ];
}

/** @param {import('./office.js').ViewProps} props */
export const Sell = ({user}) => [
  h(Title, {title: 'Sell', note: 'Each sale is a new customer. The store moves no money: you collect it.'}),
  // Without tickets, a buyer would leave the counter with nothing.
  liveOptions().data?.upgrading ? whyNot('Sales at the counter') : basket((contents) => h(Till, {contents, user})),
  latestSales(live('latest sales', () => readOrders('/orders', {newest: NEWEST})).data ?? []),
  h(Unfinished),
];

/** @param {import('./office.js').ViewProps} props */
export function Sale({query: {id = ''}, user}) {
  const missing = 'There is no such sale.';
  return [
    h(Title, {title: 'Sale'}, actionLink(linkTo('sell'), 'Next sale')),
    loaded(live(`task ${id}`, () => readTask(id)), ({checkout, writeOffs}) => {
      const payment = paymentOf(checkout);
      const finish = () => writeSteps(writeOffs, {checkout: id, what: 'the rest of this free sale', done: 'The free tickets no longer count as net revenue.'}, user);
      return !payment || checkout.state !== 'confirmed' ? empty(missing) : [
        writeOffs.length > 0 && !isWriting() && h('div', {class: 'caution task'},
          h('p', {}, 'This free sale was interrupted. Its tickets are valid, but their price still counts as net revenue.'),
          h(Button, {onPress: finish, disabled: !allowsAmounts()}, 'Finish it'), whyNot('Refunds without paying back')),
        tiles([
          ['Total', money(payment === 'free' ? 0n : checkout.total)], ['Payment', PAYMENTS[payment]],
          [checkout.lines.length === 1 ? 'Order' : 'Orders', checkout.lines.map((line, i) => [i > 0 && ', ', orderLink(Number(line.order_number))])],
        ]),
        paperTickets(`/checkouts/${id}`),
      ];
    }, {404: missing, 410: 'This sale is archived, so it has no tickets.'}),
  ];
}
