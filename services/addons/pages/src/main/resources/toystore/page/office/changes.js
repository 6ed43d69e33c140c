// Turns the form of a product or pool into changes for the store. It sends only what the user has
// changed, and stock only as a difference, so it undoes nothing that happened while the form was open.

import {UNLIMITED} from '../common/format.js';
import {defaultClose, differing, Mistake, nameIn, settingsIn, settingsOf, WORDS} from './settings.js';

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('../common/api.js').Use} Use
 * @typedef {import('./settings.js').Settings} Settings
 * @typedef {object} Plan
 * @property {object[]} changes empty if the user has changed nothing
 * @property {Settings} settings those after the changes
 * @property {number} units how many are added
 * @property {string[]} notes what the user must know of a close, of the name's past, or of a colleague's changes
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
 * Gives a new or moved evening the close that the store would give it (SetupChange.java), so that the form can say when that is.
 *
 * @param {Settings} present
 * @param {Settings} settings are changed. The user has typed no close
 * @return {string[]} a sentence if they have got a close
 */
function closeWithEvening(present, settings) {
  if (settings.starts_at === 'none' || settings.starts_at === present.starts_at) {
    return [];
  }
  const [close, chosen] = [defaultClose(settings.starts_at), present.closes_at];
  if (chosen !== 'none' && (present.starts_at === 'none' || (chosen !== defaultClose(present.starts_at) && (settings.starts_at > present.starts_at || chosen <= close)))) {
    return [];
  }
  settings.closes_at = close;
  return [`The sale closes on ${WORDS.closes_at[1](settings)}, 24 hours after the beginning.`];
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
  const closing = settings.closes_at === 'none' ? closeWithEvening(blank, settings) : [];
  const [name, quantity] = [nameIn(values.name), values.unlimited ? 'unlimited' : Number(values.quantity)];
  if (values.unlimited && values.quantity) {
    throw new Mistake('quantity', 'Please empty this field, or do not tick “Unlimited”.');
  }
  // A door that is named for a pool without a beginning would let the tickets of evenings in once more.
  const door = /** @type {const} */ (['door']).filter(() => !settings.door || settings.starts_at !== 'none');
  /** @type {(keyof Settings)[]} */
  const all = kind === 'pool' ? ['limit', 'opens_at', 'closes_at', 'title', 'group', 'queue', 'pace', 'starts_at', ...door]
    : ['limit', 'opens_at', 'closes_at', 'title', 'group', 'uses'];
  const add = {
    // A price has at most ten digits, which a number in JSON keeps.
    ...kind === 'pool' ? {action: 'add-pool'} : {action: 'add', price: Number(settings.price), restock: settings.restock},
    name, quantity, ...pick(settings, retired ? all : differing(blank, settings)),
  };
  return {
    settings, units: values.unlimited ? UNLIMITED : Number(quantity), changes: [add],
    notes: [...closing, ...retired ? [
      `A retired ${kind} has the name “${name}”. It returns with the settings and the free units of this form.`,
      'Its earlier sales come on top. They count as sold, in the door list, and towards each customer’s limit. For a new show, choose a new name.',
    ] : []],
  };
}

/**
 * @param {{action: string, name: string, allow_oversell?: boolean}[]} changes
 * @param {string | undefined} name that of the product or pool whose risk the store has refused
 * @return {object[] | undefined} the changes with the user's consent, or undefined if none of them can carry it
 */
export function accepting(changes, name) {
  const setups = changes.filter(({action}) => ['add', 'add-pool', 'set'].includes(action));
  // The change of a pool can bring a risk for one of its products, and then carries the consent itself.
  const carrier = setups.length === 1 ? setups[0] : setups.find((change) => change.name === name);
  return carrier && !carrier.allow_oversell ? changes.map((change) => (change === carrier ? {...change, allow_oversell: true} : change)) : undefined;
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
  // Setting a closing time would reopen a sale that a call-off or a restore has stopped.
  const isStopped = item.called_off || (item.state === 'closed' && !item.closes_at);
  const closing = edited.includes('closes_at') || isStopped ? [] : closeWithEvening(present, settings);
  const rules = pick(settings, closing.length ? [...edited, 'closes_at'] : edited);
  const units = Number(values.units ?? 0) * (values.direction === 'remove' ? -1 : 1);
  const reason = values.reason?.trim() || undefined;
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
    notes: [...closing, ...contested.map((field) => WORDS[field]).map(([label, say]) =>
      `Since you opened this form, somebody has changed the ${label} to ${say(present)}. You now change that to ${say(settings)}.`)],
  };
}
