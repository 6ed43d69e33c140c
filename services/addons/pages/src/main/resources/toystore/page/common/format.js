// How numbers, times and lists are written. Everything is in English, like the rest of the page.

import {CURRENCY, inCurrency} from './currency.js';
import {momentsAt, offsetName, wallClock, ZONE} from './zone.js';

const grouped = new Intl.NumberFormat('en');
const clock = new Intl.DateTimeFormat('en-GB', {timeStyle: 'medium', timeZone: ZONE});
const shortClock = new Intl.DateTimeFormat('en-GB', {timeStyle: 'short', timeZone: ZONE});
const calendar = new Intl.DateTimeFormat('en-GB', {dateStyle: 'medium', timeStyle: 'short', timeZone: ZONE});
const weekday = new Intl.DateTimeFormat('en-GB', {weekday: 'short', timeZone: ZONE});
const exactCalendar = new Intl.DateTimeFormat('en-GB', {dateStyle: 'medium', timeStyle: 'medium', timeZone: ZONE});

/** The store answers with this number for an unlimited stock, less the units that are taken. */
export const UNLIMITED = 1_000_000_000_000;

/** @param {number} units */
export const isUnlimited = (units) => units > UNLIMITED / 2;

/** A quantity, such as 12,480 or unlimited. Order numbers and log indexes are names, so they have no commas. */
export const quantity = (n) => (isUnlimited(n) ? 'unlimited' : grouped.format(n));

/** A quantity with its noun, such as "1 order" or "12 orders". */
export const counted = (n, one, many = one + 's') => `${quantity(n)} ${n === 1 ? one : many}`;

export const price = (n) => (CURRENCY ? inCurrency(n.toFixed(2)) : n.toFixed(2));

/** What some units cost, in whole cents. */
export const cost = (units, unitPrice) => units * Math.round(100 * unitPrice);

export const sentence = (text) => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

/** The time of day, such as 14:03:12. */
export const timeOfDay = (ms) => clock.format(ms);

/** The time of day without its seconds, such as 14:03. */
export const hourAndMinute = (ms) => shortClock.format(ms);

/** Seconds that remain, such as 9:58, 2:03:11 or 3 days 2:03:11. */
export function countdown(seconds) {
  const [days, hours, minutes] = [seconds / 86_400, seconds / 3600 % 24, seconds / 60 % 60].map(Math.floor);
  const two = (n) => String(n).padStart(2, '0');
  return `${days ? `${counted(days, 'day')} ` : ''}${days || hours ? `${hours}:${two(minutes)}` : minutes}:${two(seconds % 60)}`;
}

/** Tells apart the two moments at which clocks that go back show the same time. */
const whichOne = (ms) => (momentsAt(wallClock(ms)).length > 1 ? ` ${offsetName(ms)}` : '');

/** A moment, such as 24 Dec 2026, 14:03. */
export const dateAndTime = (ms) => calendar.format(ms) + whichOne(ms);

/** The beginning of an evening, such as Thu 24 Dec 2026, 19:30. */
export const dayAndTime = (ms) => `${weekday.format(ms)} ${dateAndTime(ms)}`;

/** An opening or a close, with its seconds if it has any. */
export const saleTime = (ms) => (ms % 60_000 < 1000 ? calendar : exactCalendar).format(ms) + whichOne(ms);

/** A length of time in milliseconds, with the precision that matters for its size. */
export function duration(ms) {
  if (ms < 10) {
    return `${Math.max(ms, 0).toFixed(1)} ms`;
  }
  if (ms < 1000) {
    return `${Math.round(ms)} ms`;
  }
  const s = ms / 1000;
  if (s < 10) {
    return `${s.toFixed(1)} s`;
  }
  if (s < 120) {
    return `${Math.round(s)} s`;
  }
  return s < 7200 ? `${Math.round(s / 60)} min` : `${Math.round(s / 3600)} h`;
}

/** The numbers from one up to, but not including, another. */
export const range = (from, to) => (to - from === 1 ? `${from}` : `${from} to ${to - 1}`);

/** Names in a sentence: "a", "a and b", "a, b and c". */
export const listed = (names) =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
