// Calls the public API, and notices when the store no longer accepts the user's sign-in.

import {ask} from './requests.js';

/**
 * Money is a text such as "39.50" in all of these.
 *
 * @typedef {{name?: string, role: string}} Access
 * @typedef {import('./availability.js').Use} Use
 * @typedef {import('./availability.js').Stock} Stock
 * @typedef {import('./availability.js').Pool} Pool
 * @typedef {Stock & {price: string}} Product
 * @typedef {{number: number, name: string, quantity: number, cancelled?: number, unit_price: string, placed_at: string,
 *     checkout?: string, customer?: string, reference?: string, paid_by?: string, proof?: string}} Order
 * @typedef {{name: string, quantity: number, unit_price: string, order_number?: number, proof?: string}} Line
 * @typedef {{id: string, state: string, customer?: string, reference?: string, expires_in?: number, ahead?: number,
 *     total: string, lines: Line[], paid_by?: string, exchange_of?: number}} Checkout
 * @typedef {{day?: string, name: string, sold: number, cancelled: number, revenue: string, refunded: string, net: string}} Row
 * @typedef {{quantity: number, remaining: number, restock: boolean, amount: string, pay_back: boolean, units?: number[], reason?: string,
 *     once?: string, time?: string, by?: string, paid_by?: string, called_off?: string, exchanged_for?: string,
 *     counts_under?: string, number?: number, part_of?: number}} Refund
 * @typedef {{code: string, order_number: number, unit: number, name: string, state: string, value?: string, paid_by?: string,
 *     shop_took?: string, staff_took?: string, admissions: {at: string, time: string, by?: string}[]}} Ticket
 * @typedef {{message?: string, reason?: string, remaining?: number, remaining_amount?: string, total?: string, ticket?: Ticket, requested?: string,
 *     first_day?: string, last_day?: string, lines?: import('./refusals.js').Shortage[]}} Details
 * @typedef {Record<string, string | string[] | number | undefined>} Query
 */

/** Inside a JSON text, a quote has a backslash before it. So this finds only the store's own fields. */
const MONEY = /"(price|unit_price|total|revenue|refunded|net|amount|remaining_amount|refunded_amount|value|difference|owed|by_hand|free|each|shop_took|staff_took)":(-?[\d.]+)/g;
const SENT_MONEY = /"(amount|by_card|expected_total|expected_difference)":"(-?[\d.]+)"/g;
const LONGEST_PAGE = 1000;
/** A browser has six connections to a front end, and the page needs some of them. */
const AT_ONCE = 4;
/** A report over many orders can take longer than other requests. */
const MAX_WAIT_MS = 60_000;

let signedOut = false;

/** Once the user is signed out, each further request would make the browser ask for the password again. */
export const isSignedOut = () => signedOut;

export class Failure extends Error {
  /**
   * @param {number} status 0 if no whole answer has arrived
   * @param {Details} details
   */
  constructor(status, details = {}) {
    super(details.message ?? `the store answered with status ${status}`);
    this.status = status;
    this.details = details;
    /** Whether the same request may succeed later. For a write, its outcome is then unknown. */
    this.passing = status === 0 || status >= 500 || status === 408 || status === 429;
  }
}

/** @param {Query} query parameters without a value are left out */
export function queryOf(query) {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== '');
  const text = new URLSearchParams(given.flatMap(([name, value]) => [value].flat().map((one) => [name, String(one)]))).toString();
  return text && `?${text.replaceAll('+', '%20')}`;
}

/**
 * @param {string} path
 * @param {RequestInit} options
 * @return {Promise<{data: any, next: string | undefined}>} `next` is the parameter `after` of the next page
 * @throws {Failure}
 */
