// Names the stored setups that the store would refuse today.

import {ignoring, read} from '../common/api.js';
import {h} from '../common/elements.js';
import {counted} from '../common/format.js';
import {live} from './live.js';
import {userText} from './parts.js';
import {linkTo} from './view.js';

const PAUSE_MS = 60_000;

/** @param {string[]} [names] those of the products that matter, if not all do */
export function storedRisks(names) {
  /** @type {{name: string, message: string}[]} a store that is being upgraded may not know the route */
  const all = live('risks', async () => await read('/setup-risks').catch(ignoring(404)) ?? [], {pause: () => PAUSE_MS}).data ?? [];
  const risks = all.filter(({name}) => names?.includes(name) ?? true);
  return risks.length > 0 && h('details', {class: 'caution risks'},
    h('summary', {}, `${counted(new Set(risks.map(({name}) => name)).size, 'product')} can oversell, or admit a ticket twice`),
    h('ul', {}, risks.map(({name, message}) => h('li', {}, userText(`${message}. `), h('a', {href: linkTo('product', {name}), 'aria-label': `Open ${name}`}, 'Open')))));
}
