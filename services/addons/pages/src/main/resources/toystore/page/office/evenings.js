// A page of evenings, one row each. The store sorts and pages them, so a long season costs no more than a short one.

import {readAll} from '../common/api.js';
import {h} from '../common/elements.js';
import {dayAndTime, quantity} from '../common/format.js';
import {periodOf, startOf, wordsOf} from '../common/season.js';
import {DAY_MS, now} from './dates.js';
import {readList} from './items.js';
import {badge, table, userText} from './parts.js';
import {isGuest, takes} from './show.js';
import {gauge, stateOf} from './stock.js';
import {linkTo} from './view.js';

/** An evening has the first of these that one of its tickets has. A pass is called off with any of its evenings. */
const BEST_FIRST = ['on_sale', 'all_reserved', 'upcoming', 'sold_out', 'closed'];
const STEP_MS = 900_000;

/** @typedef {import('./settings.js').Item} Item */

/** @param {number} ms */
const utc = (ms) => new Date(ms).toISOString();

/** When the past ends and tonight begins, to a quarter of an hour. */
export function endOfPast() {
  let ms = Math.floor((now() - DAY_MS) / STEP_MS - 8) * STEP_MS;
  while (periodOf({name: '', starts_at: utc(ms)}, now()) === 'past') {
    ms += STEP_MS;
  }
  return utc(ms);
}

/** @type {(past: boolean, search: string, after: string | undefined) => Promise<import('./items.js').List & {products?: Item[]}>} */
export async function readEvenings(past, search, after) {
  const list = await readList('/pools', {[past ? 'starts_before' : 'starts_from']: endOfPast(), search, after});
  const starts = past ? [] : list.rows.map(startOf);
  // The evenings that a search finds can be months apart, with all other shows between them.
  const spans = search ? starts.map((ms) => [ms]) : [starts].filter((span) => span.length);
  const products = await Promise.all(spans.map((span) => readAll('/products', {view: 'full', starts_from: utc(span[0]), starts_before: utc(Math.max(...span) + 1)})));
  return {...list, products: products.flat()};
}

/** @type {(hall: Item, products: Item[]) => unknown} */
export function eveningState(hall, products) {
  if (hall.called_off) {
    return hall.called_off === 'done' ? badge('late', 'Called off') : h('a', {href: linkTo('call-off', {pool: hall.name})}, badge('late', 'Call-off not finished'));
  }
  const [best] = BEST_FIRST.flatMap((word) => products.filter((one) => one.availability === word && takes(one, hall) && !isGuest(one)));
  return periodOf(hall, now()) === 'past' ? badge('off', 'Past') : best ? stateOf(best) : badge('off', 'Not on sale');
}

/** @type {(hall: Item, products: Item[]) => string | undefined} */
export function guestNote(hall, products) {
  const free = products.find((one) => isGuest(one) && takes(one, hall))?.quantity;
  return free ? `${quantity(free)} for guests` : undefined;
}

/** @type {(label: string, halls: Item[], products: Item[]) => unknown} */
export const eveningTable = (label, halls, products) => halls.length > 0 && h('div', {class: 'evenings'}, table(label, [
  {title: label, cell: (hall) => [h('a', {href: linkTo('pool', {name: hall.name})}, userText(wordsOf(hall).show)), ' ', h('span', {class: 'note'}, userText(wordsOf(hall).kind))]},
  {title: 'Begins', cell: (hall) => dayAndTime(startOf(hall))},
  {title: 'Status', cell: (hall) => [eveningState(hall, products), gauge(hall)]},
  {title: 'Sold', number: true, cell: (hall) => quantity(hall.sold)},
  {title: 'Reserved', number: true, cell: (hall) => quantity(hall.reserved)},
  {title: 'Free', number: true, cell: (hall) => [quantity(hall.quantity), h('p', {class: 'note'}, guestNote(hall, products))]},
  {title: 'Actions', number: true, cell: (hall) => products.some((one) => one.availability === 'on_sale' && takes(one, hall))
    && h('a', {class: 'action', href: linkTo('sell', {evening: hall.name}), 'aria-label': `Sell ${wordsOf(hall).show}, ${wordsOf(hall).beginning}`}, 'Sell')},
], halls, ({name}) => name));
