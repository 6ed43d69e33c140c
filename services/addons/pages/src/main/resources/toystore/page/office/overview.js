// The first view: tonight, the coming evenings, the goods and the sales. Also the past evenings, and the operator's list of everything.

import {h} from '../common/elements.js';
import {quantity, timeOfDay} from '../common/format.js';
import {labelOf, periodOf} from '../common/season.js';
import {ZONE_PHRASE} from '../common/zone.js';
import {SalesChart} from './chart.js';
import {dayName, now, today} from './dates.js';
import {NOT_ALLOWED} from './edit.js';
import {eveningTable, readEvenings} from './evenings.js';
import {live} from './live.js';
import {money} from './money.js';
import {actionLink, empty, loaded, searchField, searching, storePager, tiles, Title} from './parts.js';
import {storedRisks} from './risks.js';
import {liveLists, poolTable, productTable} from './stock.js';
import {liveTakings, NOTHING} from './takings.js';
import {Unfinished} from './unfinished.js';
import {kept, linkTo} from './view.js';

/** If the sums are older than this, the page says when they were counted. */
const FRESH_MS = 10_000;

function Takings() {
  const takings = liveTakings();
  const {readMs = now()} = takings;
  return h('section', {class: 'takings', 'aria-label': 'Revenue'}, loaded(takings, (data) => {
    const {total, from, days} = data;
    const day = from && from > today() ? undefined : days.get(today()) ?? NOTHING;
    return [
      tiles([
        ['Net revenue', money(total.net), now() - readMs > FRESH_MS ? `counted at ${timeOfDay(readMs)}` : 'after refunds'],
        ['Today', day ? money(day.net) : '–', day && `${quantity(day.sold)} ordered, ${quantity(day.cancelled)} refunded`],
        ['Sold', quantity(total.sold - total.cancelled), 'after refunds'],
        ['Refunded', money(total.refunded), `${quantity(total.cancelled)} taken back`],
      ]),
      from && h('p', {class: 'caution'}, `These sums, and the net revenue of each product, count only from ${dayName(from)} on, because earlier orders are archived.`),
    ];
  }));
}

/** @type {(id: string, title: string, aside: unknown, ...content: unknown[]) => unknown} */
const card = (id, title, aside, ...content) => h('section', {class: 'card', 'aria-labelledby': id}, h('div', {class: 'panel-head'}, h('h2', {id}, title), aside), ...content);

/** @type {(past: boolean, search: string) => {isEmpty: boolean, content: unknown}} */
function evenings(past, search) {
  const cursors = kept(`evenings ${search}`, () => /** @type {string[]} */ ([]));
  const after = cursors.at(-1);
  const list = live(`evenings ${JSON.stringify([past, search, after])}`, () => readEvenings(past, search, after));
  const content = loaded(list, ({rows, products = []}) => (rows.length === 0
    ? empty(search ? `No evening matches “${search}”.` : `There is no ${past ? 'past' : 'coming'} evening.`)
    : ['Tonight', 'Coming', 'Past'].map((period) => eveningTable(period, rows.filter((hall) => periodOf(hall, now()) === period.toLowerCase()), products))));
  return {isEmpty: list.data?.rows.length === 0, content: [content, storePager('evenings', cursors, list.data?.next)]};
}

/** @param {import('./office.js').ViewProps} props */
export function Overview({mayChange}) {
  const {search} = searching();
  const [coming, goods] = [evenings(false, search), liveLists({search, dated: 'false'})];
  const isEmpty = !search && coming.isEmpty && goods.data?.products.rows.length === 0;
  const hasPast = coming.isEmpty && live('any past', () => readEvenings(true, '', undefined)).data?.rows.length;
  return [
    h(Title, {title: 'Overview', note: `Days and times are in ${ZONE_PHRASE}.`},
      !isEmpty && searchField('Find a show or product', searching()),
      mayChange && [actionLink(linkTo('show'), 'Add a show'), actionLink(linkTo('add-product'), 'Add a product')]),
    h(Unfinished),
    mayChange && storedRisks(),
    Boolean(!coming.isEmpty || hasPast) && card('evenings', 'Evenings', h('a', {href: linkTo('past')}, 'Past evenings'), coming.content),
    isEmpty ? card('goods', 'Nothing is for sale', null,
      h('p', {}, mayChange ? 'Choose “Add a show” to sell tickets for its evenings, or “Add a product” to sell goods such as a programme.' : NOT_ALLOWED))
      : card('goods', 'Goods', null, loaded(goods, () => productTable(goods, search ? `No product matches “${search}”.` : 'No goods are for sale.', labelOf))),
    Boolean(!isEmpty || liveTakings().data?.days.size) && [h(Takings), h(SalesChart)],
    mayChange && h('p', {}, h('a', {href: linkTo('stock')}, 'All pools and products')),
  ];
}

export const PastEvenings = () => [
  h(Title, {title: 'Past evenings', note: `Times are in ${ZONE_PHRASE}.`}, searchField('Find a show', searching())),
  h('div', {class: 'card'}, evenings(true, searching().search).content),
];

/** @param {import('./office.js').ViewProps} props */
export function Stock({mayChange}) {
  if (!mayChange) {
    return [h(Title, {title: 'Stock'}), empty(NOT_ALLOWED)];
  }
  const lists = liveLists({search: searching().search});
  return [
    h(Title, {title: 'All pools and products', note: 'A pool holds units that several products share. These are the names that programs use.'},
      searchField('Find a product or pool', searching()), actionLink(linkTo('add-pool'), 'Add a pool')),
    h('div', {class: 'card'}, loaded(lists, () => [poolTable(lists, 'No pool was found.'), productTable(lists, 'No product was found.')])),
  ];
}
