// The settings of a product or pool: as the store has them, as a form has them, and in words.

import {listed, quantity, saleTime} from '../common/format.js';
import {isZoneInDoubt, momentsAt, wallClock} from '../common/zone.js';
import {DAY_MS} from './dates.js';
import {cents, decimal, money, typable} from './money.js';

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('../common/api.js').Use} Use
 * @typedef {import('../common/api.js').Stock & Partial<import('../common/api.js').Product & import('../common/api.js').Pool>} Item
 * @typedef {{price: string, limit: number, pace: number, queue: boolean, restock: string, opens_at: string,
 *     closes_at: string, uses: Use[], title: string, group: string, starts_at: string, door: boolean}} Settings a time is in UTC, or "none"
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

/** @param {string | undefined} time */
const utc = (time) => (time ? new Date(time).toISOString() : 'none');

/** @param {string} starts gives the close of a new or moved evening for which the seller has chosen none */
export const defaultClose = (starts) => new Date(Date.parse(starts) + DAY_MS).toISOString();

/** @param {string | undefined} text */
const priceIn = (text) => (text ? decimal(cents(text)) : '');

/**
 * @param {Partial<Item>} item
 * @return {Settings}
 */
export const settingsOf = ({price, limit = 0, pace = 0, queue = false, restock = 'never', uses = [], title = '', group = '', door = true, ...times}) => ({
  price: priceIn(price), limit, pace, queue, restock, uses, title, group, door,
  opens_at: utc(times.opens_at), closes_at: utc(times.closes_at), starts_at: utc(times.starts_at),
});

/**
 * A time that the clocks show twice needs the second field.
 *
 * @param {string} field
 * @param {string} time
 */
export function timeValues(field, time = 'none') {
  const ms = 1000 * Math.floor(Date.parse(time) / 1000);
  return time === 'none' ? {[field]: ''} : {[field]: wallClock(ms).replace(/:00$/, ''), [`${field}-which`]: String(ms)};
}

/**
 * @param {Settings} settings
 * @return {Values} what the form has at first
 */
export const valuesOf = ({price, limit, pace, queue, restock, opens_at: opens, closes_at: closes, starts_at: starts, uses, title, group, door}) => ({
  price: typable(price), title, group,
  doorless: door ? '' : 'on',
  ...timeValues('starts_at', starts),
  limit: limit ? String(limit) : '',
  pace: pace ? String(pace) : '',
  queue: queue ? 'on' : '',
  refills: restock === 'auto' ? 'on' : '',
  ...timeValues('opens_at', opens),
  ...timeValues('closes_at', closes),
  ...Object.fromEntries(uses.flatMap((use, i) => [[`pool-${i}`, use.name], [`takes-${i}`, String(use.quantity)]])),
});

/**
 * @param {Values} values
 * @param {string} field
 * @param {string} first the time that the form had at first
 */
export function timeIn(values, field, first = 'none') {
  if (!values[field]) {
    return 'none';
  }
  const candidates = momentsAt(values[field]);
  const ms = candidates.length === 1 ? candidates[0] : candidates.find((one) => String(one) === values[`${field}-which`]);
  if (ms === undefined) {
    throw candidates.length === 0
      ? new Mistake(field, 'This time does not exist, because the clocks go forward. Please choose another.')
      : new Mistake(`${field}-which`, 'The clocks go back, so they show this time twice. Please choose one.');
  }
  // The field has no fractions of a second.
  if (ms / 1000 === Math.floor(Date.parse(first) / 1000)) {
    return first;
  }
  if (isZoneInDoubt(ms)) {
    throw new Mistake(field, 'This time would be in UTC, because the page does not know the time zone of the store. Please ask the operator to set “zone”.');
  }
  if (values[field] < '1971') {
    throw new Mistake(field, 'Please check the year.');
  }
  return new Date(ms).toISOString();
}

/** @param {string} text becomes a name as the store keeps it */
export const nameIn = (text) => text.trim().normalize();

/**
 * @param {Values} values
 * @param {Settings} first
 */
function usesIn(values, first) {
  /** @type {Use[]} */
  const uses = [];
  for (let i = 0; `pool-${i}` in values; i++) {
    const [name, each] = [nameIn(values[`pool-${i}`]), Number(values[`takes-${i}`])];
    if (uses.some((use) => use.name === name)) {
      throw new Mistake(`pool-${i}`, 'This pool is already named above.');
    }
    if (name) {
      uses.push({name, quantity: each});
    } else if (each !== 1 && i >= first.uses.length) {
      throw new Mistake(`pool-${i}`, 'Please name the pool from which these units are taken.');
    }
  }
  return uses;
}

/**
 * @param {Values} values whose numbers the form has checked
 * @param {Settings} first what the form had at first
 * @return {Settings}
 * @throws {Mistake}
 */
export function settingsIn(values, first) {
  const uses = usesIn(values, first);
  if (uses.length > 0 && values.refills) {
    throw new Mistake('refills', 'A product that takes units from a pool cannot refill itself.');
  }
  return {
    price: priceIn(values.price), limit: Number(values.limit ?? 0), pace: Number(values.pace ?? 0), queue: Boolean(values.queue),
    restock: values.refills ? 'auto' : 'never', opens_at: timeIn(values, 'opens_at', first.opens_at), closes_at: timeIn(values, 'closes_at', first.closes_at), uses,
    title: nameIn(values.title), group: nameIn(values.group), starts_at: timeIn(values, 'starts_at', first.starts_at), door: !values.doorless,
  };
}

/** @param {string} time */
const timeName = (time) => (time === 'none' ? time : saleTime(Date.parse(time)));

/** @type {Record<keyof Settings, [string, (settings: Settings) => string]>} the name of each setting, and its value in words */
export const WORDS = {
  price: ['price', ({price}) => price && money(price)],
  limit: ['limit', ({limit}) => (limit ? quantity(limit) : 'none')],
  pace: ['turns in a minute', ({pace}) => (pace ? quantity(pace) : 'unlimited')],
  queue: ['queue', ({queue}) => (queue ? 'on' : 'off')],
  restock: ['refill', ({restock}) => (restock === 'auto' ? 'on' : 'off')],
  opens_at: ['opening', (settings) => timeName(settings.opens_at)],
  closes_at: ['close', (settings) => timeName(settings.closes_at)],
  title: ['title', ({title}) => title || 'none'],
  group: ['show or line', ({group}) => group || 'none'],
  starts_at: ['beginning', (settings) => timeName(settings.starts_at)],
  door: ['door', ({door}) => (door ? 'on' : 'off')],
  uses: ['pools', ({uses}) => listed(uses.map((use) => `${quantity(use.quantity)} of “${use.name}”`)) || 'none'],
};

/**
 * @param {Settings} one
 * @param {Settings} other
 */
export const differing = (one, other) =>
  /** @type {(keyof Settings)[]} */ (Object.keys(WORDS)).filter((field) => JSON.stringify(one[field]) !== JSON.stringify(other[field]));
