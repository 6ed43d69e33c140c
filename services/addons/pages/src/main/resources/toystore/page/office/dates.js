// The days and times of the box office.

import {dateAndTime} from '../common/format.js';
import {storeNow} from '../common/requests.js';
import {wallClock} from '../common/zone.js';

export const DAY_MS = 86_400_000;

const calendar = new Intl.DateTimeFormat('en-GB', {dateStyle: 'medium', timeZone: 'UTC'});

/** @return {number} milliseconds since 1970 by the store's clock, because that of the browser may be wrong */
export const now = () => (Number.isFinite(storeNow()) ? storeNow() : Date.now());

/**
 * @param {number} ms
 * @return {string} such as 2027-01-08T10:00
 */
export const localTime = (ms) => wallClock(ms).slice(0, 16);

/** @type {(ms: number) => string} such as 2027-01-08 */
export const dayOf = (ms) => wallClock(ms).slice(0, 10);

export const today = () => dayOf(now());

/**
 * @param {string} day
 * @param {number} days can be negative
 */
export const daysAfter = (day, days) => new Date(Date.parse(day) + days * DAY_MS).toISOString().slice(0, 10);

/** @param {string} day such as 2027-01-08, which becomes 8 Jan 2027 */
export const dayName = (day) => calendar.format(Date.parse(day));

/** @param {string} time in the form of RFC 3339 */
export const timeText = (time) => dateAndTime(Date.parse(time));
