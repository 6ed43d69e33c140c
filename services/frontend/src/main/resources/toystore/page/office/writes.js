// Sends one change at a time until its outcome is known, and says what became of it. The tab keeps
// the change with its key, so a reload continues it. The store makes it at most once.

import {Button} from '../controls.js';
import {h} from '../elements.js';
import {quantity, sentence} from '../format.js';
import {newKey} from '../purchase.js';
import {restMs} from '../requests.js';
import {recall, remember} from '../storage.js';
import {Failure, isSignedOut, read, request} from './api.js';
import {refresh} from './live.js';
import {show, showAndFocus} from './view.js';

const SAVED = 'toystore.office-write';
const FIRST_PAUSE_MS = 300;
const MAX_PAUSE_MS = 5000;
/** After this time, somebody may have done the job in another way, so a person must decide. */
const PATIENCE_MS = 600_000;
const DOUBLE_CLICK_MS = 1000;

/**
 * @typedef {object} Change
 * @property {string} path
 * @property {unknown} body
 * @property {string} what such as "the refund of 2 units of order 17"
 * @property {string} done the sentences after a success
 * @property {{number: number, placedAt: string}} [order] the order that it concerns
 * @property {string} [then] the view after a success
 * @typedef {Change & {key: string, by: string | undefined, from: string, sinceMs: number}} Write
 */

/** @type {Write | null} */
let pending = JSON.parse(recall(SAVED) ?? 'null');
/** @type {'sending' | 'repeating' | 'halted' | 'foreign' | 'restored'} */
let phase = 'sending';
/** @type {{kind: 'done' | 'refused', text: string, at: string} | null} */
let outcome = null;
let clickedMs = -Infinity;

// The answer can arrive between the clicks of a double click, which would then hit what has appeared.
addEventListener('click', (click) => {
  if (click.detail > 1 && performance.now() - clickedMs < DOUBLE_CLICK_MS) {
    click.preventDefault();
    click.stopPropagation();
  }
}, true);

/** Makes the page ignore the second half of a double click. */
export function ignoreSecondClick() {
  clickedMs = performance.now();
}

export const isWriting = () => pending !== null;

/** @param {Write | null} write */
function keep(write) {
  pending = write;
  remember(SAVED, JSON.stringify(write));
}

/**
 * @param {Change} change
 * @param {import('./api.js').Access} user
 * @return {Promise<boolean>} whether the change is made
 */
export async function write(change, user) {
  ignoreSecondClick();
  return !pending && send({...change, key: newKey(), by: user.name, from: location.hash, sinceMs: Date.now()}, false);
}

/** Continues the write that a reload has interrupted. */
export const resume = () => pending && send(pending, true);

/**
 * @param {Write} write
 * @param {boolean} repeated whether an earlier attempt may have made the change
 */
async function send(write, repeated) {
  keep(write);
  outcome = null;
  phase = repeated ? 'repeating' : 'sending';
  showAndFocus('.outcome');
  for (let pauseMs = FIRST_PAUSE_MS; !isSignedOut() && Math.abs(Date.now() - write.sinceMs) < PATIENCE_MS; pauseMs *= 2) {
    try {
      const obstacle = phase === 'repeating' && await obstacleTo(write);
      if (obstacle) {
        return halt(obstacle);
      }
      await request(write.path, {
        method: 'POST', headers: {'Content-Type': 'application/json', 'Idempotency-Key': write.key}, body: JSON.stringify(write.body),
      });
      return finish(write, undefined);
    } catch (error) {
      // A lost permission says nothing about an earlier attempt.
      if (error instanceof Failure && !error.passing && !(phase === 'repeating' && [401, 403].includes(error.status))) {
        return finish(write, error);
      }
    }
    phase = 'repeating';
    show();
    await new Promise((wake) => setTimeout(wake, Math.max(Math.min(pauseMs, MAX_PAUSE_MS), restMs())));
  }
  return halt('halted');
}

/**
 * @param {Write} write
 * @return {Promise<'foreign' | 'restored' | undefined>} why a repetition would not be the same change
 * @throws {Failure} a passing one, because no error of these reads is an answer to the write
 */
async function obstacleTo({by, order}) {
  try {
    // A key belongs to one user. Under another name, the store would make the change again.
    if ((await read('/access')).name !== by) {
      return 'foreign';
    }
    // After a restore, the number can be that of another sale.
    return order && (await read(`/orders/${order.number}`, {view: 'full'})).placed_at !== order.placedAt ? 'restored' : undefined;
  } catch {
    throw new Failure(0);
  }
}

/** @param {'halted' | 'foreign' | 'restored'} why */
function halt(why) {
  phase = why;
  show();
  return false;
}

/**
 * @param {Write} write
 * @param {Failure | undefined} refusal
 */
function finish(write, refusal) {
  keep(null);
  if (!refusal && write.then && location.hash === write.from) {
    location.replace(write.then);
  }
  outcome = refusal
    ? {kind: 'refused', text: `The store refused ${write.what}, so nothing has changed. ${sentence(explain(refusal))}`, at: location.hash}
    : {kind: 'done', text: write.done, at: location.hash};
  showAndFocus('.outcome');
  refresh();
  return !refusal;
}

/** @param {Failure} refusal */
function explain({status, message, details: {reason, remaining, requested}}) {
  if (reason === 'too_many') {
    return `another refund came first, and the units left are now ${quantity(remaining)}`;
  }
  if (status === 404 && requested) {
    return `${message}: “${requested}”`;
  }
  return status === 401 || status === 403 ? 'your sign-in does not allow it' : message;
}

function dismiss() {
  keep(null);
  showAndFocus('h1');
}

/** What is happening to the last change, or what became of it. */
export function Outcome() {
  if (outcome?.at !== location.hash) {
    outcome = null;
  }
  const write = pending;
  const undecided = write && phase !== 'sending' && phase !== 'repeating';
  const text = !write ? outcome?.text : {
    sending: `Sending ${write.what}…`,
    repeating: `No answer yet to ${write.what}. Please do not enter it again: this page keeps asking, and it will count only once.`,
    halted: `It is not known whether the store has made ${write.what}. If you send it again here, it will count only once.`,
    foreign: `It is not known whether the store has made ${write.what}, which was sent under the sign-in “${write.by}”. Please look before you enter it again.`,
    restored: `The store was restored from a backup, and that order number now belongs to another sale. So this page has stopped sending ${write.what}.`,
  }[phase];
  return h('div', {class: 'outcome', role: 'status', tabIndex: -1, 'data-kind': write ? phase : outcome?.kind},
    text && h('p', {}, text),
    undecided && !isSignedOut() && h('div', {class: 'actions'},
      phase === 'halted' && h(Button, {onPress: () => send({...write, sinceMs: Date.now()}, true)}, 'Send it again'),
      h(Button, {class: 'quiet', onPress: dismiss}, 'I will check it myself')));
}
