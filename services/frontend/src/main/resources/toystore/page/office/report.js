// The sales report, by day or by product.

import {CURRENCY} from '../common/currency.js';
import {h} from '../common/elements.js';
import {dateAndTime, quantity} from '../common/format.js';
import {csvButtons, saveCsv} from './csv.js';
import {dayName, dayZone, dayZonePhrase, today} from './dates.js';
import {live, ONCE} from './live.js';
import {cents, money} from './money.js';
import {empty, Field, loaded, nameLink, paged, Submit, table, tiles, Title} from './parts.js';
import {firstDayIn, NOTHING, plus, readReport} from './takings.js';
import {kept, linkTo, show} from './view.js';

const PAGE = 50;
const DAY = {type: 'date', max: '9999-12-31'};

/** @typedef {import('../common/api.js').Row} Row */

/**
 * @param {Row[]} rows
 * @param {boolean} byDay
 */
function rowTable(rows, byDay) {
  const [page, pager] = paged('the report', rows, PAGE);
  return [table('Report', [
    ...byDay ? [{title: 'Day', cell: (/** @type {Row} */ row) => dayName(String(row.day))}] : [],
    {title: 'Product', cell: (row) => nameLink('product', row.name)},
    {title: 'Units sold', number: true, cell: (row) => quantity(row.sold)},
    {title: 'Units refunded', number: true, cell: (row) => quantity(row.cancelled)},
    {title: 'Revenue', number: true, cell: (row) => money(row.revenue)},
    {title: 'Refunded', number: true, cell: (row) => money(row.refunded)},
    {title: 'Net', number: true, cell: (row) => money(row.net)},
  ], page), pager];
}

/** @param {import('./office.js').ViewProps} props */
export function Report({query: {by = 'product', from, to}}) {
  const byDay = by === 'day';
  const readings = kept('readings', () => ({count: 0}));
  const report = live(`report ${readings.count} ${location.hash}`, async () => {
    const rows = await readReport({by, from, to});
    return {rows, total: rows.reduce(plus, NOTHING)};
  }, ONCE);
  const firstDay = firstDayIn(report.failure);

  /** @param {import('./csv.js').Form} form */
  const save = (form) => report.data && saveCsv(`sales by ${by} ${from ? `from ${from} ` : ''}to ${to ?? today()} ${dayZone()}${CURRENCY ? ` ${CURRENCY}` : ''}`, [
    [...byDay ? ['day'] : [], 'name', 'sold', 'cancelled', 'revenue', 'refunded', 'net'],
    ...report.data.rows.map((row) => [...byDay ? [row.day] : [], row.name, row.sold, row.cancelled, ...[row.revenue, row.refunded, row.net].map(cents)]),
  ], form);
  /** @param {import('./parts.js').Values} values */
  const choose = (values) => {
    readings.count++;
    location.assign(linkTo('report', values));
    show();
  };

  return [
    h(Title, {title: 'Report', note: `Sales and refunds count on the day on which they happened in ${dayZonePhrase()}. Free tickets and the credit of an exchange count as revenue and as refunded.`}),
    h('form', {class: 'inline'},
      h(Field, {label: 'Rows', name: 'by', options: [['product', 'By product'], ['day', 'By day']], defaultValue: by}),
      h(Field, {label: 'First day', name: 'from', ...DAY, defaultValue: from}),
      h(Field, {label: 'Last day', name: 'to', ...DAY, defaultValue: to}),
      h(Submit, {onValues: choose}, 'Show')),
    loaded(report, ({rows, total}) => [
      tiles([
        ['Revenue', money(total.revenue), `${quantity(total.sold)} sold`],
        ['Refunded', money(total.refunded), `${quantity(total.cancelled)} refunded`],
        ['Net revenue', money(total.net), `as of ${dateAndTime(report.readMs)}`],
      ]),
      h('section', {class: 'card', 'aria-labelledby': 'days'},
        h('div', {class: 'panel-head'},
          h('h2', {id: 'days'}, `By ${by}, from ${from ? dayName(from) : 'the first sale'} ${to ? `to ${dayName(to)}` : 'on'}`),
          h('div', {class: 'actions'}, csvButtons(save))),
        rows.length ? rowTable(rows, byDay) : empty('Nothing was sold or refunded on these days.')),
    ], firstDay ? {410: [
      'Some orders of these days are archived, so the sums would be too small. ',
      h('a', {href: linkTo('report', {by, from: firstDay, to: to && to >= firstDay ? to : undefined})}, `Show the report from ${dayName(firstDay)} on`),
    ]} : from && to && from > to ? {400: 'The first day must not be after the last day.'} : {}),
  ];
}
