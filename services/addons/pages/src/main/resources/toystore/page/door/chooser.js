// The first screen: reads the catalog, checks the door in the link, or lets staff choose one.

import {addressOf} from '../common/address.js';
import {Button, draw} from '../common/controls.js';
import {h} from '../common/elements.js';
import {byUrgency, doorPath, placesFor, readCatalog, sectionOf, SECTIONS} from '../common/places.js';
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

/** @type {(place: import('../common/places.js').Place, pools: import('../common/places.js').Catalog['pools']) => unknown} */
function option(place, pools) {
  const words = wordsOf(place, pools);
  const sold = place.products.filter(({name}) => name !== place.name).map((product) => labelOf(product));
  return h('li', {key: place.name}, h('a', {href: addressOf(doorPath(place.name))},
    h('strong', {}, h('bdi', {}, words.show)), h('span', {}, words.kind), h('span', {}, words.beginning || someOf(sold))));
}

/**
 * Choosing a door follows its link, so that the address always names it.
 *
 * @param {string} at the name in the link, or an empty text
 * @param {(catalog?: import('../common/places.js').Catalog) => void} accept opens the door for that name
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
      return catalog.places.some(({name}) => name === at) ? accept(catalog) : list(at, catalog, anyway);
    }
    if (!catalog.passing) {
      return show('Door', h('p', {role: 'alert'}, `The evenings cannot be read: ${catalog.message}.`), h(Button, {onPress: () => location.reload()}, 'Try again'));
    }
    show('Door', h('p', {role: 'status'}, 'The store cannot say which evening is tonight. Trying again…'), anyway);
    await new Promise((wake) => setTimeout(wake, Math.max(PAUSE_MS, restMs())));
  }
}

/** @type {(at: string, catalog: import('../common/places.js').Catalog, anyway: unknown, typed?: string) => void} */
function list(at, catalog, anyway, typed = '') {
  const instead = placesFor(at, catalog);
  const places = instead.length > 0 ? instead : catalog.places;
  const [matches, nowMs] = [matcher(typed), storeNow()];
  const found = byUrgency(places.filter((place) => !typed || matches(`${labelOf(place, catalog.pools)} ${place.name}`)), nowMs);
  show('Where do you admit?',
    at && h('p', {class: 'caution', role: 'alert'}, `The link names “${at}”, but ${
      instead.length > 0 || catalog.pools.has(at) ? 'that has no door' : 'there is no such door, or it is retired'}. Please choose below.`),
    places.length === 0 && h('p', {}, 'The store has no door yet.'),
    places.length > MAX_SHOWN && h('input', {
      type: 'search', 'aria-label': 'Find a show or date', placeholder: 'Find a show or date',
      onInput: (/** @type {{target: HTMLInputElement}} */ {target}) => list(at, catalog, anyway, target.value),
    }),
    Object.entries(SECTIONS).map(([section, title]) => {
      const own = found.slice(0, MAX_SHOWN).filter((place) => sectionOf(place, nowMs) === section);
      return own.length > 0 && [h('h2', {}, title), h('ul', {class: section}, own.map((place) => option(place, catalog.pools)))];
    }),
    h('p', {role: 'status'}, found.length > MAX_SHOWN ? 'There are more. Type a part of the title or date.' : typed && found.length === 0 && 'Nothing matches.'),
    !catalog.pools.has(at) && anyway);
}
