// The door list: which tickets of each order are valid.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {counted, dateAndTime, quantity} from '../common/format.js';
import {byUrgency} from '../common/doors.js';
import {matcher, orderNumberIn} from '../common/search.js';
import {labelOf} from '../common/season.js';
import {readable} from './counter.js';
import {csvButtons, saveCsv} from './csv.js';
import {localTime, now} from './dates.js';
import {doorLinks, liveDoors, cautionIfNoDoor} from './doors.js';
import {isWhole, readGuests} from './guests.js';
import {live} from './live.js';
import {actionLink, Choice, empty, loaded, orderLink, paged, progress, searchField, searching, table, Title, userText} from './parts.js';
import {inWords, unpacked} from './units.js';
import {isPrinting, kept, linkTo, MAX_PRINTED, show} from './view.js';

const PAGE = 50;
const CHOICES = 12;
/** An order with up to this many tickets gets a box to tick for each. */
const MAX_BOXES = 20;

const alphabet = new Intl.Collator('en', {numeric: true});

/** @typedef {import('./guests.js').GuestList} GuestList */

function Chooser() {
  const filter = searching();
  const matches = matcher(filter.search);
  const choices = loaded(liveDoors(), ({doors, pools}) => {
    const found = byUrgency(doors.filter((door) => !filter.search || matches(`${labelOf(door, pools)} ${door.name}`)), now());
    return found.length === 0 ? empty(filter.search ? 'Nothing matches.' : 'The store has no door yet.') : h('ul', {class: 'choices'},
      found.slice(0, CHOICES).map((door) => h('li', {key: door.name},
        actionLink(linkTo('door', {[pools.has(door.name) ? 'pool' : 'product']: door.name}), labelOf(door, pools)))),
      found.length > CHOICES && h('li', {class: 'note'}, 'and more: type a part of the title or date'));
  });
  return [
    h(Title, {title: 'Door list', note: 'Who may come in, without the refunded tickets.'}, actionLink(linkTo('door', {all: 'orders'}), 'List all orders')),
    h('section', {class: 'card', 'aria-labelledby': 'choose'},
      h('div', {class: 'panel-head'}, h('h2', {id: 'choose'}, 'For which evening?'), searchField('Find a show or date', filter)),
      choices),
  ];
}

/**
 * @param {string} name
 * @param {(name: string) => string} label
 * @param {GuestList} list
 * @param {import('./csv.js').Form} form
 */
const save = (name, label, {guests, gap, timeMs}, form) => saveCsv(`door list ${label(name)} ${localTime(timeMs)}${gap ? ' incomplete' : ''}`, [
  ['customer', 'reference', 'order', 'product', 'units', 'tickets'],
  ...guests.map((guest) => [guest.customer, guest.reference, guest.number, label(guest.name), guest.units, inWords(guest.tickets)]),
  ...gap ? [[gap, undefined, undefined, undefined, undefined, undefined]] : [],
], form);

/** @param {import('./guests.js').Guest} guest */
const boxes = ({units, tickets}) => (units > MAX_BOXES ? inWords(tickets) : unpacked(tickets).map((unit) => [h('span', {class: 'unit'}, unit), ' ']));

/** @param {{list: GuestList, titleOf: (product: string) => string}} props */
function Guests({list: {guests: inOrder, units, timeMs, gap}, titleOf}) {
  const sorting = kept('sorting', () => ({byCustomer: false}));
  const guests = sorting.byCustomer ? kept(`sorted ${timeMs}`, () => inOrder.toSorted((a, b) => alphabet.compare(a.customer ?? '', b.customer ?? ''))) : inOrder;
  const filter = searching();
  const {search} = filter;
  const [matches, order] = [matcher(search), orderNumberIn(search)];
  const found = !search || isPrinting() ? guests : kept(`found ${timeMs} ${sorting.byCustomer} ${search}`, () => guests.filter(({customer, reference, number, name}) =>
    String(number) === order || matches([customer, reference, number, name, titleOf(name)].join(' '))));
  const [rows, pager] = paged('the door list', found, PAGE);
  return h('section', {class: 'card door', 'aria-label': 'Guests'},
    h('div', {class: 'panel-head'},
      h('p', {role: 'status'}, h('strong', {}, `${counted(units, 'ticket')} in ${counted(guests.length, 'order')}`), `, as of ${dateAndTime(timeMs)}`),
      // Sorting a list that is too long for paper would stop the page for seconds.
      guests.length > 1 && guests.length <= MAX_PRINTED
        && h(Choice, {label: 'Sort by customer', checked: sorting.byCustomer, onChange: () => Object.assign(sorting, {byCustomer: !sorting.byCustomer}) && show()}),
      guests.length > 0 && searchField('Find in this list', filter)),
    gap && h('p', {class: 'caution'}, gap),
    guests.length > MAX_PRINTED && h('p', {class: 'note'}, `More than ${quantity(MAX_PRINTED)} orders can be saved, but not sorted or printed.`),
    found.length > 0 ? table('Door list', [
      {title: 'Order', cell: (guest) => orderLink(guest.number)},
      {title: 'Tickets', cell: boxes},
      {title: 'Product', cell: (guest) => userText(titleOf(guest.name))},
      {title: 'Customer', cell: (guest) => userText(readable(guest.customer)) ?? '–'},
      {title: 'Reference', cell: (guest) => userText(readable(guest.reference)) ?? '–'},
      {title: 'Valid', number: true, cell: (guest) => quantity(guest.units)},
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
  const catalog = liveDoors();
  const {products, pools} = catalog.data ?? {};
  /** @type {(sold: string) => import('../common/season.js').Described} */
  const productOf = (sold) => products?.get(sold) ?? {name: sold};
  const label = (/** @type {string} */ item) => labelOf(pools?.get(item) ?? productOf(item), pools);
  const titleOf = (/** @type {string} */ sold) => (all ? label(sold) : productOf(sold).title ?? sold);
  const readings = kept('readings', () => ({count: 0}));
  const reading = live(`door ${readings.count} ${location.hash}`, (/** @type {GuestList | undefined} */ before) => readGuests({product, pool}, before),
    {pause: (tookMs, list) => (isWhole(list) ? Infinity : tookMs / 2)});
  const whole = reading.data && isWhole(reading.data) ? reading.data : undefined;
  const update = () => {
    readings.count++;
    show();
  };
  return [
    h(Title, {title: ['Door list: ', userText(label(name))], note: 'Refunded tickets are left out.'},
      !all && doorLinks(name),
      h(Button, {class: 'quiet', onPress: update}, 'Update'),
      csvButtons((form) => whole && save(name, label, whole, form), !whole || !(catalog.data || catalog.failure)),
      h(Button, {disabled: !whole || whole.guests.length > MAX_PRINTED, onPress: () => print()}, 'Print')),
    pool && whole && cautionIfNoDoor(pool),
    loaded(reading, (list) => (whole ? h(Guests, {list, titleOf}) : looking(list)), {
      404: `There is no ${pool ? 'evening' : 'product'} with this name.`, 410: 'Orders were archived while the list was read. Please choose Update.',
    }),
  ];
}
