// What an open door shows. Everything that staff press during the evening is at the bottom, within reach of a thumb.

import {addressOf} from '../common/address.js';
import {isSignedOut} from '../common/api.js';
import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {counted} from '../common/format.js';
import {LostNotice} from '../common/lost-notice.js';
import {doorPath} from '../common/doors.js';
import {labelOf, wordsOf} from '../common/season.js';
import {numbersOf, people} from './answers.js';
import {inGroups} from './codes.js';

/**
 * @typedef {object} View
 * @property {import('../common/doors.js').Door} door
 * @property {import('../common/doors.js').Catalog} catalog
 * @property {import('./answers.js').Answer} [answer] the gate's, or else a warning
 * @property {() => void} admitAnyway
 * @property {import('./gate.js').Gate} gate
 * @property {import('./camera.js').Camera} camera
 * @property {{tickets: number, places: number}} [count]
 * @property {boolean} [offline]
 * @property {import('../common/lost-work.js').LostPeriod[]} [lost]
 * @property {() => void} changed
 */

/** Each tone has a sign, because not everybody can tell the colours apart. These are SVG paths in a square of 24 by 24. */
const SIGNS = {
  wait: 'M5 12h.1M12 12h.1M19 12h.1',
  yes: 'M4 13l5.5 5.5L20 6',
  no: 'M5 5l14 14M19 5L5 19',
  unsure: 'M7.5 8a4.5 4.5 0 1 1 6.5 4c-1.3.8-2 1.5-2 3M12 20.5v.1',
  note: 'M9 4L4 9l5 5M4 9h10a5.5 5.5 0 0 1 0 11h-3',
};

const field = () => /** @type {HTMLInputElement} */ (document.getElementById('code'));

/** @type {Record<import('./answers.js').Action, [string, (view: View) => void]>} */
const ACTIONS = {
  next: ['Next', ({gate}) => gate.next()],
  keep: ['No, keep it', ({gate}) => gate.next()],
  setAside: ['Set it aside', ({gate}) => gate.next()],
  retry: ['Try again', ({gate}) => gate.retry()],
  askToUndo: ['Undo that admission', ({gate}) => gate.askToUndo()],
  undo: ['Yes, undo', ({gate}) => gate.undo()],
  anyway: ['Admit here anyway', (view) => view.admitAnyway()],
  change: ['Choose another evening', () => location.assign(addressOf(doorPath('')))],
  signIn: ['Sign in', () => location.reload()],
  correct: ['Correct the code', ({gate}) => {
    field().value = inGroups(gate.answer?.code ?? '');
    gate.clear();
    field().focus();
  }],
};

/** @type {(ticket: {name: string}, view: View) => string} only a ticket for another door needs its show and its beginning */
function titleOf({name}, {door, catalog}) {
  const own = door.products.find((product) => product.name === name);
  return own ? own.title ?? name : labelOf(catalog.products.get(name) ?? {name}, catalog.pools);
}

/** @param {View} view */
function FullScreen(view) {
  const {answer, gate} = view;
  // A screen reader announces only changes of an element that was there before.
  return h('section', {class: 'answer', 'aria-label': 'Answer', 'data-tone': answer?.tone, tabIndex: -1},
    h('div', {class: 'said', role: 'alert'}, answer && [
      h('svg', {viewBox: '0 0 24 24', 'aria-hidden': 'true'}, h('path', {d: SIGNS[answer.tone]})),
      h('h2', {}, answer.word),
      answer.detail && h('p', {class: 'detail'}, answer.detail),
      answer.ticket && h('p', {class: 'ticket'}, h('strong', {}, h('bdi', {}, titleOf(answer.ticket, view))), ' ', numbersOf(answer.ticket)),
      answer.advice && h('p', {}, answer.advice),
      gate.skipped && h('p', {class: 'skipped'}, 'This is about the first code. Scan the second one again afterwards.'),
    ]),
    answer && h('p', {class: 'where'}, h('bdi', {}, labelOf(view.door, view.catalog.pools))),
    answer && h('div', {class: 'actions'}, answer.actions.map((action) =>
      h(Button, {key: action, onPress: () => ACTIONS[action][1](view)}, ACTIONS[action][0]))));
}

/** @param {View} view */
const Head = ({door, catalog, count, offline, lost, changed}) => h('header', {},
  h('h1', {}, Object.values(wordsOf(door, catalog.pools)).map((words) => words && h('bdi', {}, words, ' '))),
  h('a', {href: addressOf(doorPath(''))}, 'Change'),
  h('p', {class: 'count number'}, count ? [h('strong', {}, people(count.places)), ' in', count.tickets !== count.places && `, with ${counted(count.tickets, 'ticket')}`] : 'Counting…'),
  h('p', {class: 'trouble', role: 'status'},
    isSignedOut() ? ['You are signed out. ', h(Button, {onPress: () => location.reload()}, 'Sign in')]
      : offline && 'No connection to the store. Trying again…'),
  h(LostNotice, {periods: lost, changed, advice: 'Tickets bought then are unknown, and tickets scanned then may get in again. Send these guests to the box office.'}));

/** @param {View} view */
const Finder = ({camera}) => h('div', {class: 'finder', 'data-camera': camera.state},
  h('div', {class: 'picture', ref: (/** @type {Element | null} */ frame) => frame && !camera.video.isConnected && frame.append(camera.video)}),
  camera.state !== 'on' && h('p', {role: 'status'},
    camera.state === 'starting' ? 'Starting the camera…' : [camera.problem || 'The camera is off.', h('br'), 'You can also use a scanner, or type the code.']));

/** @param {View} view */
function Controls(view) {
  const {gate, camera} = view;
  const ticket = gate.last?.ticket;
  /** @param {SubmitEvent} event */
  const submit = (event) => {
    event.preventDefault();
    const {value} = field();
    field().value = '';
    gate.scan(value);
  };
  return [
    h('div', {class: 'last'},
      ticket ? h('p', {}, h('strong', {}, 'Last in: ', h('bdi', {}, titleOf(ticket, view))), ' ', numbersOf(ticket)) : h('p', {}, 'Nothing to undo'),
      h(Button, {class: 'quiet', disabled: !ticket, onPress: () => gate.askToUndo()}, 'Undo')),
    h('form', {onSubmit: submit},
      h('input', {
        id: 'code', 'aria-label': 'Code', placeholder: 'Type a code', required: true, 'data-scan': true,
        autocomplete: 'off', autocapitalize: 'characters', autocorrect: false, spellcheck: false, enterkeyhint: 'go',
      }),
      h('button', {type: 'submit', class: 'quiet'}, 'Admit')),
    h('div', {class: 'switches'},
      camera.state === 'on' ? h(Button, {key: 'stop', class: 'quiet', onPress: () => camera.stop()}, 'Stop the camera')
        : h(Button, {key: 'start', disabled: camera.state === 'starting', onPress: () => camera.start()}, 'Start the camera'),
      camera.state === 'on' && camera.lenses.length > 1
        && h(Button, {class: 'quiet', onPress: () => camera.switchLens()}, `Lens ${camera.lens + 1} of ${camera.lenses.length}`),
      camera.light !== undefined && h(Button, {class: 'quiet', onPress: () => camera.switchLight()}, camera.light ? 'Light off' : 'Light on')),
  ];
}

/** @param {View} view */
export const Screen = (view) => h('main', {},
  h('div', {class: 'door', inert: Boolean(view.answer)}, h(Head, {...view}), h(Finder, {...view}), h(Controls, {...view})),
  h(FullScreen, {...view}));
