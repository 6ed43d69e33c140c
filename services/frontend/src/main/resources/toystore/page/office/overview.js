// The first view: the takings, the chart, and all pools and products.

import {h} from '../common/elements.js';
import {counted, quantity, timeOfDay} from '../common/format.js';
import {ZONE, ZONE_PHRASE} from '../common/zone.js';
import {SalesChart} from './chart.js';
import {dayName, dayZone, dayZonePhrase, now, today} from './dates.js';
import {money} from './money.js';
import {actionLink, loaded, searchField, tiles, Title} from './parts.js';
import {liveLists, poolTable, productTable} from './stock.js';
import {liveTakings, NOTHING} from './takings.js';
import {Unfinished} from './unfinished.js';
import {linkTo} from './view.js';

/** Older sums say when they were counted. */
const FRESH_MS = 10_000;

const filter = {typed: '', search: ''};

function Takings() {
  const takings = liveTakings();
  const {readMs = now()} = takings;
  return h('section', {class: 'takings', 'aria-label': 'Takings'}, loaded(takings, (data) => {
    const {total, from, days} = data;
    const day = from && from > today() ? undefined : days.get(today()) ?? NOTHING;
    return [
      tiles([
        ['Net revenue', money(total.net), now() - readMs > FRESH_MS ? `counted at ${timeOfDay(readMs)}` : 'after refunds'],
        ['Today', day ? money(day.net) : '–', day && `${quantity(day.sold)} sold, ${quantity(day.cancelled)} refunded`],
        ['Units sold', quantity(total.sold - total.cancelled), 'after refunds'],
        ['Refunded', money(total.refunded), counted(total.cancelled, 'unit')],
      ]),
      from && h('p', {class: 'caution'}, `These sums, and the net revenue of each product, count only from ${dayName(from)} on, because earlier orders are archived.`),
    ];
  }));
}

/** @param {import('./office.js').ViewProps} props */
export function Overview({mayChange}) {
  const {search} = filter;
  const lists = liveLists({search});
  return [
    h(Title, {title: 'Overview', note: dayZone() === ZONE ? `Days and times are in ${ZONE_PHRASE}.` : `Days are in ${dayZonePhrase()}. Times are in your zone.`},
      mayChange && [actionLink(linkTo('add-event'), 'Add an event'), actionLink(linkTo('add-product'), 'Add a product'), actionLink(linkTo('add-pool'), 'Add a pool')]),
    h(Unfinished),
    h(Takings),
    h(SalesChart),
    h('section', {class: 'card', 'aria-labelledby': 'stock'},
      h('div', {class: 'panel-head'}, h('h2', {id: 'stock'}, 'Pools and products'), searchField('Find a product or pool', filter)),
      loaded(lists, () => [
        poolTable(lists, search ? `No pool matches “${search}”.` : 'There are no pools. A pool holds places that several products share, such as those of a hall.'),
        productTable(lists, search ? `No product matches “${search}”.` : 'Nothing is for sale yet.'),
      ]),
      !mayChange && h('p', {class: 'note'}, 'To add events and products, or to change prices, stock and times, you need a sign-in with the role “operate”.')),
  ];
}
