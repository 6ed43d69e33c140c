import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const {decided} = await load('door/answers');

const ADMISSION = {at: 'Friday', time: '2027-01-08T18:02:11Z', by: 'door-north'};
const ticket = (fields) => ({order_number: 41, unit: 2, name: 'Pass', state: 'valid', admissions: [{at: 'Thursday', time: '2027-01-07T18:00:00Z'}, ADMISSION], ...fields});
const done = (fields, replayed) => ({status: 200, data: ticket({places: 1, ...fields}), replayed});
const refused = (reason, fields) => ({status: 409, error: {reason, message: 'it is so', ticket: ticket(fields)}});

const answer = (reply, attempt, seconds = 7200) => decided({code: 'ABCDE', ...attempt}, reply, 'Friday', Date.parse(ADMISSION.time) + 1000 * seconds);
function said(...given) {
  const {tone, word, detail, advice} = answer(...given);
  return `${tone}: ${word}: ${detail ?? advice}`;
}

test('An admission says how many people get in', () => {
  assert.equal(said(done()), 'yes: Admitted: 1 person');
  assert.equal(said(done({places: 4}, true)), 'yes: Admitted: 4 people');
});

test('A copy is told when and where the ticket got in at this door', () => {
  const copy = refused('already_admitted');
  assert.equal(said(copy), 'no: Already in: Admitted 19:02 at door-north');
  assert.deepEqual([-2, 8.5, 61, 5 * 3600].map((seconds) => answer(copy, {}, seconds).detail), [
    'Admitted 19:02 at door-north, 0 seconds ago', 'Admitted 19:02 at door-north, 8 seconds ago',
    'Admitted 19:02 at door-north, 1 minute ago', 'Admitted 8 Jan 2027, 19:02 at door-north']);
  assert.equal(answer(refused('already_admitted', {admissions: [{...ADMISSION, by: undefined}]})).detail, 'Admitted 19:02');
});

test('Each refusal has its own word, also one of a later release', () => {
  assert.deepEqual([...['wrong_place', 'cancelled', 'replaced', 'other'].map((reason) => refused(reason)),
    {status: 404, error: {message: 'no ticket has this code'}}, {status: 410, error: {}}].map((reply) => said(reply)), [
    'no: Wrong door: Not valid at this door', 'no: Cancelled: This ticket was given back, exchanged or called off', 'no: Replaced: This ticket has a newer code',
    'no: Refused: It is so.', 'no: Unknown code: No ticket has this code', 'no: Too old: The order of this ticket is archived']);
});

test('An undo is offered only for an admission at this door', () => {
  assert.deepEqual([refused('already_admitted'), refused('cancelled'), refused('cancelled', {admissions: []}), refused('replaced')]
    .map((reply) => answer(reply).actions.includes('askToUndo')), [true, true, false, false]);
});

test('An undo is never green', () => {
  const undo = {undo: true};
  assert.equal(said(done({admissions: []}), undo), 'note: Undone: This ticket can get in again');
  assert.equal(said(done({admissions: [], state: 'cancelled'}), undo), 'note: Undone: This ticket stays cancelled');
  assert.equal(said(refused('not_admitted', {admissions: []}), undo), 'note: Nothing to undo: This ticket is not admitted here');
  assert.equal(said(refused('not_admitted'), undo), 'unsure: Not undone: Admitted 19:02 at door-north');
  assert.equal(said(done({}, true), undo), 'unsure: In again: Admitted 19:02 at door-north');
});

test('A repeated success is not green if the ticket has changed, or if another guest may hold it', () => {
  assert.equal(answer(done({admissions: []}, true)).word, 'Scan again');
  assert.equal(answer(done({state: 'cancelled'}, true)).word, 'Cancelled');
  assert.equal(said(done({}, true), {setAside: true}), 'unsure: Counted earlier: Admitted 19:02 at door-north');
  assert.equal(answer(done({}, false), {setAside: true}).tone, 'yes');
});

test('An error that is not about the ticket does not blame it', () => {
  for (const reply of [{status: 0}, {status: 200}, {status: 404}, {status: 404, error: {message: 'there is nothing at this path', requested: '/admissions'}},
    ...[400, 401, 403, 409, 503].map((status) => ({status, error: {message: 'no'}}))]) {
    assert.equal(answer(reply), undefined, JSON.stringify(reply));
  }
});
