// The sales report, by show, by product or by day.

import {readAll} from '../common/api.js';
import {CURRENCY} from '../common/currency.js';
import {h} from '../common/elements.js';
import {dateAndTime, quantity} from '../common/format.js';
import {labelOf, wordsOf} from '../common/season.js';
import {csvButtons, saveCsv} from './csv.js';
import {ZONE, ZONE_PHRASE} from '../common/zone.js';
import {dayName, today} from './dates.js';
import {live, ONCE} from './live.js';
import {money} from './money.js';
import {empty, Field, loaded, nameLink, paged, Submit, table, tiles, Title, userText} from './parts.js';
import {firstDayIn, NOTHING, plus, readReport} from './takings.js';
import {kept, linkTo, show} from './view.js';

const PAGE = 50;
const DAY = {type: 'date', max: '9999-12-31'};

/** @typedef {import('./takings.js').Sum & {day?: string, name: string, label: string}} Row */

/**
 * A retired product has no description that the page could read, so it keeps a row under its name.
 *
 * @param {{by: string, from?: string, to?: string, show?: string}} query
 */
async function readRows({by, from, to, show: only}) {
  const sales = await readReport({by: by === 'show' ? 'product' : by, from, to});
  const pools = new Map((await readAll('/pools')).map((pool) => [pool.name, pool]));
  const products = new Map((await readAll('/products', {view: 'full'})).map((product) => [product.name, product]));
  /** @type {Map<unknown, Row>} */
  const rows = new Map();
  let total = NOTHING;
  for (const sale of sales) {
    const product = products.get(sale.name) ?? sale;
    const {show: title} = wordsOf({title: sale.name, ...product}, pools);
    if (!only || only === title) {
      const [key, name, label] = by === 'show' ? [title, title, title] : [sale, sale.name, labelOf(product, pools)];
      rows.set(key, {day: sale.day, name, label, ...plus(rows.get(key) ?? NOTHING, sale)});
      total = plus(total, sale);
    }
  }
  return {rows: [...rows.values()].sort((a, b) => (by === 'show' ? a.name.localeCompare(b.name) : 0)), total};
}

/** @type {(rows: Row[], query: {by: string}) => unknown} */
function rowTable(rows, query) {
  const [page, pager] = paged('the report', rows, PAGE);
  return [table('Report', [
    ...query.by === 'day' ? [{title: 'Day', cell: (/** @type {Row} */ row) => dayName(String(row.day))}] : [],
    query.by === 'show' ? {title: 'Show or goods', cell: ({name}) => h('a', {href: linkTo('report', {...query, by: 'product', show: name})}, userText(name))}
      : {title: 'Product', cell: (row) => nameLink('product', row.name, row.label)},
    {title: 'Ordered', number: true, cell: (row) => quantity(row.sold)},
    {title: 'Taken back', number: true, cell: (row) => quantity(row.cancelled)},
    {title: 'Revenue', number: true, cell: (row) => money(row.revenue)},
    {title: 'Refunded', number: true, cell: (row) => money(row.refunded)},
    {title: 'Net', number: true, cell: (row) => money(row.net)},
  ], page), pager];
}

/** @param {import('./office.js').ViewProps} props */
export function Report({query: {by = 'show', from, to, show: only}}) {
  const query = {by, from, to, show: only};
  const byDay = by === 'day';
  const readings = kept('readings', () => ({count: 0}));
  const report = live(`report ${readings.count} ${location.hash}`, () => readRows(query), ONCE);
  const firstDay = firstDayIn(report.failure);

  /** @param {import('./csv.js').Form} form */
  const save = (form) => report.data && saveCsv(`sales ${only ? `of ${only} ` : ''}by ${by} ${from ? `from ${from} ` : ''}to ${to ?? today()} ${ZONE}${CURRENCY ? ` ${CURRENCY}` : ''}`, [
    [...byDay ? ['day'] : [], 'name', 'sold', 'cancelled', 'revenue', 'refunded', 'net'],
    ...report.data.rows.map((row) => [...byDay ? [row.day] : [], row.label, row.sold, row.cancelled, row.revenue, row.refunded, row.net]),
  ], form);
  /** @param {import('./parts.js').Values} values */
  const choose = (values) => {
    readings.count++;
    location.assign(linkTo('report', {...values, show: values.by === 'show' ? undefined : only}));
    show();
  };

  return [
    h(Title, {title: 'Report', note: `Sales and refunds count on the day on which they happened in ${ZONE_PHRASE}. Free tickets and the credit of an exchange count as revenue and as refunded.`}),
    h('form', {class: 'inline'},
      h(Field, {label: 'Rows', name: 'by', options: [['show', 'By show'], ['product', 'By product'], ['day', 'By day']], defaultValue: by}),
      h(Field, {label: 'First day', name: 'from', ...DAY, defaultValue: from}),
      h(Field, {label: 'Last day', name: 'to', ...DAY, defaultValue: to}),
      h(Submit, {onValues: choose}, 'Show')),
    loaded(report, ({rows, total}) => [
      tiles([
        ['Revenue', money(total.revenue), `${quantity(total.sold)} ordered`],
        ['Refunded', money(total.refunded), `${quantity(total.cancelled)} refunded`],
        ['Net revenue', money(total.net), `as of ${dateAndTime(report.readMs)}`],
      ]),
      h('section', {class: 'card', 'aria-labelledby': 'days'},
        h('div', {class: 'panel-head'},
          h('h2', {id: 'days'}, `${only ? `“${only}” by` : 'By'} ${by}, from ${from ? dayName(from) : 'the first sale'} ${to ? `to ${dayName(to)}` : 'on'}`),
          h('div', {class: 'actions'}, csvButtons(save))),
        rows.length ? rowTable(rows, query) : empty('Nothing was sold or refunded on these days.')),
    ], firstDay ? {410: [
      'Some orders of these days are archived, so the sums would be too small. ',
      h('a', {href: linkTo('report', {by, from: firstDay, to: to && to >= firstDay ? to : undefined})}, `Show the report from ${dayName(firstDay)} on`),
    ]} : from && to && from > to ? {400: 'The first day must not be after the last day.'} : {}),
  ];
}
