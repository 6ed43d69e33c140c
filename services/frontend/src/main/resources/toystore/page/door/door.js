// The door: finds its place, and connects the camera, the keys and the store to the gate.

import {addressOf, STORE_PATH} from '../common/address.js';
import {draw} from '../common/controls.js';
import {Failure, read} from '../common/api.js';
import {doorPath} from '../common/places.js';
import {newKey} from '../common/purchase.js';
import {ask, onWaking, restMs, storeNow} from '../common/requests.js';
import {recall, remember} from '../common/storage.js';
import {Camera} from './camera.js';
import {EVENING_MS} from './choice.js';
import {choose} from './chooser.js';
import {Typing} from './codes.js';
import {Gate} from './gate.js';
import {Screen} from './screen.js';
import {allowSound, signal} from './signals.js';

/** On a phone's network, a new request is often faster than one that hangs. */
const MAX_REPLY_MS = 8000;
const COUNT_PAUSE_MS = 3000;
const PLACE = `${STORE_PATH}toystore.door-place`;

/** @return {string | undefined} the place of this evening. Tomorrow, it would use up the wrong evening of a pass */
function recentPlace() {
  try {
    const {at, sinceMs} = JSON.parse(localStorage.getItem(PLACE) ?? '{}');
    return Math.abs(Date.now() - sinceMs) < EVENING_MS ? at : undefined;
  } catch {
    return undefined;
  }
}

/** @param {string} at */
function keepPlace(at) {
  try {
    localStorage.setItem(PLACE, JSON.stringify({at, sinceMs: Date.now()}));
  } catch {
    // The address still names it.
  }
}

/** @type {import('./gate.js').Surroundings['post']} */
async function post(body, key) {
  let response;
  try {
    response = await ask('/admissions', {
      method: 'POST', headers: {'Content-Type': 'application/json', 'Idempotency-Key': key}, body: JSON.stringify(body), signal: AbortSignal.timeout(MAX_REPLY_MS),
    });
    const {data, error} = await response.json();
    return {status: response.status, data, error, replayed: response.headers.has('Idempotent-Replayed'), restMs: restMs()};
  } catch {
    // The body was cut off, or is the page of a proxy.
    return {status: response?.status === 401 ? 401 : 0};
  }
}

/**
 * @param {import('./screen.js').Door} door
 * @param {() => void} changed
 */
async function keepCounting(door, changed) {
  // Each further request would make the browser ask for the password again.
  while (door.trouble !== 'signedOut') {
    if (!document.hidden) {
      try {
        door.count = await read('/admissions', {at: door.at});
        door.trouble = undefined;
      } catch (error) {
        door.trouble = error instanceof Failure && error.status === 401 ? 'signedOut' : 'offline';
      }
      changed();
    }
    await new Promise((wake) => setTimeout(wake, Math.max(COUNT_PAUSE_MS, restMs())));
  }
}

/** @param {string} at */
function open(at) {
  document.title = `Door: ${at}`;
  const saved = `toystore.door ${at}`;
  const gate = new Gate(at, {post, newKey, storeNow, changed, save: (state) => remember(saved, JSON.stringify(state))});
  const door = {at, gate, camera: new Camera((text) => gate.see(text, performance.now()), changed)};
  // With a new function for each drawing, Preact would replace all elements, and lose what staff are typing.
  const Page = () => Screen(door);
  /** @type {{word?: string, skipped?: boolean}} */
  let shown = {};

  function changed() {
    const {answer, skipped} = gate;
    draw(Page);
    if (answer && answer.word !== shown.word) {
      signal(answer.tone);
      // This also closes the keyboard of a phone.
      /** @type {HTMLElement | null} */ (document.querySelector('.answer'))?.focus();
    } else if (skipped && !shown.skipped) {
      signal('unsure');
    }
    shown = {word: answer?.word, skipped};
  }

  const typing = new Typing((text) => gate.scan(text));
  addEventListener('keydown', (event) => {
    if (event.target instanceof HTMLInputElement) {
      return;
    }
    if (typing.press(event)) {
      event.preventDefault();
    } else if (event.key === 'Escape' && gate.answer?.actions.some((action) => action === 'next' || action === 'keep')) {
      gate.next();
    }
  });
  // Safari grants both only after a touch.
  const stayAwake = () => navigator.wakeLock?.request('screen').catch(() => {});
  for (const gesture of ['click', 'keydown']) {
    addEventListener(gesture, allowSound, true);
    addEventListener(gesture, stayAwake, {capture: true, once: true});
  }
  onWaking(stayAwake);

  changed();
  gate.resume(JSON.parse(recall(saved) ?? '{"attempt":null,"openKeys":[],"last":null}'));
  keepCounting(door, changed);
}

const linked = new URLSearchParams(location.search).get('at')?.trim().normalize();
const recent = recentPlace();
if (recent && linked === undefined) {
  location.replace(addressOf(doorPath(recent)));
} else if (recent && linked === recent) {
  open(recent);
} else {
  const at = linked ?? '';
  choose(at, () => {
    keepPlace(at);
    open(at);
  });
}
