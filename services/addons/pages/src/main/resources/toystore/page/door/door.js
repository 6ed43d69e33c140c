// The door's page: finds its pool or product, and connects the camera, the scanner and the store to the gate.

import {addressOf} from '../common/address.js';
import {draw} from '../common/controls.js';
import {isSignedOut, read} from '../common/api.js';
import {LOST_PAUSE_MS} from '../common/lost-notice.js';
import {catalogOf, doorPath, EVENING_MS, readCatalog} from '../common/doors.js';
import {newKey} from '../common/purchase.js';
import {ask, onWaking, restMs, storeNow} from '../common/requests.js';
import {load, save} from '../common/saved.js';
import {catchInsertedText, Scanner} from '../common/scanner.js';
import {dayOf, labelOf} from '../common/season.js';
import {recall, remember} from '../common/storage.js';
import {Camera} from './camera.js';
import {warningsOf} from './warnings.js';
import {choose} from './chooser.js';
import {Gate} from './gate.js';
import {Screen} from './screen.js';
import {allowSound, signal} from './signals.js';

/** On a phone's network, a new request is often faster than one that hangs. */
const MAX_REPLY_MS = 8000;
const PAUSE_MS = 3000;
const CATALOG_PAUSE_MS = 300_000;

/**
 * The browser saves the chosen door, so that a reload needs no catalog. The saved field is called `place`.
 *
 * @typedef {{place: import('../common/doors.js').Door, sinceMs: number}} Chosen
 */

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

/** @type {(chosen: Chosen, catalog?: import('../common/doors.js').Catalog) => void} */
function open({place: door, sinceMs}, catalog) {
  const at = door.name;
  const saved = `toystore.door ${at}`;
  const gate = new Gate(at, {post, newKey, storeNow, changed, mayAdmit: () => !warning(), save: (state) => remember(saved, JSON.stringify(state))});
  const camera = new Camera((text) => gate.see(text, performance.now()), changed);
  /** @type {import('./screen.js').View} */
  const view = {door, catalog: catalog ?? catalogOf([], []), gate, camera, admitAnyway, changed};
  let catalogMs = catalog ? Date.now() : 0;
  // The phone's own clock may be wrong, but unlike storeNow() it goes on while the phone sleeps.
  let skewMs = catalog ? storeNow() - Date.now() : 0;
  // With a new function for each drawing, Preact would replace all elements, and lose what staff are typing.
  const Page = () => Screen(view);
  /** @type {{word?: string, skipped?: boolean, problem?: string}} */
  let shown = {};

  /** @return {import('./answers.js').Answer | undefined} the first warning that staff have not accepted today */
  function warning() {
    const nowMs = Date.now() + skewMs;
    const coded = warningsOf(view.door, view.catalog.doors, nowMs, Date.now() - sinceMs)
      .map((each) => ({...each, code: `${saved} ${dayOf(nowMs)} ${each.word} ${each.detail}`}));
    const first = coded.find(({code}) => !recall(code));
    return first && {...first, tone: 'unsure', actions: ['anyway', 'change']};
  }

  function admitAnyway() {
    remember(view.answer?.code, 'accepted');
    changed();
  }

  async function count() {
    view.count = await read('/admissions', {at});
    view.offline = false;
    skewMs = storeNow() - Date.now();
  }

  async function readDoor() {
    if (Math.abs(Date.now() - catalogMs) > CATALOG_PAUSE_MS) {
      view.catalog = await readCatalog();
      catalogMs = Date.now();
    }
    const known = view.catalog.doors.find(({name}) => name === at) ?? view.door;
    view.door = view.catalog.pools.has(at) ? {...await read(`/pools/${encodeURIComponent(at)}`), products: known.products} : known;
    save('door', {place: view.door, sinceMs});
  }

  /** @type {(step: () => Promise<void>, failed: () => void, pauseMs?: number) => Promise<void>} */
  async function repeat(step, failed, pauseMs = PAUSE_MS) {
    while (!isSignedOut()) {
      if (!document.hidden) {
        await step().catch(failed);
        changed();
      }
      await new Promise((wake) => setTimeout(wake, Math.max(pauseMs, restMs())));
    }
  }

  function changed() {
    const [answer, skipped] = [gate.answer ?? warning(), gate.skipped];
    view.answer = answer;
    document.title = `Door: ${labelOf(view.door, view.catalog.pools)}`;
    draw(Page);
    if (answer && answer.word !== shown.word) {
      signal(answer.tone);
      // This also closes the keyboard of a phone.
      if (!document.activeElement?.matches('.catcher')) {
        /** @type {HTMLElement | null} */ (document.querySelector('.answer'))?.focus();
      }
    } else if ((skipped && !shown.skipped) || (camera.problem && !shown.problem)) {
      signal('unsure');
    }
    shown = {word: answer?.word, skipped, problem: camera.problem};
  }

  new Scanner((readings) => gate.scan(...readings));
  catchInsertedText();
  addEventListener('keydown', (event) => {
    if (event.key === 'Escape' && gate.answer?.actions.some((action) => action === 'next' || action === 'keep')) {
      gate.next();
    }
  });
  // Safari allows sound and the wake lock only after a touch.
  const stayAwake = () => navigator.wakeLock?.request('screen').catch(() => {});
  for (const gesture of ['click', 'keydown']) {
    addEventListener(gesture, allowSound, true);
    addEventListener(gesture, stayAwake, {capture: true, once: true});
  }
  onWaking(stayAwake);

  changed();
  gate.resume(JSON.parse(recall(saved) ?? '{"attempt":null,"openKeys":[],"last":null}'));
  save('door', {place: door, sinceMs});
  repeat(count, () => { view.offline = true; });
  // While the catalog is down, the page goes on with what it last read about the door.
  repeat(readDoor, () => {});
  repeat(async () => { view.lost = await read('/lost-periods'); }, () => {}, LOST_PAUSE_MS);
}

const linked = new URLSearchParams(location.search).get('at')?.trim().normalize();
const last = /** @type {Chosen | null} */ (load('door'));
// The saved choice expires, because tomorrow the same door would use up the wrong evening of a pass.
const isRecent = last && Math.abs(Date.now() - last.sinceMs) < EVENING_MS;
if (isRecent && linked === undefined) {
  location.replace(addressOf(doorPath(last.place.name)));
} else if (isRecent && linked === last.place.name) {
  open(last);
} else {
  const at = linked ?? '';
  choose(at, (catalog) => {
    const known = (catalog?.doors ?? [last?.place]).find((door) => door?.name === at);
    open({place: known ?? {name: at, products: []}, sinceMs: Date.now()}, catalog);
  });
}
