// Checks a form against the store as it is now, just before the form is saved.

import {Failure, forEach, ignoring, read, readAll} from '../common/api.js';
import {counted, dayAndTime} from '../common/format.js';
import {eveningsOf, labelOf, startOf} from '../common/season.js';
import {addition, differences} from './changes.js';
import {now} from './dates.js';
import {changed, lastingEffects, warnings} from './effects.js';
import {readItem, readPools, withUses} from './items.js';
import {differing, nameIn, settingsOf} from './settings.js';
import {bottlenecks, fewerForGuests, showOf} from './show.js';

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('./settings.js').Item} Item
 * @typedef {{name: string, label: string, parts: object[][], effects: string[]}} Review the user must agree to the effects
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
 * An admission belongs to a pool, and so stays when its evening moves.
 *
 * @param {Item[]} pools that get another beginning
 * @return {Promise<string[]>} sentences about the tickets that their doors would refuse on the new day
 */
export async function admittedAt(pools, readCount = read) {
  const found = [];
  for (const door of pools.filter((pool) => pool.door ?? !pool.part_of)) {
    const name = labelOf(door, new Map(pools.map((pool) => [pool.name, pool])));
    // The catalog can move an evening while the order service is down.
    const count = await readCount('/admissions', {at: door.name}).catch(() => undefined);
    if (count?.tickets !== 0) {
      found.push(count ? `The door of “${name}” has already admitted ${counted(count.tickets, 'ticket')}.` : `The store cannot tell now whether the door of “${name}” has admitted tickets.`);
    }
  }
  return found.length === 0 ? [] : [...found, 'An admitted ticket gets “Already in” at the new time too, with the time of its admission. '
    + 'Tell the door to choose “Undo that admission” if that was before this change, and to scan the ticket again.'];
}

/** @param {Item} item gives its evenings with their shares. It is an evening or a share */
async function readEveningsOf(item) {
  /** @type {Map<string, Item>} */
  const pools = new Map((await readAll('/pools')).map((pool) => [pool.name, pool]));
  const halls = eveningsOf(item, pools);
  const divided = new Set([...pools.values()].map((pool) => pool.part_of));
  /** @type {Map<string, Item>} */
  const products = new Map();
  await forEach(halls.filter(({name}) => divided.has(name)), async ({name}) => (await readUsers(name)).forEach((user) => products.set(user.name, user)));
  return showOf(halls, pools, [...products.values()]).evenings;
}

/** @type {(before: Item | undefined, after: Item, units: number) => Promise<string[]>} what a change does to the guests and doors of evenings */
async function eveningEffects(before, after, units) {
  if (!before?.starts_at && !before?.part_of) {
    return [];
  }
  const evenings = await readEveningsOf(before);
  const moves = Math.abs(startOf(after) - startOf(before)) > 0;
  return [...fewerForGuests(before.name, units, evenings), ...moves ? [
    `${dayAndTime(startOf(before))} moves to ${dayAndTime(startOf(after))}. In this form, no sale time that you have chosen moves with it.`,
    ...await admittedAt(evenings.flatMap(({hall, open, shares}) => [hall, open ?? [], shares].flat())),
  ] : []];
}

/**
 * @param {Item | undefined} before
 * @param {Item} after
 * @param {import('./changes.js').Plan} plan
 * @param {Item[]} users
 * @return {Promise<Review>}
 */
async function review(before, after, {changes, notes, units}, users = []) {
  const evening = after.part_of && await readItem('pool', after.part_of).catch(ignoring(400, 404, 410));
  const pools = await readPools([before ?? after, after, ...users], evening ? [evening] : []);
  const short = units > 0 ? bottlenecks(users.filter(({price}) => Number(price) > 0), pools, after, units) : [];
  return {
    name: after.name, label: labelOf(after, pools), parts: [changes],
    effects: [...notes, ...short,
      ...await eveningEffects(before, after, units), ...lastingEffects(before, after, pools), ...warnings(before, after, pools, users)],
  };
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
