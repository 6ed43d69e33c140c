// The door list: which tickets of each order are valid.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {counted, dateAndTime, quantity} from '../common/format.js';
import {matcher, orderNumberIn} from '../common/search.js';
import {csvButtons, saveCsv} from './csv.js';
import {localTime} from './dates.js';
import {doorLinks, unlessPlace} from './doors.js';
import {isWhole, readGuests} from './guests.js';
import {live, liveAt, ONCE} from './live.js';
import {actionLink, Choice, empty, loaded, orderLink, paged, progress, searchField, table, Title, userText} from './parts.js';
import {inWords, unpacked} from './units.js';
import {isPrinting, kept, linkTo, MAX_PRINTED, show} from './view.js';

const PAGE = 50;
const CHOICES = 12;
/** An order with up to this many tickets gets a box to tick for each. */
const MAX_BOXES = 20;

const alphabet = new Intl.Collator('en', {numeric: true});

/** @typedef {import('./guests.js').GuestList} GuestList */

function Chooser() {
  const filter = kept('filter', () => ({typed: '', search: ''}));
  /** @type {(kind: string, title: string) => unknown} */
  const choices = (kind, title) => [
    h('h3', {}, title),
    loaded(liveAt(`/${kind}s`, {search: filter.search, limit: CHOICES + 1}, ONCE), (/** @type {{name: string}[]} */ items) => (items.length === 0
      ? empty(filter.search ? `No ${kind} matches.` : `There are no ${kind}s.`)
      : h('ul', {class: 'choices'},
        items.slice(0, CHOICES).map(({name}) => h('li', {key: name}, h('a', {class: 'action', href: linkTo('door', {[kind]: name})}, userText(name)))),
        items.length > CHOICES && h('li', {class: 'note'}, 'and more: type a part of the name')))),
  ];
  return [
    h(Title, {title: 'Door list', note: 'Who may come in, without the refunded units.'}, actionLink(linkTo('door', {all: 'orders'}), 'List all orders')),
    h('section', {class: 'card', 'aria-labelledby': 'choose'},
      h('div', {class: 'panel-head'}, h('h2', {id: 'choose'}, 'For which pool or product?'), searchField('Find a product or pool', filter)),
      choices('pool', 'Pools, with all their products'), choices('product', 'Single products')),
  ];
}

/**
 * @param {string} name
 * @param {GuestList} list
 * @param {import('./csv.js').Form} form
 */
const save = (name, {guests, gap, timeMs}, form) => saveCsv(`door list ${name} ${localTime(timeMs)}${gap ? ' incomplete' : ''}`, [
  ['customer', 'reference', 'order', 'product', 'units', 'tickets'],
  ...guests.map((guest) => [guest.customer, guest.reference, guest.number, guest.name, guest.units, inWords(guest.tickets)]),
  ...gap ? [[gap, undefined, undefined, undefined, undefined, undefined]] : [],
], form);

/** @param {import('./guests.js').Guest} guest */
const boxes = ({units, tickets}) => (units > MAX_BOXES ? inWords(tickets) : unpacked(tickets).map((unit) => [h('span', {class: 'unit'}, unit), ' ']));

/** @param {{list: GuestList}} props */
function Guests({list: {guests: inOrder, units, timeMs, gap}}) {
  const sorting = kept('sorting', () => ({byCustomer: false}));
  const guests = sorting.byCustomer ? kept(`sorted ${timeMs}`, () => inOrder.toSorted((a, b) => alphabet.compare(a.customer ?? '', b.customer ?? ''))) : inOrder;
  const filter = kept('filter', () => ({typed: '', search: ''}));
  const {search} = filter;
  const [matches, order] = [matcher(search), orderNumberIn(search)];
  const found = !search || isPrinting() ? guests : kept(`found ${timeMs} ${sorting.byCustomer} ${search}`, () => guests.filter(({customer, reference, number, name}) =>
    String(number) === order || matches([customer, reference, number, name].join(' '))));
  const [rows, pager] = paged('the door list', found, PAGE);
  return h('section', {class: 'card door', 'aria-label': 'Guests'},
    h('div', {class: 'panel-head'},
      h('p', {role: 'status'}, h('strong', {}, `${counted(units, 'unit')} in ${counted(guests.length, 'order')}`), `, as of ${dateAndTime(timeMs)}`),
      // Sorting a list that is too long for paper would stop the page for seconds.
      guests.length > 1 && guests.length <= MAX_PRINTED
        && h(Choice, {label: 'Sort by customer', checked: sorting.byCustomer, onChange: () => Object.assign(sorting, {byCustomer: !sorting.byCustomer}) && show()}),
      guests.length > 0 && searchField('Find in this list', filter)),
    gap && h('p', {class: 'caution'}, gap),
    guests.length > MAX_PRINTED && h('p', {class: 'note'}, `More than ${quantity(MAX_PRINTED)} orders can be saved, but not sorted or printed.`),
    found.length > 0 ? table('Door list', [
      {title: 'Order', cell: (guest) => orderLink(guest.number)},
      {title: 'Tickets', cell: boxes},
      {title: 'Product', cell: (guest) => userText(guest.name)},
      {title: 'Customer', cell: (guest) => userText(guest.customer) ?? '–'},
      {title: 'Reference', cell: (guest) => userText(guest.reference) ?? '–'},
      {title: 'Units', number: true, cell: (guest) => quantity(guest.units)},
    ], rows) : empty(guests.length === 0 ? 'Nobody is on this list.' : `Nobody on this list matches “${filter.search}”.`),
    pager);
}

/** @param {GuestList} list */
const looking = ({first, after, last}) => progress(`Looking through ${counted(last - first + 1, 'order')}…`, after - first + 1, last - first + 1);

/** @param {import('./office.js').ViewProps} props */
export function Door({query: {product, pool, all}}) {
  if (!product && !pool && !all) {
    return h(Chooser);
  }
  const name = product || pool || 'all orders';
  const readings = kept('readings', () => ({count: 0}));
  const reading = live(`door ${readings.count} ${location.hash}`, (/** @type {GuestList | undefined} */ before) => readGuests({product, pool}, before),
    {pause: (tookMs, list) => (isWhole(list) ? Infinity : tookMs / 2)});
  const whole = reading.data && isWhole(reading.data) ? reading.data : undefined;
  const update = () => {
    readings.count++;
    show();
  };
  return [
    h(Title, {title: ['Door list: ', userText(name)], note: 'Refunded units are left out.'},
      !all && doorLinks(name),
      h(Button, {class: 'quiet', onPress: update}, 'Update'),
      csvButtons((form) => whole && save(name, whole, form), !whole),
      h(Button, {disabled: !whole || whole.guests.length > MAX_PRINTED, onPress: () => print()}, 'Print')),
    pool && whole && unlessPlace(pool),
    loaded(reading, (list) => (whole ? h(Guests, {list}) : looking(list)), {
      404: `There is no ${pool ? 'pool' : 'product'} with this name.`, 410: 'Orders were archived while the list was read. Please choose Update.',
    }),
  ];
}
