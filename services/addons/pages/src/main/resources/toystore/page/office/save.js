// Saves a form that changes products or pools, after a question if the user must know something first.

import {announce} from '../common/controls.js';
import {h} from '../common/elements.js';
import {sentence} from '../common/format.js';
import {Failure} from '../common/api.js';
import {pointAt} from './parts.js';
import {Question} from './question.js';
import {reviewAddition, reviewChange} from './review.js';
import {kept, linkTo, show} from './view.js';
import {ignoreSecondClick, isWriting, writeSteps} from './writes.js';

/** Well within the 64 KiB and the 1,000 changes of one request. */
const REQUEST_BYTES = 40_000;

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {{parts: object[][], effects: unknown[]} & import('./writes.js').Task} Reviewed the user must
 *     agree to the effects. The changes of one part go into one request
 * @typedef {{save: (values: Values, form: HTMLFormElement) => void, busy: boolean, problem: unknown, question: unknown}} Saving
 * @typedef {{checking?: boolean, problem?: string, asked?: {effects: unknown[], onYes: () => void}}} State
 */

/** @param {object[][]} parts become as few requests as possible */
function packed(parts) {
  const requests = [];
  let room = 0;
  for (const part of parts.filter(({length}) => length > 0)) {
    const {size} = new Blob([JSON.stringify(part)]);
    if (size > room) {
      requests.push(/** @type {object[]} */ ([]));
      room = REQUEST_BYTES;
    }
    requests.at(-1)?.push(...part);
    room -= size;
  }
  // Changes with `if_version` go first, because any other change of the item would raise the version that they expect.
  const rank = (/** @type {object} */ change) => ('if_version' in change ? 0 : 1);
  return requests.map((changes) => changes.sort((a, b) => rank(a) - rank(b)));
}

/** @param {unknown} effect without the figures that change all the time */
const gist = (effect) => String(effect).replace(/with [\d,]+ checkouts?|\d+ free|admitted [\d,]+ tickets?/g, '');

/**
 * @param {import('./edit.js').Props} props
 * @param {string | undefined} existing the name of what is changed, or undefined for a new one
 * @param {import('./settings.js').Settings} first what the form had at first
 * @return {Saving}
 */
export const saving = ({kind, user}, existing, first) => reviewing(user, async (values) => {
  const {name, label, ...review} = await (existing ? reviewChange(kind, existing, first, values) : reviewAddition(kind, values));
  return {
    ...review, then: linkTo(kind, {name}),
    what: existing ? `the change of “${label}”` : `the new ${kind} “${label}”`, done: existing ? 'Your changes are saved.' : `The ${kind} is added.`,
  };
}, existing ? {title: 'Change the sale now?', yes: 'Change it now'} : {title: `Add this ${kind}?`, yes: 'Add it now'});

/**
 * @param {import('../common/api.js').Access} user
 * @param {(values: Values) => Promise<Reviewed>} review
 * @param {{title: string, yes: string}} wording of the question
 * @return {Saving}
 */
export function reviewing(user, review, wording) {
  const state = kept('saving', () => /** @type {State} */ ({}));
  /** @param {State} news */
  const set = (news) => {
    Object.assign(state, news);
    show();
  };

  /** @type {(values: Values, form: HTMLFormElement, agreed?: string[]) => Promise<void>} */
  const save = async (values, form, agreed = []) => {
    ignoreSecondClick();
    set({checking: true, problem: undefined, asked: undefined});
    try {
      const {parts, effects, ...words} = await review(values);
      if (!form.isConnected) {
        return;
      }
      if (parts.flat().length === 0) {
        announce('You have changed nothing yet.', true);
      } else if (effects.some((effect) => !agreed.includes(gist(effect)))) {
        // The store can change again while the question is open, so the answer leads to a new review.
        state.asked = {effects, onYes: () => save(values, form, effects.map(gist))};
      } else {
        writeSteps(packed(parts).map((changes) => ({path: '/product-changes', body: {user: user.name ?? 'box office', changes}})), words, user);
      }
    } catch (error) {
      if (error instanceof Failure) {
        state.problem = `Nothing is saved. ${error.passing ? 'The store is busy or does not answer. Please try again.' : sentence(error.message)}`;
      } else {
        pointAt(form, error);
      }
    } finally {
      set({checking: false});
    }
  };

  const {asked} = state;
  // A dialog reports its end only at the next frame, when the next question can be open already.
  const onClose = () => state.asked === asked && set({asked: undefined});
  return {
    save, busy: Boolean(state.checking) || isWriting(),
    problem: state.problem && h('p', {class: 'caution', role: 'alert'}, state.problem),
    question: asked && h(Question, {...wording, ...asked, onClose}),
  };
}
