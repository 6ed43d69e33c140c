// Sales over time, as the bars of a chart: minutes during a sale, and days or months afterwards.

import {hourAndMinute} from '../common/format.js';
import {ignoring, oldestOrder, read} from '../common/api.js';
import {DAY_MS, dayName, daysAfter, timeText, now, today} from './dates.js';
import {live, usualPause} from './live.js';
import {cents} from './money.js';
import {liveTakings} from './takings.js';

const MINUTE_MS = 60_000;

/**
 * @typedef {{label: string, sold: number, revenue: bigint}} Bar
 * @typedef {{bars: Bar[], gap?: string}} Series `gap` says what the bars lack
 * @typedef {{title: string, each: string, spanMs: number, series: () => import('./live.js').Live<Series>}} Period
 * @typedef {{sums: {ms: number, sold: number, revenue: bigint}[], after?: number, more: boolean, gap?: string, restores?: string}} Minutes
 */

/**
 * Reads one step. Orders never change, so only the new ones are read.
 *
 * @param {number} spanMs
 * @param {Minutes} before
 * @return {Promise<Minutes>}
 */
async function readMinutes(spanMs, before = {sums: [], more: false}) {
  // A restore gives order numbers again.
  const restores = before.more ? before.restores : JSON.stringify(await read('/restores'));
  if (before.restores && restores !== before.restores) {
    return readMinutes(spanMs);
  }
  const sinceMs = Math.floor(now() - spanMs);
  let {gap} = before;
  let step = await read('/reports/minutes', before.after === undefined ? {since_ms: sinceMs} : {after: before.after}).catch(ignoring(410));
  if (!step) {
    const oldest = await oldestOrder();
    gap = oldest ? `Orders before ${timeText(oldest.placed_at)} are archived, and not shown.` : 'All orders are archived, and not shown.';
    step = oldest ? await read('/reports/minutes', {after: oldest.number - 1}) : {minutes: [], more: false};
  }
  const added = step.minutes.map((/** @type {{minute: string, sold: number, revenue: string}} */ {minute, sold, revenue}) =>
    ({ms: Date.parse(minute), sold, revenue: cents(revenue)}));
  return {sums: [...before.sums, ...added].filter(({ms}) => ms >= sinceMs), after: step.after, more: step.more, gap, restores};
}

/**
 * @param {number} count
 * @param {number} barMs
 * @return {import('./live.js').Live<Series>}
 */
function byMinutes(count, barMs) {
  const {data, ...state} = live(`minutes ${barMs}`, (/** @type {Minutes | undefined} */ before) => readMinutes(count * barMs, before),
    {keep: true, pause: (tookMs, {more}) => (more ? tookMs : usualPause(tookMs))});
  // The page knows the store's time only to a second, so an order can seem to be from the future.
  const first = Math.floor(Math.max(now(), data?.sums.at(-1)?.ms ?? 0) / barMs) - count + 1;
  const bars = Array.from({length: count}, (_, i) => ({label: hourAndMinute((first + i) * barMs), sold: 0, revenue: 0n}));
  data?.sums.forEach((sum) => add(bars[Math.floor(sum.ms / barMs) - first], sum));
  return {...state, data: data && {bars, gap: data.more ? 'Still counting the newest orders…' : data.gap}};
}

/**
 * @param {Bar | undefined} bar
 * @param {{sold: number, revenue: bigint}} sum
 */
function add(bar, {sold, revenue}) {
  if (bar) {
    bar.sold += sold;
    bar.revenue += revenue;
  }
}

/**
 * @param {number} days
 * @param {(day: string) => string} labelOf days with the same label share a bar
 * @return {import('./live.js').Live<Series>}
 */
function byDays(days, labelOf) {
  const first = daysAfter(today(), 1 - days);
  const {data, ...state} = liveTakings();
  /** @type {Map<string, Bar>} */
  const bars = new Map();
  for (let i = 0; i < days; i++) {
    const day = daysAfter(first, i);
    const label = labelOf(day);
    bars.set(label, bars.get(label) ?? {label, sold: 0, revenue: 0n});
    add(bars.get(label), data?.days.get(day) ?? {sold: 0, revenue: 0n});
  }
  const gap = data?.from && data.from > first ? `Days before ${dayName(data.from)} are archived, and not shown.` : undefined;
  return {...state, data: data && {bars: [...bars.values()], gap}};
}

/** @return {number} the days of this month so far, and of the eleven months before it */
function daysOfTwelveMonths() {
  const day = new Date(today());
  return (day.getTime() - Date.UTC(day.getUTCFullYear(), day.getUTCMonth() - 11)) / DAY_MS + 1;
}

/** @type {Period[]} */
export const PERIODS = [
  {title: 'Hour', each: 'minute', spanMs: 60 * MINUTE_MS, series: () => byMinutes(60, MINUTE_MS)},
  {title: '24 hours', each: 'half hour', spanMs: DAY_MS, series: () => byMinutes(48, 30 * MINUTE_MS)},
  {title: '30 days', each: 'day', spanMs: 30 * DAY_MS, series: () => byDays(30, (day) => dayName(day).replace(/ \d+$/, ''))},
  {title: 'Year', each: 'month', spanMs: Infinity, series: () => byDays(daysOfTwelveMonths(), (day) => dayName(day).replace(/^\d+ /, ''))},
];
