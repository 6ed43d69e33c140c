// Decides what a door does with the place in its link, and in which order it offers the places.

import {placesFor, placesOf} from '../common/places.js';

/** A door works for less than this after its sale has closed, and the next evening begins later. */
export const EVENING_MS = 12 * 3_600_000;

/**
 * @typedef {import('../common/places.js').Place} Place
 * @typedef {object} Choice
 * @property {'none' | 'good' | 'doubtful' | 'unknown'} link
 * @property {Place[]} places those to offer
 */

/**
 * Tonight comes first, then later evenings, places without a close, and past evenings from the newest on.
 *
 * @param {Place[]} places
 * @param {number} nowMs
 */
function byUrgency(places, nowMs) {
  const ranked = places.map((place) => {
    const inMs = Date.parse(place.closes_at ?? '') - nowMs;
    return {place, rank: Number.isNaN(inMs) ? [1, 0] : inMs > -EVENING_MS ? [0, inMs] : [2, -inMs]};
  });
  return ranked.sort((a, b) => a.rank[0] - b.rank[0] || a.rank[1] - b.rank[1]).map(({place}) => place);
}

/**
 * @param {string} at the name in the link, or an empty text
 * @param {{products: import('../common/availability.js').Stock[], pools: import('../common/availability.js').Pool[], retired?: boolean}} catalog
 *     `retired` says whether that name is retired, so that no list has it
 * @param {number} nowMs
 * @return {Choice}
 */
export function choiceOf(at, {products, pools, retired}, nowMs) {
  const places = byUrgency(placesOf(products, pools), nowMs);
  if (!at || places.some(({name}) => name === at)) {
    return {link: at ? 'good' : 'none', places};
  }
  return retired || [...pools, ...products].some(({name}) => name === at)
    ? {link: 'doubtful', places: placesFor(at, products, places)}
    : {link: 'unknown', places};
}
