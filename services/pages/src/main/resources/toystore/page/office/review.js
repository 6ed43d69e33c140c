// Holds a form against the store as it is now, just before the form is saved.

import {Failure, readAll} from '../common/api.js';
import {addition, differences} from './changes.js';
import {now} from './dates.js';
import {changed, lastingEffects, warnings} from './effects.js';
import {readItem, readPools, withUses} from './items.js';
import {differing, nameIn, settingsOf} from './settings.js';
import {bottlenecks} from './show.js';

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('./settings.js').Item} Item
 * @typedef {{name: string, parts: object[][], effects: string[]}} Review the user must agree to the effects
 */

/** @param {string} pool */
const readUsers = async (pool) => (await readAll('/products', {pool, view: 'full'})).map(withUses);

/**
 * @param {import('./item.js').Kind} kind
 * @param {string} name
 * @return {Promise<'present' | 'retired' | undefined>} undefined for a new name
 */
export const pastOf = (kind, name) => readItem(kind, name).then(() => 'present', (error) => {
  if (error instanceof Failure && !error.passing) {
    return error.status === 410 ? 'retired' : undefined;
  }
  throw error;
});

/**
 * @param {Item | undefined} before
 * @param {Item} after
 * @param {import('./changes.js').Plan} plan
 * @param {Item[]} users
 * @return {Promise<Review>}
 */
async function review(before, after, {changes, notes, units}, users = []) {
  const pools = await readPools([before ?? after, after, ...users]);
  const short = units > 0 ? bottlenecks(users.filter(({price}) => Number(price) > 0), pools, after, units) : [];
  return {name: after.name, parts: [changes], effects: [...notes, ...short, ...lastingEffects(before, after, pools), ...warnings(before, after, pools, users)]};
}

/**
 * @param {import('./item.js').Kind} kind
 * @param {Values} values
 */
export async function reviewAddition(kind, values) {
  const name = nameIn(values.name);
  const plan = addition(kind, values, await pastOf(kind, name) === 'retired');
  const blank = {name, quantity: 0, reserved: 0, sold: 0, limit: 0, uses: kind === 'product' ? [] : undefined};
  return review(undefined, changed(blank, plan, now()), plan);
}

/**
 * @param {import('./item.js').Kind} kind
 * @param {string} name
 * @param {import('./settings.js').Settings} first what the form had at first
 * @param {Values} values
 */
export async function reviewChange(kind, name, first, values) {
  const item = await readItem(kind, name);
  const plan = differences(first, values, item);
  const mayBlock = plan.units !== 0 || differing(settingsOf(item), plan.settings).some((field) => ['limit', 'opens_at', 'closes_at'].includes(field));
  return review(item, changed(item, plan, now()), plan, kind === 'pool' && mayBlock ? await readUsers(name) : []);
}
