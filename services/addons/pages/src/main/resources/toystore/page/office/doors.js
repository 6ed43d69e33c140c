// Links to the page /door.

import {addressOf} from '../common/address.js';
import {h} from '../common/elements.js';
import {doorPath, placesFor, readCatalog} from '../common/places.js';
import {labelOf} from '../common/season.js';
import {live} from './live.js';
import {userText} from './parts.js';

const PAUSE_MS = 60_000;
const MAX_LINKS = 8;

export const livePlaces = () => live('places', readCatalog, {keep: true, pause: () => PAUSE_MS});

/** @param {string} pool */
export const unlessPlace = (pool) => livePlaces().data?.places.every(({name}) => name !== pool)
  && h('p', {class: 'caution'}, 'This has no door, so this list may lack guests or mix evenings. Choose one evening.');

/** @param {string} name a pool or a product. A share gets the door of its evening */
export function doorLinks(name) {
  const {data} = livePlaces();
  const places = data ? placesFor(name, data) : [];
  return places.length <= MAX_LINKS && places.map((place) => h('a', {class: 'action', href: addressOf(doorPath(place.name))},
    place.name === name ? 'Open the door' : ['Door of ', userText(labelOf(place, data?.pools))]));
}
