// Keeps what was entered in a view, also after Back or a reload, until it is sent or discarded.
//
// Each tab has one draft for each address. A duplicated tab gets copies of them. So the browser notes
// for all tabs which drafts were sent, and nobody sends one again without a warning.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {newKey} from '../common/purchase.js';
import {load, save} from '../common/saved.js';
import {recall, remember} from '../common/storage.js';
import {kept, linkTo, route, show, showAndFocus} from './view.js';

const SENT = 'office-sent-drafts';
/** More than the sales of one counter on a busy day. */
const MAX_SENT = 2000;

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {{id?: string, parts: Record<string, {json: string, basis: string} | undefined>}} Stored only parts that the user has changed
 * @typedef {{key: string, id?: string}} DraftName
 * @typedef {object} Draft of the view that is shown
 * @property {string} key
 * @property {Map<string, {value: any, blank: string, basis: string}>} parts
 * @property {boolean} [restored] whether it has something from an earlier visit
 * @property {number} discards
 * @property {string} [written] what it had when it was last stored
 */

/** The counter has one basket, whichever evening it lists. */
const addressOf = ({view, query} = route()) => linkTo(view, view === 'sell' ? {} : query);
/** @return {Draft} */
const shown = () => kept('draft', () => ({key: `toystore.office-draft.${addressOf()}`, parts: new Map(), discards: 0}));
/** @type {(key: string) => Stored} */
const stored = (key) => ({parts: {}, ...JSON.parse(recall(key) || '{}')});
/** @param {unknown} value */
const jsonOf = (value) => JSON.stringify(value, (_, part) => (part instanceof Map || part instanceof Set ? [...part] : part));
const sentIds = () => /** @type {string[]} */ (load(SENT) ?? []);

/**
 * Like `kept`, for what a user enters.
 *
 * @template T
 * @param {string} name
 * @param {(saved?: any) => T} create gets what an earlier visit has left, with arrays for maps and sets
 * @param {string} basis what the entries rely on. They do not return if it has changed
 * @return {T}
 */
export function drafted(name, create, basis = '') {
  const draft = shown();
  let part = draft.parts.get(name);
  if (!part) {
    const saved = stored(draft.key).parts[name];
    const fits = saved?.basis === basis;
    part = {value: create(fits ? JSON.parse(saved.json) : undefined), blank: jsonOf(create()), basis};
    draft.parts.set(name, part);
    draft.restored ||= fits;
    if (fits) {
      // The notice is drawn before the view.
      queueMicrotask(show);
    }
  } else if (part.basis !== basis && jsonOf(part.value) === part.blank) {
    part.basis = basis;
  }
  return part.value;
}

/** Stores the draft of the view that was just drawn. */
export function keepDraft() {
  const draft = shown();
  const written = jsonOf([draft.discards, draft.parts]);
  // A page from the back-forward cache draws once more before its reload, and must not bring back its old draft.
  if (written === draft.written) {
    return;
  }
  draft.written = written;
  const {id, parts} = stored(draft.key);
  for (const [name, {value, blank, basis}] of draft.parts) {
    const json = jsonOf(value);
    parts[name] = json === blank ? undefined : {json, basis};
  }
  const hasEntries = Object.values(parts).some(Boolean);
  draft.restored &&= hasEntries;
  if (id || hasEntries) {
    remember(draft.key, hasEntries ? JSON.stringify({id: id ?? newKey(), parts}) : '');
  }
}

function discard(key = shown().key) {
  const draft = shown();
  remember(key, '');
  if (key === draft.key) {
    Object.assign(draft, {parts: new Map(), restored: false, discards: draft.discards + 1});
  }
}

/** Gives a draft a new id, so that it no longer counts as sent. */
const renew = (key = shown().key) => remember(key, JSON.stringify({...stored(key), id: newKey()}));

function wasSent() {
  const {id} = stored(shown().key);
  return id !== undefined && sentIds().includes(id);
}

/** How often the draft was discarded. A view must create its fields anew when this number changes. */
export const discards = () => shown().discards;

/** @return {DraftName | undefined} undefined if it was sent before, so that the user must decide first */
export function sendDraft() {
  if (wasSent()) {
    showAndFocus('.draft');
    return undefined;
  }
  const {key} = shown();
  const {id} = stored(key);
  if (id) {
    save(SENT, [...sentIds(), id].slice(-MAX_SENT));
  }
  return {key, id};
}

/** @type {(sent: DraftName, accepted: boolean) => void} a draft that the store has refused stays */
export function endDraft({key, id}, accepted) {
  if (stored(key).id === id) {
    (accepted ? discard : renew)(key);
  }
}

/** @param {{hidden: boolean}} props */
export function DraftNotice({hidden}) {
  const sent = wasSent();
  /** @type {(text: string, act: () => void) => unknown} */
  const button = (text, act) => h(Button, {class: 'quiet', onPress: () => {
    act();
    showAndFocus('h1');
  }}, text);
  return !hidden && (sent || shown().restored) && h('div', {class: 'caution actions draft', role: 'status', tabIndex: -1},
    h('p', {}, sent ? 'These entries were sent before, perhaps in another tab. Please check what became of them, so that nothing counts twice.'
      : 'This page still has what you entered earlier.'),
    button('Start afresh', discard), sent && button('Use them again', renew));
}

/**
 * The draft of a form whose fields have names.
 *
 * @template {{typed: Values}} T
 * @param {() => T} create gives the form before any typing, with all that must stay beside its values
 * @param {string} [basis] as for `drafted`
 */
export function drafting(create, basis) {
  const draft = drafted('form', (saved) => /** @type {T} */ (saved ?? create()), basis);
  return {
    draft,
    /** The values with which the fields appear. */
    opened: kept(`opened ${discards()}`, () => /** @type {Values} */ ({...draft.typed})),
    onInput: (/** @type {{currentTarget: HTMLFormElement}} */ {currentTarget}) => {
      draft.typed = /** @type {Values} */ (Object.fromEntries(new FormData(currentTarget)));
      show();
    },
  };
}

/** @param {string} href */
export const cancelLink = (href) => h('a', {class: 'action', href, onClick: () => discard()}, 'Cancel');
