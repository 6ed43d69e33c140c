// Sends one change at a time until its outcome is known, and says what became of it. The tab keeps
// the change with its key, so a reload continues it. The store makes it at most once. The browser
// keeps a copy, which the next tab offers to send if this one is closed before the answer.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {listed, quantity, sentence} from '../common/format.js';
import {newKey} from '../common/purchase.js';
import {restMs} from '../common/requests.js';
import {forget, loadAll, save} from '../common/saved.js';
import {recall, remember} from '../common/storage.js';
import {Failure, ignoring, isSignedOut, post, read} from '../common/api.js';
import {accepting} from './changes.js';
import {writeOffs} from './counter.js';
import {endDraft, sendDraft} from './draft.js';
import {instruction} from './instructions.js';
import {refresh} from './live.js';
import {cents, money} from './money.js';
import {Question} from './question.js';
import {recounted} from './show.js';
import {linkTo, show, showAndFocus} from './view.js';

const SAVED = 'toystore.office-write';
const COPY = 'office-write.';
const FIRST_PAUSE_MS = 300;
const MAX_PAUSE_MS = 5000;
/** After this time, somebody may have done the job in another way, so a person must decide. */
const PATIENCE_MS = 600_000;
const DOUBLE_CLICK_MS = 1000;
const MAX_RECOUNTS = 50;
/** @type {Record<string, string | undefined>} in the words of a box office */
const REASONS = {
  not_open: 'the sale has not opened yet', closed: 'the sale has closed', others_waiting: 'people wait in the queue for this, and they come first',
  price_changed: 'a price or a value has changed. Please look at the new sum',
  version_changed: 'a colleague or a sale has changed the seats at the same time. Please save again: no seats are added twice',
  wrong_order: 'the store was restored from a backup, and this order number no longer belongs to that sale. Please search for the buyer again',
};

/**
 * @typedef {{path: string, body: unknown, proof?: string, doneIf?: string}} Step a refusal with the reason `doneIf` means that it is not needed any more
 * @typedef {object} Task
 * @property {string} what such as "the refund of 2 units of order 17"
 * @property {string} done the sentences after a success
 * @property {{number: number, placedAt: string}} [order] the order that it concerns
 * @property {string} [checkout] the id of the checkout that it concerns
 * @property {string} [then] the view after a success
 * @property {import('./show.js').Size[]} [sizes] those that its counts rely on
 * @property {{label: string, names: string[]}[]} [tickets] what it buys, with the names that a refusal can have
 * @property {import('./draft.js').DraftName} [draft] the entries from which it was made
 * @property {Step[]} [rest] the steps after this one
 * @property {'sale'} [opens] the view of the checkout that this step creates. The rest follows from that checkout
 * @typedef {Step & Task} Change
 * @typedef {{text: string, accept: () => void}} Risk one for which the store has refused a set-up
 * @typedef {Change & {id: string, key: string, by: string | undefined, from: string, sinceMs: number, begun?: boolean}} Write
 */

/** @type {Write | null} */
let pending = JSON.parse(recall(SAVED) ?? 'null');
/** @type {'sending' | 'repeating' | 'halted' | 'abandoned' | 'foreign' | 'restored'} */
let phase = 'sending';
/** @type {{kind: 'done' | 'refused', text: string, at: string, link?: string, risk?: Risk} | null} */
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
  // Once a task has its checkout, the store tells every colleague that it is unfinished.
  if (write && !write.checkout) {
    save(COPY + write.id, write);
  } else if (pending) {
    forget(COPY + pending.id);
  }
  pending = write;
  remember(SAVED, JSON.stringify(write));
}

/**
 * @param {Change} change
 * @param {import('../common/api.js').Access} user
 * @return {Promise<boolean>} whether the change is made
 */
export async function write(change, user) {
  ignoreSecondClick();
  const draft = pending ? undefined : sendDraft();
  return draft !== undefined && send({...change, draft, id: newKey(), key: newKey(), by: user.name, from: location.hash, sinceMs: Date.now()}, false);
}

/** @type {(steps: Step[], task: Task, user: import('../common/api.js').Access) => Promise<boolean>} */
export const writeSteps = ([first, ...rest], task, user) => write({...task, ...first, rest}, user);

/** Continues the write that a reload has interrupted, or asks about one that another tab has left. */
export function resume() {
  if (pending) {
    send(pending, true);
  } else {
    pending = /** @type {Write[]} */ (loadAll(COPY))[0] ?? null;
    halt('abandoned');
  }
}

