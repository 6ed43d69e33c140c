// Links to the page /door.

import {addressOf} from '../common/address.js';
import {h} from '../common/elements.js';
import {doorPath, doorsFor, readCatalog} from '../common/doors.js';
import {labelOf} from '../common/season.js';
import {live} from './live.js';
import {userText} from './parts.js';

const PAUSE_MS = 60_000;
const MAX_LINKS = 8;

export const liveDoors = () => live('doors', readCatalog, {keep: true, pause: () => PAUSE_MS});

/** @param {string} pool */
export const cautionIfNoDoor = (pool) => liveDoors().data?.doors.every(({name}) => name !== pool)
  && h('p', {class: 'caution'}, 'This has no door, so this list may lack guests or mix evenings. Choose one evening.');

/** @param {string} name a pool or a product. A share gets the door of its evening */
export function doorLinks(name) {
  const {data} = liveDoors();
  const doors = data ? doorsFor(name, data) : [];
  return doors.length <= MAX_LINKS && doors.map((door) => h('a', {class: 'action', href: addressOf(doorPath(door.name))},
    door.name === name ? 'Open the door' : ['Door of ', userText(labelOf(door, data?.pools))]));
}
