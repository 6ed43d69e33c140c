// Keeps the data fresh that the page shows, and only while somebody can see them. The longer the
// store takes to answer, the longer the page pauses, so an open office yields to a sale.

import {jittered, onWaking, restMs} from '../common/requests.js';
import {Failure, isSignedOut, queryOf, read} from '../common/api.js';
import {now} from './dates.js';
import {show} from './view.js';

const TICK_MS = 500;
const SHORTEST_PAUSE_MS = 2000;
const LONGEST_PAUSE_MS = 8000;
const RETRY_MS = 3000;
/** Data whose next reading is overdue by this time are no longer called live. */
const LATE_MS = 4000;

/**
 * @template T
 * @typedef {{data?: T, failure?: Failure, readMs?: number}} Live the data stay while the store does not answer
 */
/**
 * @template T
 * @typedef {object} Habits
 * @property {(tookMs: number, data: T) => number} [pause] the time until the next read
 * @property {boolean} [keep] whether the data are so costly that they stay while another view is shown
 */
/** @typedef {Live<any> & Habits<any> & {load: (before: any) => Promise<any>, drawing: number, dueMs: number, busy?: boolean, again?: boolean}} Entry */

/** @type {Map<string, Entry>} */
const entries = new Map();
let drawing = 0;
let lagging = false;

/** @param {number} tookMs */
export const usualPause = (tookMs) => jittered(Math.min(Math.max(SHORTEST_PAUSE_MS, 5 * tookMs), LONGEST_PAUSE_MS));

/** For data that are read once. */
export const ONCE = {pause: () => Infinity};

/**
 * Call this while the page is drawn. Data that a drawing does not ask for are no longer read.
 *
 * @template T
 * @param {string} key names the data
 * @param {(before: T | undefined) => Promise<T>} load
 * @param {Habits<T>} habits
 * @return {Live<T>}
 */
export function live(key, load, habits = {}) {
  /** @type {Entry} */
  const entry = entries.get(key) ?? {load, drawing, dueMs: performance.now(), ...habits};
  entry.drawing = drawing;
  entries.set(key, entry);
  return entry;
}

/**
 * @param {string} path
 * @param {import('../common/api.js').Query} query
 * @param {Habits<any>} [habits]
 * @return {Live<any>}
 */
export const liveAt = (path, query = {}, habits) => live(path + queryOf(query), () => read(path, query), habits);

export function beginDrawing() {
  drawing++;
  queueMicrotask(readDue);
}

/** Whether the store has left the last read of any shown data unanswered. */
export const isOffline = () => [...entries.values()].some((entry) => entry.failure?.passing && entry.drawing >= drawing - 1);

/** Whether any shown data are old, because the store is slow or has asked for a rest. */
export const isLagging = () => lagging;

/** Reads everything anew, because a write has changed something. */
export function refresh() {
  for (const entry of entries.values()) {
    Object.assign(entry, {dueMs: Math.min(entry.dueMs, performance.now()), again: entry.busy});
  }
  readDue();
}

function readDue() {
  for (const [key, entry] of entries) {
    if (entry.drawing !== drawing) {
      if (!entry.keep) {
        entries.delete(key);
      }
    } else if (!entry.busy && entry.dueMs <= performance.now() && !document.hidden && !isSignedOut() && restMs() === 0) {
      update(entry);
    }
  }
  const late = [...entries.values()].some((entry) => entry.drawing === drawing && entry.data !== undefined && performance.now() - entry.dueMs > LATE_MS);
  if (late !== lagging) {
    lagging = late;
    show();
  }
}

/** @param {Entry} entry */
async function update(entry) {
  const begunMs = performance.now();
  Object.assign(entry, {busy: true, again: false});
  let pauseMs;
  try {
    Object.assign(entry, {data: await entry.load(entry.data), failure: undefined, readMs: now()});
    pauseMs = (entry.pause ?? usualPause)(performance.now() - begunMs, entry.data);
  } catch (error) {
    const failure = error instanceof Failure ? error : new Failure(400, {message: `the page has a fault: ${error}`});
    Object.assign(entry, {failure, data: failure.passing ? entry.data : undefined});
    pauseMs = failure.passing ? jittered(RETRY_MS + performance.now() - begunMs) : LONGEST_PAUSE_MS;
  }
  Object.assign(entry, {busy: false, dueMs: performance.now() + (entry.again ? 0 : pauseMs)});
  if (pauseMs < TICK_MS) {
    setTimeout(readDue, pauseMs + 1);
  }
  show();
}

setInterval(readDue, TICK_MS);
onWaking(readDue);
