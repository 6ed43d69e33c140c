// What the screen says about each reply of the store, and what staff can do next.

import {counted, dateAndTime, hourAndMinute, sentence} from '../common/format.js';
import {wallClock} from '../common/zone.js';
import {inGroups} from './codes.js';

/**
 * @typedef {{at: string, time: string, by?: string}} Admission
 * @typedef {{order_number: number, unit: number, name: string, state: string, admissions: Admission[], places?: number}} Ticket
 * @typedef {object} Reply
 * @property {number} status 0 if no whole reply has arrived
 * @property {Ticket} [data]
 * @property {{message?: string, reason?: string, requested?: string, ticket?: Ticket}} [error]
 * @property {boolean} [replayed]
 * @property {number} [restMs] how long the store wants to be left alone
 * @typedef {object} Attempt
 * @property {string} code
 * @property {string[]} [others] what the scan can also mean, if no ticket has this code
 * @property {boolean} undo
 * @property {string} [admission] the time of the one to undo, because another door may have made a newer one
 * @property {string} key
 * @property {number} sinceMs
 * @property {boolean} [setAside] whether this key was sent for an earlier scan, which got no answer
 * @typedef {'next' | 'setAside' | 'retry' | 'correct' | 'signIn' | 'askToUndo' | 'undo' | 'keep' | 'anyway' | 'change'} Action
 * @typedef {object} Answer
 * @property {'wait' | 'yes' | 'no' | 'unsure' | 'note'} tone its colour and its sound
 * @property {string} word
 * @property {string} [detail]
 * @property {string} [advice]
 * @property {string} code
 * @property {Ticket} [ticket]
 * @property {Action[]} actions the usual one comes last, where the thumb is
 */

const HOUR_MS = 3_600_000;
const TO_THE_OFFICE = 'Send the guest to the box office.';

/** @param {number} seats */
export const people = (seats) => counted(seats, 'person', 'people');

/** @param {Ticket} ticket */
export const numbersOf = ({order_number, unit}) => `Order ${order_number}, ticket ${unit}`;

/**
 * @param {Admission} admission
 * @param {number} nowMs by the store's clock
 */
function admitted({time, by}, nowMs) {
  const ms = Date.parse(time);
  const agoMs = Math.max(0, nowMs - ms);
  const isToday = wallClock(ms).split('T')[0] === wallClock(ms + agoMs).split('T')[0];
  // The first minute is given in seconds, so that staff do not mistake their own repeated scan for a copied ticket.
  const ago = agoMs < 60_000 ? counted(Math.floor(agoMs / 1000), 'second') : counted(Math.floor(agoMs / 60_000), 'minute');
  return `Admitted ${isToday ? hourAndMinute(ms) : dateAndTime(ms)}${by ? ` at ${by}` : ''}${agoMs < HOUR_MS ? `, ${ago} ago` : ''}`;
}

/**
 * @param {Attempt} attempt
 * @param {Reply} reply
 * @param {string} at
 * @param {number} nowMs by the store's clock
 * @return {Answer | undefined} undefined unless the store has decided about the ticket
 */
export function decided({code, undo, setAside}, {status, data, error, replayed}, at, nowMs) {
  const ticket = data ?? error?.ticket;
  const admission = ticket?.admissions.find((each) => each.at === at);
  const when = admission && admitted(admission, nowMs);
  /** @type {(tone: Answer['tone'], word: string, detail?: string, advice?: string, ...actions: Action[]) => Answer} */
  const answer = (tone, word, detail, advice, ...actions) => ({tone, word, detail, advice, code, ticket, actions: [...actions, 'next']});
  const cancelled = () => answer('no', 'Cancelled', 'This ticket was given back, exchanged or called off', TO_THE_OFFICE, ...admission ? /** @type {const} */ (['askToUndo']) : []);

  // A repeated success shows the ticket as it is now, and somebody else may have changed it.
  if (status === 200 && data) {
    if (undo) {
      return when ? answer('unsure', 'In again', when, 'The undo counted, but the ticket was scanned again since.')
        : answer('note', 'Undone', data.state === 'valid' ? 'This ticket can get in again' : 'This ticket stays cancelled');
    }
    if (data.state !== 'valid') {
      return cancelled();
    }
    if (!when) {
      return answer('unsure', 'Scan again', 'An earlier scan counted, but was undone since', undefined, 'retry');
    }
    return setAside && replayed
      ? answer('unsure', 'Counted earlier', when, `That was a scan without an answer. Let ${people(data.places ?? 1)} in, unless they went in then.`, 'askToUndo')
      : answer('yes', 'Admitted', people(data.places ?? 1));
  }
  // A proxy can have a 404 for the path. That says nothing about the ticket.
  if (status === 404 && error?.message && !error.requested) {
    return answer('no', 'Unknown code', 'No ticket has this code', `Read as ${inGroups(code)}`, 'correct');
  }
  if (status === 410 && error) {
    return answer('no', 'Too old', 'The order of this ticket is archived', TO_THE_OFFICE);
  }
  if (status !== 409 || !error?.reason) {
    return undefined;
  }
  switch (error.reason) {
    case 'already_admitted':
      return answer('no', 'Already in', when, undefined, 'askToUndo');
    case 'wrong_place':
      return answer('no', 'Wrong door', 'Not valid at this door');
    case 'cancelled':
      return cancelled();
    case 'replaced':
      return answer('no', 'Replaced', 'This ticket has a newer code', 'Ask for the newest ticket.');
    case 'not_admitted':
      return when ? answer('unsure', 'Not undone', when, 'That is another admission than the one that you meant, so it stays.')
        : answer('note', 'Nothing to undo', 'This ticket is not admitted here');
    default:
      return answer('no', 'Refused', undefined, sentence(error.message ?? error.reason));
  }
}

/** @type {(attempt: Attempt) => Answer} */
export const waiting = ({code, undo}) => ({tone: 'wait', word: undo ? 'Undoing…' : 'Checking…', code, actions: []});

/**
 * @param {Attempt} attempt
 * @param {boolean} asking whether the page still repeats it
 * @param {Reply} [reply] the last one, which has decided nothing
 * @return {Answer}
 */
export function unknown({code, undo}, asking, reply) {
  const signedOut = reply?.status === 401;
  const why = reply?.error?.message ? ` The store says: ${reply.error.message}.` : '';
  return {
    tone: 'unsure',
    word: signedOut ? 'Signed out' : 'No answer',
    detail: `This page does not know whether ${undo ? 'the undo counted' : 'the ticket is good'}`,
    advice: signedOut ? 'Sign in with any name, and the door’s token as the password.'
      : `${asking ? 'It keeps asking, and counts this only once.' : 'It has stopped asking.'}${undo ? '' : ' If this lasts, use the paper list.'}${why}`,
    code,
    actions: asking ? ['setAside'] : ['setAside', signedOut ? 'signIn' : 'retry'],
  };
}

/** @type {(admission: Answer) => Answer} */
export const undoQuestion = ({code, ticket}) => ({
  tone: 'note', word: 'Undo?', detail: 'The ticket can then get in again', advice: 'For a mistake, or a guest who leaves.', code, ticket, actions: ['undo', 'keep'],
});
