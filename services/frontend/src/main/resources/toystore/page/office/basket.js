// Chooses tickets for a sale or an exchange: the products on one side, and the basket on the other.

import {availability} from '../common/availability.js';
import {h} from '../common/elements.js';
import {quantity} from '../common/format.js';
import {numberProblem, wholeNumber} from '../common/numbers.js';
import {priceOf} from './account.js';
import {readItem, readList, readPools} from './items.js';
import {live} from './live.js';
import {money, sum} from './money.js';
import {empty, loaded, searchField, storePager, table, userText} from './parts.js';
import {stateOf} from './stock.js';
import {kept, show} from './view.js';

const MAX_UNITS = 1_000_000;

/**
 * @typedef {{lines: {name: string, quantity: number}[], total: bigint}} Contents
 * @typedef {Map<string, {typed: string, price: string}>} Chosen the number of tickets and the price of each product
 */

/** The next buyer usually wants the same evening, so the search outlasts a sale. */
const filter = {typed: '', search: ''};

/** @param {string} typed */
const countIn = (typed) => (numberProblem(typed, 1, MAX_UNITS) ? 0 : Number(typed));

/** @param {Chosen} chosen */
function offers(chosen) {
  const {search} = filter;
  const cursors = kept(`offers ${search}`, () => /** @type {string[]} */ ([]));
  const after = cursors.at(-1);
  const list = live(`offers ${after} ${search}`, async () => {
    const page = await readList('/products', {search, after, view: 'full'});
    return {...page, pools: await readPools(page.rows)};
  });
  /** @param {import('./settings.js').Item} product */
  const add = ({name, price = ''}) => {
    chosen.set(name, {typed: String(countIn(chosen.get(name)?.typed ?? '') + 1), price});
    show();
  };
  return h('section', {class: 'card offers', 'aria-labelledby': 'offers'},
    h('div', {class: 'panel-head'}, h('h2', {id: 'offers'}, 'Products'), searchField('Find a product', filter)),
    loaded(list, ({rows, pools}) => (rows.length === 0 ? empty(search ? `No product matches “${search}”.` : 'Nothing is for sale yet.') : table('Products', [
      {title: 'Product', cell: ({name}) => userText(name)},
      {title: 'Free', number: true, cell: ({now}) => (now.status === 'open' ? quantity(now.left) : stateOf(now))},
      {title: 'Price', number: true, cell: ({price}) => money(String(price))},
      // Unlike a Button, this one counts each of several quick clicks.
      {title: 'Basket', number: true, cell: (row) => row.now.state === 'open'
        && h('button', {type: 'button', class: 'quiet', 'aria-label': `Add ${row.name}`, onClick: () => add(row)}, 'Add')},
    ], rows.map((row) => ({...row, now: availability(row, pools)})), ({name}) => name))),
    storePager('products', cursors, list.data?.next));
}

/**
 * @param {(contents: Contents) => unknown} rest what the basket's form has below its lines
 * @return {unknown}
 */
export function basket(rest) {
  const chosen = kept('basket', () => /** @type {Chosen} */ (new Map()));
  // The store refuses a total that the seller has not seen, so the prices follow the store.
  const rows = [...chosen].map(([name, line]) =>
    ({name, line, quantity: countIn(line.typed), unit_price: live(`price ${name}`, () => readItem('product', name)).data?.price ?? line.price}));
  /** @type {(name: string, typed: string) => void} */
  const type = (name, typed) => {
    chosen.set(name, {price: '', ...chosen.get(name), typed});
    show();
  };
  /** @param {string} name */
  const remove = (name) => chosen.delete(name) && show();
  const total = sum(rows.map((row) => priceOf(row, row.quantity)));
  return h('div', {class: 'halves counter'}, offers(chosen),
    h('form', {class: 'card basket', tabIndex: -1, 'aria-labelledby': 'basket'},
      h('h2', {id: 'basket'}, 'Basket'),
      rows.length === 0 ? empty('Add products from the list.') : h('ul', {}, rows.map((row) => h('li', {key: row.name},
        h('input', {
          ...wholeNumber(1, MAX_UNITS), required: true, 'aria-label': `Number of ${row.name}`, value: row.line.typed,
          onInput: (/** @type {{target: HTMLInputElement}} */ {target}) => type(row.name, target.value),
        }),
        userText(row.name), h('span', {class: 'number'}, money(priceOf(row, row.quantity))),
        h('button', {type: 'button', class: 'quiet', 'aria-label': `Remove ${row.name}`, onClick: () => remove(row.name)}, '×')))),
      rest({lines: rows.map((row) => ({name: row.name, quantity: row.quantity})), total})));
}

/** @type {(label: string, amount: bigint) => unknown} */
export const sumLine = (label, amount) => h('p', {class: 'sum'}, h('span', {}, label), h('strong', {class: 'number'}, money(amount)));