export async function request(path, options = {}) {
  let response;
  let body;
  try {
    // A browser may still have a status 410 in its cache, because older front ends let it keep that answer for ever.
    response = await ask(path, {cache: 'no-cache', ...options});
    body = JSON.parse((await response.text()).replace(MONEY, '"$1":"$2"'));
  } catch {
    // A proxy's error is no JSON, but has a status.
    if (!response || response.ok) {
      throw new Failure(0, {message: 'the store does not answer'});
    }
  }
  signedOut ||= response.status === 401;
  if (!response.ok) {
    throw new Failure(response.status, body?.error);
  }
  const link = response.headers.get('Link')?.match(/\?([^>]*)>/)?.[1];
  return {data: body.data, next: new URLSearchParams(link).get('after') ?? undefined};
}

/**
 * @param {string} path
 * @param {Query} query
 * @param {string} [proof] that of the order in the path, whose number a restore can give to another one
 */
export const readPage = (path, query = {}, proof = undefined) => request(path + queryOf(query), {
  ...proof && {headers: {'Order-Proof': proof}},
  ...['/reports/sales', '/reports/days', '/reports/takings'].includes(path) && {signal: AbortSignal.timeout(MAX_WAIT_MS)},
});

/**
 * @param {string} path
 * @param {Query} [query]
 * @param {string} [proof]
 */
export const read = async (path, query, proof) => (await readPage(path, query, proof)).data;

/**
 * @param {string} path
 * @param {Query} query
 * @return {Promise<any[]>} all pages of a list
 */
export async function readAll(path, query = {}) {
  const items = [];
  let page;
  do {
    page = await readPage(path, {limit: LONGEST_PAGE, ...query, after: page?.next ?? query.after});
    items.push(...page.data);
  } while (page.next !== undefined);
  return items;
}

/**
 * @param {string} path
 * @param {unknown} body its amounts of money are texts, and become numbers without any rounding
 * @param {string} key
 * @param {string} [proof] that of the order in the path, whose number a restore can give to another one
 */
export const post = async (path, body, key, proof) => (await request(path, {
  method: 'POST', headers: {'Content-Type': 'application/json', 'Idempotency-Key': key, ...proof && {'Order-Proof': proof}},
  body: JSON.stringify(body).replace(SENT_MONEY, '"$1":$2'),
})).data;

/**
 * @template T
 * @param {T[]} items
 * @param {(item: T) => Promise<unknown>} act after its first error, no further item begins
 */
export async function forEach(items, act) {
  const left = items.toReversed();
  const workers = await Promise.allSettled(Array.from({length: AT_ONCE}, async () => {
    try {
      while (left.length > 0) {
        await act(/** @type {T} */ (left.pop()));
      }
    } finally {
      left.length = 0;
    }
  }));
  const failed = workers.find((worker) => worker.status === 'rejected');
  if (failed) {
    throw failed.reason;
  }
}

/**
 * @param {number[]} statuses
 * @return {(error: unknown) => undefined} for `catch`; any other error is thrown again
 */
export const ignoring = (...statuses) => (error) => {
  if (error instanceof Failure && statuses.includes(error.status)) {
    return undefined;
  }
  throw error;
};

/** @return {Promise<Order | undefined>} the oldest order that is not archived */
export const oldestOrder = async () => (await read('/orders', {limit: 1, view: 'full'}))[0];

/** @return {Promise<Order | undefined>} */
export const newestOrder = async () => (await read('/orders', {newest: 1, view: 'full'}))[0];

/**
 * Reads one order or a list of at most 100. A replica without a leader answers without the refunded units.
 *
 * @param {string} path
 * @param {Query} query
 * @return {Promise<Order[]>}
 */
export async function readOrders(path, query = {}) {
  /** @type {Order[]} */
  const orders = [await read(path, {...query, view: 'full'})].flat();
  if (orders.every(({cancelled}) => cancelled !== undefined)) {
    return orders;
  }
  /** @type {{order_number: number, quantity: number}[]} */
  const units = await read('/cancelled-units', {orders: orders.map(({number}) => number).join()});
  return orders.map((order) => ({...order, cancelled: units.find((each) => each.order_number === order.number)?.quantity}));
}

/** @param {Order} order */
export const unitsLeft = ({quantity, cancelled = 0}) => quantity - cancelled;
