// Turns the form of a product or pool into changes for the store. It sends only what the user has
// changed, and stock only as a difference, so it undoes nothing that happened while the form was open.

import {quoted} from '../common/season.js';
import {differing, Mistake, nameIn, settingsIn, settingsOf, WORDS} from './settings.js';

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('../common/api.js').Use} Use
 * @typedef {import('./settings.js').Settings} Settings
 * @typedef {object} Plan
 * @property {object[]} changes empty if the user has changed nothing
 * @property {Settings} settings those after the changes
 * @property {number} units how many are added
 * @property {string[]} notes what the user must know of the name's past, or of a colleague's changes
 */

/**
 * @param {Settings} settings
 * @param {(keyof Settings)[]} fields
 */
function pick(settings, fields) {
  if (settings.opens_at !== 'none' && settings.closes_at <= settings.opens_at) {
    throw new Mistake('closes_at', `The sale must close after it opens, on ${WORDS.opens_at[1](settings)}.`);
  }
  return Object.fromEntries(fields.filter((field) => field !== 'price').map((field) => [field, settings[field]]));
}

/**
 * @param {import('./item.js').Kind} kind
 * @param {Values} values
 * @param {boolean} retired whether the name was used before. Its old settings would return unless they are replaced
 * @return {Plan}
 * @throws {Mistake}
 */
export function addition(kind, values, retired) {
  const blank = settingsOf({});
  const settings = settingsIn(values, blank);
  const [name, quantity] = [nameIn(values.name), Number(values.quantity)];
  /** @type {(keyof Settings)[]} */
  const all = kind === 'pool' ? ['limit', 'opens_at', 'closes_at', 'title', 'group', 'queue', 'pace', 'starts_at', 'door']
    : ['limit', 'opens_at', 'closes_at', 'title', 'group', 'uses'];
  const add = {
    // A price has at most ten digits, which a number in JSON keeps.
    ...kind === 'pool' ? {action: 'add-pool'} : {action: 'add', price: Number(settings.price), restock: settings.restock},
    name, quantity, ...pick(settings, retired ? all : differing(blank, settings)),
    ...retired && kind === 'product' ? {allow_oversell: true} : {},
  };
  return {
    settings, units: quantity, changes: [add],
    notes: retired ? [
      `A retired ${kind} has the name “${name}”. It returns with the settings and the free ${kind === 'pool' ? 'places' : 'units'} of this form.`,
      'Its earlier sales come on top. They count as sold, in the door list, and towards each customer’s limit. For a new show, choose a new name.',
      ...kind === 'product' ? ['It leaves each old pool that this form lacks, and a new pool does not count its earlier sales. Such a pool can oversell.'] : [],
    ] : [],
  };
}

/**
 * The store replaces a product's pools as a whole, so the user's changes are applied to the present list.
 *
 * @param {Use[]} first
 * @param {Use[]} typed
 * @param {Use[]} present
 * @return {Use[]}
 */
function merged(first, typed, present) {
  const [before, wanted, uses] = [first, typed, present].map((list) => new Map(list.map(({name, quantity}) => [name, quantity])));
  for (const name of [...before.keys(), ...wanted.keys()].filter((pool) => before.get(pool) !== wanted.get(pool))) {
    uses.set(name, wanted.get(name) ?? 0);
  }
  return [...uses].filter(([, quantity]) => quantity > 0).map(([name, quantity]) => ({name, quantity}));
}

/**
 * The store refuses these changes of pools without `allow_oversell`, so the user is asked first.
 *
 * @param {import('./settings.js').Item} item as it is now
 * @param {Use[]} uses
 * @param {import('./effects.js').Pools} pools give the titles and dates
 * @return {string[]}
 */
export function overselling(item, uses, pools = new Map()) {
  const {uses: present = [], sold, reserved} = item;
  const named = (/** @type {Use} */ {name}) => quoted(pools.get(name) ?? {name}, pools);
  const takes = (/** @type {Use[]} */ list, /** @type {Use} */ pool) => list.find((use) => use.name === pool.name)?.quantity ?? 0;
  return [
    ...present.filter((pool) => takes(uses, pool) < pool.quantity)
      .map((pool) => `${named(pool)} can oversell, because ${quoted(item, pools)} then takes ${takes(uses, pool)} of its places in place of ${pool.quantity}.`),
    ...uses.filter((pool) => sold + reserved > 0 && !takes(present, pool))
      .map((pool) => `${named(pool)} can oversell, because it does not count the earlier sales of ${quoted(item, pools)}.`),
  ];
}

/**
 * @param {Settings} first what the form had at first
 * @param {Values} values
 * @param {import('./settings.js').Item} item as it is now
 * @return {Plan}
 * @throws {Mistake}
 */
export function differences(first, values, item) {
  const {name} = item;
  const [typed, present] = [settingsIn(values, first), settingsOf(item)];
  const edited = differing(first, typed);
  const settings = {...present, ...Object.fromEntries(edited.map((field) => [field, typed[field]])), uses: merged(first.uses, typed.uses, present.uses)};
  const rules = {...pick(settings, edited), ...overselling(item, settings.uses).length > 0 ? {allow_oversell: true} : {}};
  const units = Number(values.units) * (values.direction === 'remove' ? -1 : 1);
  const reason = values.reason.trim() || undefined;
  if (!units && (reason || values.direction === 'remove')) {
    throw new Mistake('units', reason ? 'A reason is kept only with a number of units. Please type one, or remove the reason.' : 'Please type how many units to remove.');
  }
  if (edited.includes('price') && item.availability === 'called_off') {
    throw new Mistake('price', 'A call-off has ended this sale, so nobody could buy at a new price. Please add a new product.');
  }
  const contested = differing(first, present).filter((field) => edited.includes(field) && differing(present, settings).includes(field));
  return {
    settings, units,
    changes: [
      ...edited.includes('price') ? [{action: 'price', name, price: Number(settings.price)}] : [],
      ...units ? [{action: 'adjust', name, quantity: units, reason}] : [],
      ...Object.keys(rules).length ? [{action: 'set', name, ...rules}] : [],
    ],
    notes: contested.map((field) => WORDS[field]).map(([label, say]) =>
      `Since you opened this form, somebody has changed the ${label} to ${say(present)}. You now change that to ${say(settings)}.`),
  };
}
