// Turns the form of an event into pools and products.
//
// Each evening is a pool, at which its door admits. If it holds places back for guests, a second
// pool has the public's share, which every ticket takes too, except a guest's. One more pool carries
// the limit, the opening and the queue of all evenings, because a basket can wait in only one queue.

import {counted} from '../common/format.js';
import {RUN_SUFFIX} from '../common/places.js';
import {cents, decimal} from './money.js';
import {Mistake, nameIn, timeIn} from './settings.js';

const MAX_POOLS = 8;
const LONGEST_NAME = 64;
/** The own stock of a product that only its pools cap. So more places need no change of each product. */
export const UNCAPPED = 1_000_000;

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('../common/api.js').Use} Use
 * @typedef {{action: 'add-pool', name: string, quantity: number, limit?: number, queue?: boolean, opens_at?: string, closes_at?: string}} NewPool
 * @typedef {{action: 'add', name: string, price: number, quantity: number, restock: string, uses: Use[]}} NewProduct
 * @typedef {{name: string, pools: (NewPool & {purpose: string})[], products: NewProduct[], changes: (NewPool | NewProduct)[], hasGuests: boolean}} EventPlan
 * @typedef {{field: string, name: string, places: number, guests: number, closes: string | undefined, pools: string[]}} Evening
 */

/**
 * @param {Values} values
 * @param {string[]} needed the fields that a row must have, without its number
 * @param {string[]} optional
 * @return {number[]} the rows that are not empty
 */
function rowsIn(values, needed, optional) {
  const rows = [];
  for (let i = 0; `${needed[0]}-${i}` in values; i++) {
    if (i === 0 || [...needed, ...optional].some((field) => values[`${field}-${i}`]?.trim())) {
      const missing = needed.find((field) => !values[`${field}-${i}`]?.trim());
      if (missing) {
        throw new Mistake(`${missing}-${i}`, i === 0 ? 'Please fill in this field.' : 'Please fill in this field, or empty the others of its row.');
      }
      rows.push(i);
    }
  }
  return rows;
}

/** @type {(values: Values, field: string) => string | undefined} */
function optionalTime(values, field) {
  const time = timeIn(values, field);
  return time === 'none' ? undefined : time;
}

/** @type {(values: Values, event: string, opens: string | undefined, nowMs: number) => Evening[]} */
const eveningsIn = (values, event, opens, nowMs) => rowsIn(values, ['evening', 'places'], ['guests', 'closes']).map((i) => {
  const [places, guests, closes] = [Number(values[`places-${i}`]), Number(values[`guests-${i}`] ?? 0), optionalTime(values, `closes-${i}`)];
  if (guests >= places) {
    throw new Mistake(`guests-${i}`, 'The places for guests are a part of all places, and must leave at least one for the public.');
  }
  if (closes && (Date.parse(closes) <= nowMs || (opens && closes <= opens))) {
    throw new Mistake(`closes-${i}`, Date.parse(closes) <= nowMs ? 'This time has passed.' : 'The sale must close after it opens.');
  }
  const name = `${event}, ${nameIn(values[`evening-${i}`])}`;
  return {field: `evening-${i}`, name, places, guests, closes, pools: guests ? [name, `${name}, public`] : [name]};
});

/** @return {(name: string, field: string) => string} returns each name that the store will accept beside the earlier ones */
function nameChecker() {
  const seen = new Set();
  return (name, field) => {
    const plain = name.toLowerCase().replace(/\s/g, '');
    if ([...name].length > LONGEST_NAME || seen.has(plain)) {
      throw new Mistake(field, seen.has(plain) ? `The event would have “${name}” twice. Please choose another name.`
        : `“${name}” has more than ${LONGEST_NAME} characters. Please shorten one of its parts.`);
    }
    seen.add(plain);
    return name;
  };
}

/**
 * @param {Values} values whose numbers and prices the form has checked
 * @param {number} nowMs
 * @return {EventPlan}
 * @throws {Mistake}
 */
export function eventIn(values, nowMs) {
  const name = nameIn(values.name);
  const [limit, queue, opens] = [Number(values.limit ?? 0), Boolean(values.queue), optionalTime(values, 'opens_at')];
  const evenings = eveningsIn(values, name, opens, nowMs);
  const kinds = rowsIn(values, ['kind', 'price'], ['takes']);
  const checked = nameChecker();
  const run = limit || queue || opens ? [checked(name + RUN_SUFFIX, 'name')] : [];
  const allPlaces = evenings.reduce((all, {places}) => all + places, 0);

  /** @type {(pool: string, quantity: number, purpose: string, rules?: object) => NewPool & {purpose: string}} */
  const newPool = (pool, quantity, purpose, rules) => ({action: 'add-pool', name: pool, quantity, ...rules, purpose});
  const pools = [
    ...evenings.flatMap(({field, places, guests, closes, pools: [own, share]}) => [
      newPool(checked(own, field), places, 'The evening and its door', closes ? {closes_at: closes} : {}),
      ...share ? [newPool(checked(share, field), places - guests, 'The places that are not held back')] : [],
    ]),
    ...run.map((pool) => newPool(pool, allPlaces, 'The rules of the whole sale', {...limit && {limit}, ...queue && {queue}, ...opens && {opens_at: opens}})),
  ];

  /** @type {(product: string, price: string, quantity: number, used: string[], each?: number) => NewProduct} */
  const newProduct = (product, price, quantity, used, each = 1) =>
    // A price has at most ten digits, which a number in JSON keeps.
    ({action: 'add', name: product, price: Number(decimal(cents(price))), quantity, restock: 'never', uses: used.map((pool) => ({name: pool, quantity: each}))});
  const products = evenings.flatMap((evening) => [
    ...evening.guests ? [newProduct(checked(`${evening.name}: Guest`, evening.field), '0', evening.guests, [evening.name])] : [],
    ...kinds.map((i) => {
      const [each, most] = [Number(values[`takes-${i}`] || 1), Math.min(evening.places - evening.guests, limit || Infinity)];
      if (each > most) {
        throw new Mistake(`takes-${i}`, `Nobody could buy this ticket: a customer can get at most ${counted(most, 'place')} of “${evening.name}”.`);
      }
      return newProduct(checked(`${evening.name}: ${nameIn(values[`kind-${i}`])}`, `kind-${i}`), values[`price-${i}`], UNCAPPED, [...evening.pools, ...run], each);
    }),
  ]);

  if (values['pass-price']?.trim()) {
    const used = [...evenings.flatMap((evening) => evening.pools), ...run];
    if (evenings.length < 2 || used.length > MAX_POOLS) {
      throw new Mistake('pass-price', evenings.length < 2 ? 'A pass needs at least two evenings.'
        : `A pass can take places of ${MAX_POOLS} pools, and this one needs ${used.length}: one for each evening, another for each evening with guests${
          run.length ? ', and one for the limit, opening and queue' : ''}. Hold places back on fewer evenings, or leave the pass out.`);
    }
    products.push(newProduct(checked(`${name}: Pass`, 'name'), values['pass-price'], Number(values.passes || UNCAPPED), used));
  } else if (values.passes) {
    throw new Mistake('pass-price', 'Please type the price of a pass, or remove their number.');
  }
  return {name, pools, products, changes: [...pools.map((pool) => ({...pool, purpose: undefined})), ...products], hasGuests: evenings.some(({guests}) => guests)};
}
