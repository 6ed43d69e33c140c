// Buys a product, whatever happens on the way.

import {addressOf} from './address.js';
import {recall, remember} from './storage.js';

const FIRST_PAUSE_MS = 300;
const MAX_PAUSE_MS = 5000;
/** Longer than a front end works on a request. One that hangs would not answer at all. */
export const MAX_ANSWER_MS = 15_000;
const PENDING = 'toystore.pending-purchases';

/**
 * Sends a purchase until its outcome is known. Every attempt has the same Idempotency-Key, so the
 * store places at most one order, even if it executed an attempt whose answer was lost.
 *
 * @param purchase {key, name, quantity, customer}
 * @param onRetry is called before each further attempt with the number of attempts so far and the
 *     reason
 * @return {receipt} or {error}, a sentence
 */
export async function buy(purchase, onRetry) {
  add(purchase);
  const begun = performance.now();
  let pause = FIRST_PAUSE_MS;
  for (let attempts = 1; ; attempts++) {
    const outcome = await attempt(purchase);
    if (!outcome.retry) {
      remove(purchase);
      if (outcome.receipt) {
        Object.assign(outcome.receipt, {attempts, ms: performance.now() - begun, time: Date.now()});
      }
      return outcome;
    }
    onRetry(attempts, outcome.retry);
    await new Promise((resume) => setTimeout(resume, pause));
    pause = Math.min(pause * 2, MAX_PAUSE_MS);
  }
}

/** Whether a response leaves open what became of the request or of an earlier attempt. */
export const isUndecided = ({status}) => status >= 500 || status === 408 || status === 429;

async function attempt({key, name, quantity, customer}) {
  try {
    const response = await fetch(addressOf('/orders'), {
      method: 'POST',
      headers: {'Content-Type': 'application/json', 'Idempotency-Key': key},
      body: JSON.stringify({name, quantity, customer}),
      signal: AbortSignal.timeout(MAX_ANSWER_MS),
    });
    if (isUndecided(response)) {
      return {retry: await problem(response)};
    }
    if (!response.ok) {
      return {error: await problem(response)};
    }
    const number = (await response.json()).data.order_number;
    const header = (field) => response.headers.get(field);
    return {
      receipt: {
        number, name, quantity,
        version: Number(header('Product-Version')),
        replayed: header('Idempotent-Replayed') === 'true',
      },
    };
  } catch {
    // The connection failed, or the answer was late or cut off.
    return {retry: 'the front end does not answer'};
  }
}

/**
 * Asks for the price of an order and the replica that placed it: {unit_price, leader, log_index}.
 * Empty if the store does not answer now, because a receipt is valid without them.
 */
export const detailsOf = async (number) =>
  Object.assign(...await Promise.all([`/orders/${number}?view=full`, `/orders/${number}/origin`].map(dataAt)));

/** @return {Promise<{first_order: number, time_ms: number}[]>} none if the store does not answer */
export const readRestores = async () => Object.values(await dataAt('/restores'));

async function dataAt(path) {
  try {
    const response = await fetch(addressOf(path));
    return response.ok ? (await response.json()).data : {};
  } catch {
    return {};
  }
}

/** The error message of a response, or its status if the body is not one of the store's errors. */
export async function problem(response) {
  try {
    return (await response.json()).error.message;
  } catch {
    return `status ${response.status}`;
  }
}

/** The purchases whose outcome was unknown when this tab was reloaded. */
export const pendingPurchases = () => JSON.parse(recall(PENDING) ?? '[]');

function add(purchase) {
  keep([...pendingPurchases().filter((other) => other.key !== purchase.key), purchase]);
}

function remove(purchase) {
  keep(pendingPurchases().filter((other) => other.key !== purchase.key));
}

const keep = (purchases) => remember(PENDING, JSON.stringify(purchases));

/** A new random key. Unlike randomUUID, getRandomValues also works without HTTPS. */
export const newKey = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
