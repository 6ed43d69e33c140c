// Asks before a change that cannot be undone.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {kept, show} from './view.js';

/** @param {HTMLDialogElement | null} dialog */
function openModally(dialog) {
  // The element is not in the document yet.
  queueMicrotask(() => dialog?.isConnected && !dialog.open && dialog.showModal());
}

const closeDialog = () => document.querySelector('dialog')?.close();

/** @param {{title: unknown, effects: unknown[], yes: string, disabled?: boolean, onYes: () => void, onClose: () => void}} props */
export function Question({title, effects, yes, disabled, onYes, onClose}) {
  const confirm = () => {
    closeDialog();
    onYes();
    // On a busy computer, the store's answer comes before the dialog's event, and the view would ask again.
    onClose();
  };
  return h('dialog', {ref: openModally, onClose, 'aria-labelledby': 'question', 'aria-describedby': 'effects'}, h('div', {class: 'card'},
    h('h2', {id: 'question'}, title),
    h('ul', {id: 'effects'}, effects.map((effect) => h('li', {}, effect))),
    h('div', {class: 'actions'},
      h('button', {type: 'button', class: 'quiet', autofocus: true, onClick: (/** @type {MouseEvent} */ {detail}) => detail < 2 && closeDialog()}, 'Go back'),
      h(Button, {class: 'danger', onPress: confirm, disabled}, yes))));
}

/**
 * @typedef {{title: unknown, effects: unknown[], yes: string, onYes: () => void}} Asked
 * @param {string} name tells the questions of one view apart
 * @return {{ask: (asked: Asked) => void, question: unknown}} the view draws `question`, which stays as it was asked
 */
export function asking(name) {
  const state = kept(`question ${name}`, () => /** @type {{asked?: Asked}} */ ({}));
  const {asked} = state;
  /** @param {Asked | undefined} next */
  const ask = (next) => {
    state.asked = next;
    show();
  };
  return {ask, question: asked && h(Question, {...asked, onClose: () => state.asked === asked && ask(undefined)})};
}
