// The first screen: reads the catalog, checks the place in the link, or lets staff choose one.

import {addressOf} from '../common/address.js';
import {Button, draw} from '../common/controls.js';
import {h} from '../common/elements.js';
import {dateAndTime, listed} from '../common/format.js';
import {Failure, read, readPage} from '../common/api.js';
import {doorPath} from '../common/places.js';
import {restMs, storeNow} from '../common/requests.js';
import {matcher} from '../common/search.js';
import {choiceOf} from './choice.js';

const PAGE = 1000;
const PAUSE_MS = 3000;
const MAX_SHOWN = 12;
const MAX_NAMED = 3;

/** @type {unknown[]} */
let shown = [];
const Page = () => h('main', {class: 'chooser'}, ...shown);

/** @type {(title: string, ...content: unknown[]) => void} */
function show(title, ...content) {
  shown = [h('h1', {}, title), ...content];
  draw(Page);
}

/**
 * @param {string} path
 * @param {Record<string, string>} [query]
 */
async function readAll(path, query) {
  const all = [];
  /** @type {string | undefined} */
  let after;
  do {
    const page = await readPage(path, {...query, limit: PAGE, after});
    all.push(...page.data);
    after = page.next;
  } while (after !== undefined);
  return all;
}

/** @param {string} path */
const isRetired = (path) => read(path).then(() => false, (/** @type {Failure} */ error) => (error.passing ? Promise.reject(error) : error.status === 410));

/** @param {string} at */
async function readChoice(at) {
  const [products, pools] = await Promise.all([readAll('/products', {view: 'full'}), readAll('/pools')]);
  const choice = choiceOf(at, {products, pools}, storeNow());
  const name = encodeURIComponent(at);
  return choice.link === 'unknown' && (await isRetired(`/pools/${name}`) || await isRetired(`/products/${name}`))
    ? choiceOf(at, {products, pools, retired: true}, storeNow()) : choice;
}

/** @param {import('../common/places.js').Place} place */
function option({name, kind, closes_at, products}) {
  const named = products.length > MAX_NAMED ? [...products.slice(0, MAX_NAMED), `${products.length - MAX_NAMED} more`] : products;
  return h('li', {key: name}, h('a', {href: addressOf(doorPath(name))},
    h('strong', {}, h('bdi', {}, name)),
    closes_at && h('span', {}, `On sale until ${dateAndTime(Date.parse(closes_at))}`),
    kind === 'pool' && h('span', {}, listed(named))));
}

/**
 * Choosing a place follows its link, so that the address always names it.
 *
 * @param {string} at the name in the link, or an empty text
 * @param {() => void} accept opens the door for that name
 */
export async function choose(at, accept) {
  show('Door', h('p', {role: 'status'}, 'Reading the places…'));
  /** @type {import('./choice.js').Choice} */
  let choice;
  try {
    choice = await readChoice(at);
  } catch (error) {
    if (error instanceof Failure && error.passing) {
      show('Door', h('p', {role: 'status'}, 'No connection to the store. Trying again…'));
      setTimeout(() => choose(at, accept), Math.max(PAUSE_MS, restMs()));
    } else {
      show('Door', h('p', {role: 'alert'}, `The places cannot be read: ${/** @type {Error} */ (error).message}.`),
        h(Button, {onPress: () => location.reload()}, 'Try again'));
    }
    return;
  }
  const {link, places} = choice;
  if (link === 'good') {
    accept();
    return;
  }

  /** @param {string} typed */
  function list(typed) {
    const matches = matcher(typed);
    const found = places.filter(({name}) => matches(name));
    show('Where do you admit?',
      link === 'unknown' && h('p', {class: 'caution', role: 'alert'}, `The link names “${at}”, but there is no such place.`),
      link === 'doubtful' && h('p', {class: 'caution', role: 'alert'}, places.length > 0
        ? `The link names “${at}”, but its tickets are admitted at the places below. With “${at}”, a copy could get in at another door.`
        : `The link names “${at}”, but nothing is on sale there any more. Use it only if the other doors do.`),
      h('p', {}, places.length > 0 || link === 'doubtful' ? 'All doors of one evening must choose the same.' : 'The store sells nothing yet.'),
      places.length > MAX_SHOWN && h('input', {
        type: 'search', 'aria-label': 'Find a place', placeholder: 'Find a place', onInput: (/** @type {{target: HTMLInputElement}} */ {target}) => list(target.value),
      }),
      h('ul', {}, found.slice(0, MAX_SHOWN).map(option)),
      h('p', {role: 'status'}, found.length > MAX_SHOWN ? 'There are more. Type a part of the name.' : typed && found.length === 0 && 'No place matches.'),
      link === 'doubtful' && h(Button, {class: 'quiet', onPress: accept}, `Use “${at}” anyway`));
  }
  list('');
}
