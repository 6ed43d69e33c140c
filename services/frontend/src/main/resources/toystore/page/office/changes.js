// Turns the form of a product or pool into changes for the store. It sends only what the user has
// changed, and stock only as a difference, so it undoes nothing that happened while the form was open.

import {counted} from '../format.js';
import {localTime, moment, now} from './dates.js';
import {cents, decimal} from './money.js';

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('./stock.js').Product & import('./api.js').Pool} Item
 * @typedef {{action: string, queue?: boolean, opens_at?: string, closes_at?: string, uses?: import('./api.js').Use[],
 *     [field: string]: unknown}} Change
 */

export class Mistake extends Error {
  /**
   * @param {string} field
   * @param {string} message
   */
  constructor(field, message) {
    super(message);
    this.field = field;
  }
}

/**
 * @param {Partial<Item>} item
 * @return {Values} what the form has at first
 */
export function valuesOf({price = '', limit, pace, queue, restock, opens_at: opensAt, closes_at: closesAt, uses = []}) {
  return {
    price,
    limit: limit ? String(limit) : '',
    pace: pace ? String(pace) : '',
    queue: queue ? 'on' : '',
    refills: restock === 'auto' ? 'on' : '',
    opens_at: opensAt ? localTime(Date.parse(opensAt)) : '',
    closes_at: closesAt ? localTime(Date.parse(closesAt)) : '',
    ...Object.fromEntries(uses.flatMap(({name, quantity}, i) => [[`pool-${i}`, name], [`takes-${i}`, String(quantity)]])),
  };
}

/**
 * @param {Values} values
 * @param {string} field
 */
function timeIn(values, field) {
  const text = values[field];
  if (text && text < '1971') {
    throw new Mistake(field, 'Please check the year.');
  }
  if (text && localTime(new Date(text).getTime()) !== text) {
    throw new Mistake(field, 'This time does not exist in your time zone, because the clocks go forward. Please choose another.');
  }
  return text ? new Date(text).toISOString() : 'none';
}

/** @param {Values} values */
const usesIn = (values) => Object.keys(values).filter((field) => field.startsWith('pool-') && values[field].trim())
  .map((field) => ({name: values[field].trim(), quantity: Number(values[field.replace('pool', 'takes')])}));

/**
 * @param {Values} before
 * @param {Values} values
 * @return {Record<string, unknown>} the rules that differ
 */
function rulesIn(before, values) {
  /** @param {string} field */
  const differs = (field) => (values[field] ?? '') !== before[field];
  const uses = usesIn(values);
  const twice = Object.keys(values).findLast((field) => field.startsWith('pool-') && uses.filter(({name}) => name === values[field].trim()).length > 1);
  if (twice) {
    throw new Mistake(twice, 'This pool is already named above.');
  }
  if (uses.length > 0 && values.refills && differs('refills')) {
    throw new Mistake('refills', 'A product that takes places from a pool cannot refill itself.');
  }
  if (values.opens_at && values.closes_at && values.closes_at <= values.opens_at && (differs('opens_at') || differs('closes_at'))) {
    throw new Mistake('closes_at', 'The sale must close after it opens.');
  }
  return {
    ...differs('limit') && {limit: Number(values.limit)},
    ...differs('pace') && {pace: Number(values.pace)},
    ...differs('queue') && {queue: Boolean(values.queue)},
    ...differs('refills') && {restock: values.refills ? 'auto' : 'never'},
    ...differs('opens_at') && {opens_at: timeIn(values, 'opens_at')},
    ...differs('closes_at') && {closes_at: timeIn(values, 'closes_at')},
    ...JSON.stringify(uses) !== JSON.stringify(usesIn(before)) && {uses},
  };
}

/** @param {Values} values a price has at most ten digits, which a number in JSON keeps */
const priceIn = (values) => Number(decimal(cents(values.price)));

/**
 * @param {import('./item.js').Kind} kind
 * @param {Values} values
 * @return {Change[]}
 * @throws {Mistake}
 */
export const addition = (kind, values) => [{
  name: values.name.trim(),
  quantity: Number(values.quantity),
  ...kind === 'pool' ? {action: 'add-pool'} : {action: 'add', price: priceIn(values), restock: 'never'},
  ...rulesIn(valuesOf({}), values),
}];

/**
 * @param {string} name
 * @param {Values} before
 * @param {Values} values
 * @return {Change[]} empty if the user has changed nothing
 * @throws {Mistake}
 */
export function differences(name, before, values) {
  const rules = rulesIn(before, values);
  const quantity = Number(values.units) * (values.direction === 'remove' ? -1 : 1);
  return [
    ...values.price && cents(values.price) !== cents(before.price) ? [{action: 'price', name, price: priceIn(values)}] : [],
    ...quantity ? [{action: 'adjust', name, quantity, reason: values.reason.trim() || undefined}] : [],
    ...Object.keys(rules).length ? [{action: 'set', name, ...rules}] : [],
  ];
}

/**
 * @param {string | undefined} time
 * @return {boolean} false for "none"
 */
const hasPassed = (time) => Date.parse(time ?? '') <= now();

/**
 * What changes do at once to a sale and its queue. A mistyped year is enough for that.
 *
 * @param {Item} item
 * @param {Change[]} changes
 * @return {string[]}
 */
export function lastingEffects(item, changes) {
  const {queue, uses, opens_at: opensAt = item.opens_at, closes_at: closesAt = item.closes_at} = changes.find(({action}) => action === 'set') ?? {};
  const {pools = []} = item;
  const staying = pools.filter((pool) => !uses || uses.some(({name}) => name === pool.name));
  const closes = item.state !== 'closed' && hasPassed(closesAt);
  const opens = item.state !== 'open' && !hasPassed(closesAt) && (!opensAt || opensAt === 'none' || hasPassed(opensAt))
    && staying.every(({state}) => state === 'open') && changes.some(({action}) => action === 'set');
  const waitsIn = pools.find((pool) => pool.queue);
  return [
    ...opens ? [`The sale opens now${uses && uses.length > staying.length ? ', if its new pools are open' : ''}.`] : [],
    ...closes ? [`The sale closes now, because ${moment(String(closesAt))} has passed.`] : [],
    ...item.queue && (closes || queue === false) ? [`The queue ends, with ${counted(item.waiting, 'checkout')} in it. Nobody gets a place in it back.`] : [],
    ...waitsIn && (closes || !staying.includes(waitsIn)) ? [`Each checkout with this product loses its place in the queue of “${waitsIn.name}”.`] : [],
  ];
}
