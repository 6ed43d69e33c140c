// The first screen: reads the catalog, checks the door in the link, or lets staff choose one.

import {addressOf} from '../common/address.js';
import {Button, draw} from '../common/controls.js';
import {h} from '../common/elements.js';
import {byUrgency, doorPath, doorsFor, readCatalog, sectionOf, SECTIONS} from '../common/doors.js';
import {restMs, storeNow} from '../common/requests.js';
import {matcher} from '../common/search.js';
import {labelOf, wordsOf} from '../common/season.js';
import {someOf} from './warnings.js';

const PAUSE_MS = 3000;
const MAX_SHOWN = 12;

/** @type {unknown[]} */
let shown = [];
const Page = () => h('main', {class: 'chooser'}, ...shown);

/** @type {(title: string, ...content: unknown[]) => void} */
function show(title, ...content) {
  shown = [h('h1', {}, title), ...content];
  draw(Page);
}

/** @type {(door: import('../common/doors.js').Door, pools: import('../common/doors.js').Catalog['pools']) => unknown} */
function option(door, pools) {
  const words = wordsOf(door, pools);
  const sold = door.products.filter(({name}) => name !== door.name).map((product) => labelOf(product));
  return h('li', {key: door.name}, h('a', {href: addressOf(doorPath(door.name))},
    h('strong', {}, h('bdi', {}, words.show)), h('span', {}, words.kind), h('span', {}, words.beginning || someOf(sold))));
}

/**
 * Choosing a door follows its link, so that the address always names it.
 *
 * @param {string} at the name in the link, or an empty text
 * @param {(catalog?: import('../common/doors.js').Catalog) => void} accept opens the door for that name
 */
export async function choose(at, accept) {
  let insisted = false;
  const insist = () => {
    insisted = true;
    accept();
  };
  const anyway = at && h(Button, {class: 'quiet', onPress: insist}, `Use “${at}” anyway`);
  show('Door', h('p', {role: 'status'}, 'Reading the evenings…'));
  while (!insisted) {
    const catalog = await readCatalog().catch((/** @type {import('../common/api.js').Failure} */ error) => error);
    if (insisted) {
      return;
    }
    if (!(catalog instanceof Error)) {
      return catalog.doors.some(({name}) => name === at) ? accept(catalog) : list(at, catalog, anyway);
    }
    if (!catalog.passing) {
      return show('Door', h('p', {role: 'alert'}, `The evenings cannot be read: ${catalog.message}.`), h(Button, {onPress: () => location.reload()}, 'Try again'));
    }
    show('Door', h('p', {role: 'status'}, 'The store cannot say which evening is tonight. Trying again…'), anyway);
    await new Promise((wake) => setTimeout(wake, Math.max(PAUSE_MS, restMs())));
  }
}

/** @type {(at: string, catalog: import('../common/doors.js').Catalog, anyway: unknown, typed?: string) => void} */
function list(at, catalog, anyway, typed = '') {
  const instead = doorsFor(at, catalog);
  const doors = instead.length > 0 ? instead : catalog.doors;
  const [matches, nowMs] = [matcher(typed), storeNow()];
  const found = byUrgency(doors.filter((door) => !typed || matches(`${labelOf(door, catalog.pools)} ${door.name}`)), nowMs);
  show('Where do you admit?',
    at && h('p', {class: 'caution', role: 'alert'}, `The link names “${at}”, but ${
      instead.length > 0 || catalog.pools.has(at) ? 'that has no door' : 'there is no such door, or it is retired'}. Please choose below.`),
    doors.length === 0 && h('p', {}, 'The store has no door yet.'),
    doors.length > MAX_SHOWN && h('input', {
      type: 'search', 'aria-label': 'Find a show or date', placeholder: 'Find a show or date',
      onInput: (/** @type {{target: HTMLInputElement}} */ {target}) => list(at, catalog, anyway, target.value),
    }),
    Object.entries(SECTIONS).map(([section, title]) => {
      const own = found.slice(0, MAX_SHOWN).filter((door) => sectionOf(door, nowMs) === section);
      return own.length > 0 && [h('h2', {}, title), h('ul', {class: section}, own.map((door) => option(door, catalog.pools)))];
    }),
    h('p', {role: 'status'}, found.length > MAX_SHOWN ? 'There are more. Type a part of the title or date.' : typed && found.length === 0 && 'Nothing matches.'),
    !catalog.pools.has(at) && anyway);
}
