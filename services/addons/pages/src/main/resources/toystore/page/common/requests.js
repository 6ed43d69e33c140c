// Sends requests, and learns from the answers what time it is at the store, and how long the store wants the page to pause.

import {addressOf} from './address.js';

/** This is longer than a front end works on a request. The page needs a limit, because a front end that hangs never answers. */
export const MAX_ANSWER_MS = 15_000;
/** A longer Retry-After could cost a customer the turn. */
const MAX_REST_MS = 300_000;

/** The store's time less performance.now(). */
let offsetMs = -Infinity;
let restUntilMs = 0;

/**
 * @param {string} path
 * @param {RequestInit} [options]
 */
export async function ask(path, options) {
  const sentMs = performance.now();
  const response = await fetch(addressOf(path), {signal: AbortSignal.timeout(MAX_ANSWER_MS), ...options});
  const nowMs = performance.now();
  const date = Date.parse(response.headers.get('Date') ?? '');
  if (date) {
    // The header has whole seconds. The least correction that fits it keeps a countdown steady.
    offsetMs = Math.min(Math.max(offsetMs, date - nowMs), date + 1000 - sentMs);
  }
  const after = response.headers.get('Retry-After');
  const wishedMs = after ? 1000 * Number(after) || Date.parse(after) - date : 0;
  if (wishedMs > 0) {
    restUntilMs = Math.max(restUntilMs, nowMs + jittered(Math.min(wishedMs, MAX_REST_MS)));
  }
  return response;
}

/** @return {number} milliseconds since 1970 by the store's clock, or -Infinity before its first answer */
export const storeNow = () => performance.now() + offsetMs;

/** @return {number} how long the page must still wait because of a Retry-After */
export const restMs = () => Math.max(0, restUntilMs - performance.now());

/**
 * @param {number} ms
 * @return {number} up to half as much again, so that pages which began together drift apart
 */
export const jittered = (ms) => ms * (1 + Math.random() / 2);

/** @param {() => void} act is called when the page may have missed something: timers and performance.now() stop during sleep */
export function onWaking(act) {
  const ifVisible = () => document.hidden || act();
  document.addEventListener('visibilitychange', ifVisible);
  document.addEventListener('resume', ifVisible);
  addEventListener('online', act);
}