/**
 * @param {Write} write
 * @param {boolean} repeated whether an earlier attempt may have made the change
 * @return {Promise<boolean>}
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
      return proceed(write, await (write.sizes?.length ? postCounts(write, write.sizes) : post(write.path, write.body, write.key, write.proof)));
    } catch (error) {
      if (error instanceof Failure && write.doneIf && error.details.reason === write.doneIf) {
        // The store would answer a repeat of this page's own request with a success, so somebody else has made this refund.
        const isTheirs = write.doneIf === 'already_refunded' && !write.rest?.length;
        return proceed(isTheirs ? {...write, done: `Somebody else has just finished ${write.what}. Please ask them before any money changes hands.`} : write);
      }
      // A lost permission says nothing about an earlier attempt.
      if (error instanceof Failure && ([401, 403].includes(error.status) ? phase !== 'repeating' : !error.passing)) {
        return finish(write, error);
      }
    }
    phase = 'repeating';
    show();
    await new Promise((wake) => setTimeout(wake, Math.max(Math.min(pauseMs, MAX_PAUSE_MS), restMs())));
  }
  return halt('halted');
}

/** @type {(write: Write, sizes: import('./show.js').Size[]) => Promise<unknown>} sends changes of seats, and again if only sales came between */
async function postCounts({path, body, key}, sizes) {
  const planned = /** @type {{changes: import('./show-plan.js').Change[]}} */ (body);
  /** @type {object[] | undefined} */
  let changes = planned.changes;
  for (let recounts = 0; ; recounts++) {
    try {
      // Only a success uses up a key. So status 422 means that an earlier attempt, with other counts, has made this step.
      return await post(path, {...planned, changes}, key).catch(ignoring(422));
    } catch (error) {
      const isStale = error instanceof Failure && error.details.reason === 'version_changed';
      changes = isStale && recounts < MAX_RECOUNTS ? await recounted(planned.changes, sizes) : undefined;
      if (!changes) {
        throw error;
      }
    }
  }
}

/**
 * Sends the step after one that has succeeded.
 *
 * @param {Write} write
 * @param {any} [answer]
 */
async function proceed(write, answer) {
  let task = write;
  if (write.path.endsWith('/payouts')) {
    // Another call-off can have raised what is owed since the cashier looked. The answer has all of it but the part by card.
    const labels = /** @type {import('./ways.js').Labels} */ (write.body);
    task = {...write, done: `${write.done} ${instruction(-cents(answer.amount) - cents(labels.by_card ?? '0'), labels)}`};
  }
  if (write.opens && answer) {
    const {checkout = answer} = answer;
    task = {...write, opens: undefined, checkout: checkout.id, then: linkTo('sale', {id: checkout.id}), rest: writeOffs(checkout)};
  }
  const [next, ...rest] = task.rest ?? [];
  // Two tabs can continue one task, so both must give a step the same key.
  return next ? send({...task, doneIf: undefined, proof: undefined, ...next, rest, key: `${task.id}-${rest.length}`, begun: true}, false) : finish(task);
}

/**
 * @param {Write} write
 * @return {Promise<'foreign' | 'restored' | undefined>} why a repetition would not be the same change
 * @throws {Failure} a passing one, because no error of these reads is an answer to the write
 */
async function obstacleTo({by, order, checkout}) {
  try {
    // A key belongs to one user. Under another name, the store would make the change again.
    if ((await read('/access')).name !== by) {
      return 'foreign';
    }
    // After a restore, the number can be that of another sale.
    const lost = (order && (await read(`/orders/${order.number}`, {view: 'full'})).placed_at !== order.placedAt)
      || (checkout && !await read(`/checkouts/${checkout}`).catch(ignoring(404)));
    return lost ? 'restored' : undefined;
  } catch {
    throw new Failure(0);
  }
}

/** @param {'halted' | 'abandoned' | 'foreign' | 'restored'} why */
function halt(why) {
  phase = why;
  show();
  return false;
}

/**
 * @param {Write} write
 * @param {Failure} [refusal]
 */
