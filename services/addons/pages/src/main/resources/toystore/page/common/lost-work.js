// Decides what staff must know of restores.

import {saleTime} from './format.js';

/** @typedef {{from_ms: number, until_ms: number}} LostPeriod */

/** Buyers with a lost ticket can come weeks later, to staff with another phone. */
const SHOWN_MS = 30 * 86_400_000;

/**
 * @param {LostPeriod[]} periods oldest first
 * @param {number} seenMs the end of the last period that staff have acknowledged in this browser
 * @param {number} nowMs
 * @return {string | undefined} the beginning of the notice
 */
export function lostWork(periods, seenMs, nowMs) {
  const news = periods.filter(({until_ms}) => until_ms > Math.max(seenMs, nowMs - SHOWN_MS));
  return news.length === 0 ? undefined : `The store was restored or rolled back to an older state. Sales, refunds and admissions ${
    news.map(({from_ms, until_ms}) => `from ${saleTime(from_ms)} to ${saleTime(until_ms)}`).join(', and ')} may be lost.`;
}
