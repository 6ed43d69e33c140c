// The stock of a product: the units that are left, out of all that it has had.

import {STATUS_NAMES} from '../common/availability.js';
import {h} from '../common/elements.js';
import {quantity} from '../common/format.js';
import {offerOf} from './offers.js';

/**
 * @param {string} name
 * @param {number} left
 * @return {string | undefined} why nothing of a product can be had
 */
export function whyNone(name, left) {
  const {state, status = ''} = offerOf(name) ?? {};
  // The stream is ahead of the offer, which alone tells reserved units from sold ones.
  const explains = state === 'closed' || (left === 0 && ['all_reserved', 'sold_out'].includes(status));
  return explains ? STATUS_NAMES[status] : left === 0 ? 'None left' : undefined;
}

/** @param {{name: string, left: number}} props */
export function Stock({name, left}) {
  const offer = offerOf(name);
  const none = whyNone(name, left);
  const total = Math.max(offer?.total ?? 0, left);
  const known = offer && !none;
  return h('div', {class: 'stock', 'data-empty': Boolean(none)},
    h('span', {class: 'number'}, none ?? `${quantity(left)} in stock${known ? `, of ${quantity(total)}` : ''}`),
    h('svg', {viewBox: '0 0 100 4', preserveAspectRatio: 'none', 'aria-hidden': 'true'},
      h('rect', {class: 'full', width: 100, height: 4}),
      known && h('rect', {class: 'left', width: (100 * left) / total, height: 4})));
}
