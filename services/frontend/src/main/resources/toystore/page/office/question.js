// Asks before a change that cannot be undone.

import {Button} from '../controls.js';
import {h} from '../elements.js';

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
  };
  return h('dialog', {ref: openModally, onClose, 'aria-labelledby': 'question', 'aria-describedby': 'effects'}, h('div', {class: 'card'},
    h('h2', {id: 'question'}, title),
    h('ul', {id: 'effects'}, effects.map((effect) => h('li', {}, effect))),
    h('div', {class: 'actions'},
      h('button', {type: 'button', class: 'quiet', autofocus: true, onClick: (/** @type {MouseEvent} */ {detail}) => detail < 2 && closeDialog()}, 'Go back'),
      h(Button, {class: 'danger', onPress: confirm, disabled}, yes))));
}