function finish(write, refusal) {
  keep(null);
  if (write.draft) {
    // A sale that has its checkout has used up its basket, even if a later step fails.
    endDraft(write.draft, !refusal || Boolean(write.checkout));
  }
  // After a scan, the page shows the next guest.
  const hasLeft = location.hash !== write.from;
  if ((!refusal || write.begun) && write.then && !hasLeft) {
    location.replace(write.then);
  }
  const refused = write.begun ? `The store refused a step of ${write.what}, so it is not finished.` : `The store refused ${write.what}, so nothing has changed.`;
  outcome = refusal
    ? {kind: 'refused', text: `${refused} ${sentence(explain(refusal))}${concerned(write, refusal)}`, at: location.hash, risk: hasLeft ? undefined : riskOf(write, refusal)}
    : {kind: 'done', text: write.done, at: location.hash, link: hasLeft ? write.then ?? write.from : undefined};
  showAndFocus('.outcome');
  refresh();
  return !refusal;
}

/** @type {(refused: Write, refusal: Failure) => Risk | undefined} only the store judges a set-up, so its refusal leads to the question */
function riskOf(refused, refusal) {
  const body = /** @type {{changes?: import('./show-plan.js').Change[]}} */ (refused.body);
  const changes = refusal.details.reason === 'would_oversell' && accepting(body.changes ?? [], refusal.details.requested);
  return changes ? {text: sentence(explain(refusal)), accept: () => write({...refused, body: {...body, changes}}, {name: refused.by, role: 'operate'})} : undefined;
}

/** @param {Failure} refusal */
function explain({status, message, details: {reason = '', remaining, remaining_amount: amountLeft, requested, lines: [short] = []}}) {
  if (reason === 'too_many' && remaining !== undefined) {
    return `another refund came first, and only ${quantity(remaining)} can still be refunded`;
  }
  if (reason === 'already_refunded' || amountLeft) {
    return `another refund of this order came first${amountLeft ? `, and only ${money(amountLeft)} is left` : ''}. Please look at it before you try again`;
  }
  if (reason === 'already_admitted') {
    return `${message}. To take it back all the same, begin again and tick “Also if … was used”`;
  }
  if (reason === 'would_oversell') {
    // The end of the message tells programs how to consent.
    return message.replace(/; allow_oversell .*/, '');
  }
  if (short && ['out_of_stock', 'limit_exceeded'].includes(reason)) {
    return `${reason === 'out_of_stock' ? 'not enough is left' : 'this is above the limit for one buyer'}: ${quantity(short.wanted)} needed, and ${quantity(short.available)} available`;
  }
  if (status === 404 && requested) {
    return `${message}: “${requested}”`;
  }
  return status === 401 || status === 403 ? 'your sign-in does not allow it' : REASONS[reason] ?? message;
}

/** @type {(write: Write, refusal: Failure) => string} the store names a product or pool, but a cashier knows only tickets */
function concerned({tickets = []}, {details: {requested = '', lines}}) {
  const labels = tickets.filter(({names}) => names.includes(lines?.[0]?.name ?? requested)).map(({label}) => `“${label}”`);
  return labels.length > 0 ? ` This concerns ${listed(labels)}.` : '';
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
  const [write, told] = [pending, outcome];
  const undecided = write && phase !== 'sending' && phase !== 'repeating';
  const text = !write ? outcome?.text : {
    sending: `Sending ${write.what}…`,
    repeating: `No answer yet to ${write.what}. Please do not enter it again: this page keeps asking, and it will count only once.`,
    halted: `It is not known whether the store has made ${write.what}. If you send it again here, it will count only once.`,
    abandoned: `Another tab, which may be closed, got no answer to ${write.what}. If you send it again here, it will count only once.`,
    foreign: `It is not known whether the store has made ${write.what}, which was sent under the sign-in “${write.by}”. Please look before you enter it again.`,
    restored: `The store was restored from a backup, and that order number now belongs to another sale. So this page has stopped sending ${write.what}.`,
  }[phase];
  return h('div', {class: 'outcome', role: 'status', tabIndex: -1, 'data-kind': write ? phase : outcome?.kind},
    text && h('p', {}, text),
    !write && outcome?.link && h('p', {}, 'This belongs to ', h('a', {href: outcome.link}, 'an earlier page'), ', and not to the one below.'),
    undecided && !isSignedOut() && h('div', {class: 'actions'},
      ['halted', 'abandoned'].includes(phase) && h(Button, {onPress: () => send({...write, from: location.hash, sinceMs: Date.now()}, true)}, 'Send it again'),
      h(Button, {class: 'quiet', onPress: dismiss}, 'I will check it myself')),
    told?.risk && h(Question, {
      title: 'Accept this risk?', effects: [told.risk.text], yes: 'Accept the risk', onYes: told.risk.accept, onClose: () => Object.assign(told, {risk: undefined}) && show(),
    }));
}
