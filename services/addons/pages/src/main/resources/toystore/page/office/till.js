// The takings of one day, by how they were paid.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {ZONE_PHRASE} from '../common/zone.js';
import {dayName, today} from './dates.js';
import {live} from './live.js';
import {cents, money, sum} from './money.js';
import {actionLink, Field, loaded, Submit, table, tiles, Title, userText} from './parts.js';
import {paymentName} from './payment.js';
import {readInZone} from './takings.js';
import {linkTo} from './view.js';

/** @param {{paid_by?: string, revenue: string, refunded: string, net: string}[]} rows */
function figures(rows) {
  const rowOf = (/** @type {string} */ label) => ({revenue: '0', refunded: '0', net: '0', ...rows.find(({paid_by: paidBy = ''}) => paidBy === label), label});
  const [owed, unsure] = [-cents(rowOf('owed').net), cents(rowOf('counter').net)];
  return [
    tiles([
      ['Cash', money(rowOf('cash').net), `added to the drawer${unsure ? `, plus the cash in ${money(unsure)} under “${paymentName('counter')}”` : ''}`],
      ['Card', money(rowOf('card').net), 'at the card reader'], ['Shop', money(rowOf('').net), 'paid online'],
      owed < 0n ? ['No longer owed', money(-owed), 'paid back for earlier refunds'] : ['Newly owed', money(owed), 'refunds, less what was paid back'],
    ]),
    h('section', {class: 'card', 'aria-label': 'Payments'},
      table('Takings', [
        {title: 'Payment', cell: ({label}) => userText(paymentName(label))},
        {title: 'Sold', number: true, cell: ({revenue}) => money(revenue)},
        {title: 'Refunded', number: true, cell: ({refunded}) => money(refunded)},
        {title: 'Net', number: true, cell: ({net}) => money(net)},
      ], [...new Set(['cash', 'card', '', ...rows.map((row) => row.paid_by ?? '')])].map(rowOf)),
      h('p', {class: 'sum'}, 'Net revenue', h('strong', {class: 'number'}, money(sum(rows.map(({net}) => cents(net)))))),
      h('p', {class: 'note'}, 'An exchange counts its new tickets as sold, and its old ones as refunded. A free ticket counts as both.',
        cents(rowOf('').refunded) > 0n && ' If an order shows the payment of a refund as “Not recorded”, that refund counts under Shop.')),
  ];
}

/** @param {import('./office.js').ViewProps} props */
export function Takings({query: {day = today()}}) {
  const takings = live(`takings of ${day}`, () => readInZone('/reports/takings', {day}));
  return [
    h(Title, {title: takings.data && day ? `Takings of ${dayName(day)}` : 'Takings', note: `All counters together, from midnight to midnight in ${ZONE_PHRASE}.`},
      actionLink(linkTo('owed'), 'Still owed'), h(Button, {class: 'quiet', onPress: () => print()}, 'Print')),
    h('form', {class: 'inline day'},
      h(Field, {label: 'Day', name: 'day', type: 'date', max: '9999-12-31', required: true, defaultValue: day}),
      h(Submit, {onValues: (/** @type {import('./parts.js').Values} */ values) => location.assign(linkTo('takings', values))}, 'Show')),
    loaded(takings, figures, {410: 'Some orders of this day are archived, so the sums would be too small.'}),
  ];
}
