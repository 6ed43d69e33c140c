// One order: what was bought, what is left, and its refunds.

import {h} from '../elements.js';
import {quantity} from '../format.js';
import {readOrders, readPage, unitsLeft} from './api.js';
import {moment} from './dates.js';
import {live} from './live.js';
import {money, worth} from './money.js';
import {empty, facts, loaded, nameLink, storePager, table, tiles, Title, userText} from './parts.js';
import {Refund} from './refund.js';
import {kept, linkTo} from './view.js';

const PAGE = 20;

/** @param {{order: import('./api.js').Order}} props */
function Refunds({order: {number, unit_price: price}}) {
  const cursors = kept('refunds', () => /** @type {string[]} */ ([]));
  const after = cursors.at(-1);
  const page = live(`refunds ${number} ${after}`, () => readPage(`/orders/${number}/cancellations`, {after, limit: PAGE}));
  return h('section', {class: 'card', 'aria-labelledby': 'refunds'},
    h('h2', {id: 'refunds'}, 'Refunds so far'),
    loaded(page, ({data}) => table('Refunds', [
      {title: 'Refund', cell: (/** @type {{quantity: number, restock: boolean, reason?: string}} */ refund) =>
        `${quantity(refund.quantity)} for ${worth(refund.quantity, price)}`},
      {title: 'Units', cell: (refund) => (refund.restock ? 'Back on sale' : 'Not back on sale')},
      {title: 'Reason', cell: (refund) => userText(refund.reason) ?? '–'},
    ], data)),
    storePager('refunds', cursors, page.data?.next));
}

/** @param {string | undefined} text */
const searchLink = (text) => text && h('a', {href: linkTo('orders', {find: text})}, userText(text));

/** @param {import('./office.js').ViewProps} props */
export function OrderView({query: {number = ''}, user}) {
  const missing = 'There is no order with this number.';
  return [
    h(Title, {title: `Order ${number}`}),
    !/^\d{1,15}$/.test(number) ? empty(missing) : loaded(live(`order view ${number}`, () => readOrders(`/orders/${number}`)), ([order]) => {
      const left = unitsLeft(order);
      const refunded = order.quantity - left;
      return [
        tiles([
          ['Bought', quantity(order.quantity), worth(order.quantity, order.unit_price)],
          ['Refunded', quantity(refunded), worth(refunded, order.unit_price)],
          ['Left', quantity(left), worth(left, order.unit_price)],
        ]),
        h('div', {class: 'halves'},
          h('section', {class: 'card', 'aria-labelledby': 'details'}, h('h2', {id: 'details'}, 'Details'), facts([
            ['Product', nameLink('product', order.name)], ['Price paid', `${money(order.unit_price)} each`], ['Time', moment(order.placed_at)],
            ['Customer', searchLink(order.customer)], ['Reference', searchLink(order.reference)], ['Checkout', searchLink(order.checkout)],
          ])),
          h(Refund, {order, user})),
        refunded > 0 && h(Refunds, {order}),
      ];
    }, {404: missing, 410: 'This order is archived, so it can no longer be shown or refunded here.'}),
  ];
}
