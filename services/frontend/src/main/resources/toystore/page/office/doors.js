// Links to the page /door.

import {addressOf} from '../common/address.js';
import {h} from '../common/elements.js';
import {doorPath, placesFor, placesOf} from '../common/places.js';
import {readAll} from '../common/api.js';
import {live} from './live.js';
import {userText} from './parts.js';

const PAUSE_MS = 60_000;
const MAX_LINKS = 8;

/** Which pools are places follows from all products and pools. */
export async function readPlaces() {
  /** @type {import('../common/api.js').Product[]} */
  const products = await readAll('/products', {view: 'full'});
  return {products, places: placesOf(products, await readAll('/pools'))};
}

const livePlaces = () => live('places', readPlaces, {keep: true, pause: () => PAUSE_MS});

/** @param {string} pool */
export const unlessPlace = (pool) => livePlaces().data?.places.every(({name}) => name !== pool)
  && h('p', {class: 'caution'}, 'No door admits at this pool, so this list may lack guests or mix evenings. Choose the pool of one evening.');

/** @param {string} name a pool or a product. A pool that is no place gets the doors at which its tickets are admitted */
export function doorLinks(name) {
  const {data} = livePlaces();
  const places = data ? placesFor(name, data.products, data.places) : [];
  return places.length <= MAX_LINKS && places.map((place) => h('a', {class: 'action', href: addressOf(doorPath(place.name))},
    place.name === name ? 'Open the door' : ['Door of ', userText(place.name)]));
}
