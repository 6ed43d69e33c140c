// Sells at the counter, and shows a sale or an exchange with its tickets.

import {h} from '../common/elements.js';
import {counted, quantity} from '../common/format.js';
import {newKey} from '../common/purchase.js';
import {exchangeOf, handedIn, paymentOf, readRefunds} from './account.js';
import {readOrders} from '../common/api.js';
import {basket, sumLine} from './basket.js';
import {saleOf} from './counter.js';
import {timeText} from './dates.js';
import {instruction} from './instructions.js';
import {nounOf, productLabel, ticketsIn} from './labels.js';
import {live} from './live.js';
import {cents, decimal, money, worth} from './money.js';
import {paperTickets} from './paper.js';
import {actionLink, empty, loaded, orderLink, Submit, table, tiles, Title, userText} from './parts.js';
import {choosePayment, paymentName} from './payment.js';
import {readTask, Remainder, Unfinished} from './unfinished.js';
import {linkTo} from './view.js';
import {isWriting, write} from './writes.js';

/** The latest sales are looked for among this many orders. */
const NEWEST = 100;
const LATEST = 5;

/** The next buyer usually wants the same evening. */
let nextSale = linkTo('sell');

/** @param {import('../common/api.js').Order[]} orders */
function latestSales(orders) {
  const latest = orders.filter(paymentOf).slice(-LATEST).toReversed();
  return latest.length > 0 && h('section', {class: 'card', 'aria-labelledby': 'latest'}, h('h2', {id: 'latest'}, 'Latest sales at the counters'), table('Latest sales', [
    {title: 'Order', cell: (order) => orderLink(order.number)},
    {title: 'Sold', cell: (order) => h('a', {href: linkTo('sale', {id: order.checkout})}, `${quantity(order.quantity)} × `, productLabel(order.name))},
    {title: 'Time', cell: (order) => timeText(order.placed_at)},
    {title: 'Payment', number: true, cell: (order) =>
      (paymentOf(order) === 'free' ? 'Free' : `${worth(order.quantity, order.unit_price)} ${paymentOf(order)}`)},
  ], latest, (order) => order.number));
}

/** @param {{contents: import('./basket.js').Contents, user: import('../common/api.js').Access}} props */
function Till({contents, user}) {
  const {lines, total} = contents;
  const costless = lines.length > 0 && total === 0n;
  const [payment, payments] = choosePayment('Payment', costless ? ['free'] : ['cash', 'card', 'free']);
  nextSale = location.hash;
  const tickets = counted(lines.reduce((all, line) => all + line.quantity, 0), nounOf(lines.map(({name}) => name)));
  const [button, what] = payment === 'free' ? ['Give for free', `the sale of ${tickets} for free`] : [`Sell for ${money(total)}`, `the sale of ${tickets} for ${money(total)}`];
  const sell = () => write({
    ...saleOf(contents, payment, `counter-${newKey().slice(0, 12)}`), opens: 'sale', what, tickets: ticketsIn(lines),
    done: `The sale of ${tickets} is recorded. ${instruction(payment === 'free' ? 0n : total, {paid_by: payment})}`,
  }, user);
  return [
    sumLine('Total', total),
    payments,
    payment === 'free' && !costless && h('p', {class: 'note'}, `The report counts ${money(total)} as revenue and as refunded, so the net revenue stays as it is.`),
    h('div', {class: 'actions'}, h(Submit, {onValues: sell, terms: button, disabled: lines.length === 0 || isWriting()}, button)),
  ];
}

/** @param {import('./office.js').ViewProps} props */
export const Sell = ({user}) => [
  h(Title, {title: 'Sell', note: 'Each sale is a new customer. The store moves no money: you collect it.'}),
  basket((contents) => h(Till, {contents, user})),
  latestSales(live('latest sales', () => readOrders('/orders', {newest: NEWEST})).data ?? []),
  h(Unfinished),
];

/** @param {import('./office.js').ViewProps} props */
export function Sale({query: {id = ''}, user}) {
  const task = live(`task ${id}`, () => readTask(id));
  const old = task.data && exchangeOf(task.data.checkout);
  const refunds = old === undefined ? undefined : live(`refunds ${old}`, () => readRefunds(old)).data;
  const {given, byCard} = handedIn(refunds ?? [], id);
  const credit = refunds?.some((refund) => refund.exchanged_for === id) && decimal(given + byCard);
  return [
    h(Title, {title: old === undefined ? 'Sale' : 'Exchange', note: old !== undefined && ['For what was given back of order ', orderLink(old)]}, actionLink(nextSale, 'Next sale')),
    loaded(task, ({checkout, writeOffs}) => [
      h(Remainder, {checkout, writeOffs, user}),
      checkout.state !== 'confirmed' ? empty('This basket was not bought.') : [
        tiles([
          credit ? ['Difference', money(cents(checkout.total) - cents(credit)), `${money(checkout.total)} new, ${money(credit)} old`]
            : [old === undefined ? 'Total' : `New ${nounOf(checkout.lines.map(({name}) => name))}s`, money(paymentOf(checkout) === 'free' ? 0n : checkout.total)],
          ['Payment', byCard > 0n ? 'Card and cash' : userText(paymentName(paymentOf(checkout)))],
          [checkout.lines.length === 1 ? 'Order' : 'Orders', checkout.lines.map((line, i) => [i > 0 && ', ', orderLink(Number(line.order_number))])],
        ]),
        paperTickets(`/checkouts/${id}`, checkout),
      ],
    ], {404: 'There is no such sale.', 410: 'This sale is archived, so nothing can be printed.'}),
  ];
}
