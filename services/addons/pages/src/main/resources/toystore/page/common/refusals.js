// Says in a buyer's words why the store has refused.

import {price, quantity, saleTime} from './format.js';

/**
 * @typedef {{name: string, wanted: number, available: number}} Shortage
 * @typedef {{code: number, message: string, reason?: string, cause?: string, total?: number, opens_at?: string, lines?: Shortage[]}} Refusal
 */

/** @type {Record<string, string | undefined>} */
const REASONS = {
  not_open: 'the sale has not opened yet',
  closed: 'the sale has closed',
  others_waiting: 'other people are waiting for this, and they come first. You can join the queue',
  already_waiting: 'you already have a position in this queue, and nobody can have two',
  queue_full: 'the queue is full. Please try again later',
  waiting: 'it is not your turn yet. You keep your position in the queue',
};

/** @type {Record<string, string | undefined>} */
const CAUSES = {
  ...REASONS,
  out_of_stock: 'not enough is left',
  limit_exceeded: 'you would pass the limit for one customer',
  price_changed: 'the price has risen',
  retired: 'a product is no longer sold',
};

/**
 * @param {Refusal} refusal
 * @param {{name: string}[]} asked the products of the request. Any other name in the refusal is a pool's
 * @return {string} a sentence without its capital and its full stop
 */
export function explain({reason = '', cause, total, opens_at: opensAt, lines, message}, asked = []) {
  const pool = lines?.find(({name}) => !asked.some((line) => line.name === name));
  if (pool) {
    const [available, wanted] = [quantity(pool.available), quantity(pool.wanted)];
    return reason === 'limit_exceeded'
      ? `“${pool.name}” has a limit for each customer, over all its products. You can have ${available} more, and this needs ${wanted}`
      : `this needs ${wanted} of “${pool.name}”, which has only ${available} left`;
  }
  if (cause) {
    return `the reservation has expired and cannot be renewed: ${CAUSES[cause] ?? message}`;
  }
  if (opensAt) {
    return `${REASONS.not_open}. It opens on ${saleTime(Date.parse(opensAt))}`;
  }
  return reason === 'price_changed' ? `the price has changed, so nothing was bought. The total is now ${price(total)}` : REASONS[reason] ?? message;
}
