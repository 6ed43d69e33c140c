// The orders for which the counter still owes money.

import {forEach, read, readAll} from '../common/api.js';
import {h} from '../common/elements.js';
import {counted} from '../common/format.js';
import {buyerOf, readable} from './counter.js';
import {beginList} from './guests.js';
import {productLines} from './labels.js';
import {live} from './live.js';
import {cents, money, sum} from './money.js';
import {empty, loaded, paged, table, tiles, Title, userText} from './parts.js';
import {linkTo} from './view.js';

const PAGE = 50;
/** The pause is long, because making the list reads all orders of the store. */
const PAUSE_MS = 60_000;

/** @return {Promise<{gap?: string, orders: (import('../common/api.js').Order & {owed: string})[]}>} */
async function readDebts() {
  const {after, gap} = await beginList({});
  const orders = await readAll('/reports/orders', {still_owed: 'true', after});
  await forEach(orders, async (order) => Object.assign(order, {owed: (await read(`/orders/${order.number}/payouts`)).owed}));
  return {gap, orders};
}

export function StillOwed() {
  return [
    h(Title, {title: 'Still owed', note: 'Refunds of money that staff took. Open an order to pay it back.'}),
    loaded(live('debts', readDebts, {pause: () => PAUSE_MS}), ({gap, orders}) => {
      const [rows, pager] = paged('debts', orders, PAGE);
      return [
        gap && h('p', {class: 'caution'}, gap),
        tiles([['Owed in all', money(sum(orders.map(({owed}) => cents(owed)))), counted(orders.length, 'order')]]),
        h('section', {class: 'card', 'aria-label': 'Orders'}, rows.length === 0 ? empty('The counter owes nobody money.') : table('Orders that are owed money', [
          {title: 'Order', cell: ({number}) => h('a', {href: linkTo('order', {number})}, `Order ${number}`)},
          {title: 'Product', cell: ({name}) => productLines(name)},
          {title: 'Customer', cell: (order) => userText(readable(buyerOf(order).customer)) ?? '–'},
          {title: 'Owed', number: true, cell: ({owed}) => money(owed)},
        ], rows, ({number}) => number), pager),
      ];
    }),
  ];
}
