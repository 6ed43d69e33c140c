// Shows the times and the queue of a product's sale.

import {h} from '../common/elements.js';
import {countdown, counted, saleTime} from '../common/format.js';
import {queueOf} from './queue.js';
import {storeNow} from '../common/requests.js';

/** @typedef {import('./offers.js').Offer} Offer */

/**
 * The countdown only informs. The sale is open when the store says so.
 *
 * @param {{offer: Offer}} props
 */
export function Opening({offer: {opensMs}}) {
  const seconds = Math.ceil((opensMs - storeNow()) / 1000);
  if (!Number.isFinite(seconds)) {
    return 'Not open yet.';
  }
  return seconds <= 0 ? 'Opening now…'
    : ['Opens in ', h('b', {class: 'number opening'}, countdown(seconds)), `, on ${saleTime(opensMs)}.`];
}

/** @param {{name: string, offer: Offer}} props */
export function Sale({name, offer}) {
  const queue = queueOf(name);
  const notes = [
    queue?.state === 'upcoming' && 'All who join before then get their positions by a draw.',
    queue?.waiting && `${counted(queue.waiting, 'person is', 'people are')} waiting.`,
    offer.state === 'open' && offer.closesMs < Infinity && `Closes on ${saleTime(offer.closesMs)}.`,
  ].filter(Boolean);
  return h('p', {class: 'sale'}, offer.state === 'upcoming' && [h(Opening, {offer}), ' '], notes.join(' '));
}
