import assert from 'node:assert/strict';
import {test} from 'node:test';
import {setImmediate} from 'node:timers/promises';
import {load} from './page.js';

const {DOUBT_MS, Gate, PATIENCE_MS, SHOWN_MS} = await load('door/gate');

const TIME = '2027-01-08T18:02:11Z';
const TICKET = {order_number: 41, unit: 2, name: 'Adult', state: 'valid', places: 1, admissions: [{at: 'Friday', time: TIME}]};
const ADMITTED = {status: 200, data: TICKET};
const UNDONE = {status: 200, data: {...TICKET, admissions: []}};
const COPY = {status: 409, error: {reason: 'already_admitted', ticket: TICKET}};
const LOST = {status: 0};

/** A gate whose store answers when the test says so. `sent` has texts such as "A key1". */
function door(t, mayAdmit = () => true) {
  t.mock.timers.enable({apis: ['setTimeout', 'Date']});
  const sent = [];
  const open = [];
  let keys = 0;
  let saved;
  const newGate = () => new Gate('Friday', {
    post({code, at, undo, admission}, key) {
      assert.equal(at, 'Friday');
      sent.push(`${undo ? 'undo ' : ''}${admission ? `${admission} of ` : ''}${code} ${key}`);
      return new Promise((resolve) => open.push(resolve));
    },
    mayAdmit, newKey: () => `key${++keys}`, storeNow: Date.now, changed() {}, save: (state) => { saved = JSON.stringify(state); },
  });
  return {
    gate: newGate(),
    sent,
    reply(reply) {
      open.shift()(reply);
      return setImmediate();
    },
    pass(ms) {
      t.mock.timers.tick(ms);
      return setImmediate();
    },
    reload() {
      open.length = 0;
      const gate = newGate();
      gate.resume(JSON.parse(saved));
      return gate;
    },
  };
}

test('During a warning no code is sent, and the last green screen does not stay for it', async (t) => {
  let warns = false;
  const {gate, reply, sent} = door(t, () => !warns);
  gate.scan('A');
  await reply(ADMITTED);
  warns = true;
  gate.scan('B');
  gate.see('C', 0);
  assert.deepEqual([sent, gate.answer], [['A key1'], null]);
});

test('An admission leaves the screen by itself, and a refusal stays', async (t) => {
  const {gate, reply, pass} = door(t);
  gate.scan('A');
  await reply(ADMITTED);
  assert.equal(gate.answer.word, 'Admitted');
  await pass(SHOWN_MS);
  assert.equal(gate.answer, null);
  gate.scan('B');
  await reply(ADMITTED);
  gate.scan('A');
  await reply(COPY);
  await pass(PATIENCE_MS);
  assert.deepEqual([gate.answer.word, gate.last.code], ['Already in', 'B']);
});

test('The camera sends a code once, and the next one when the screen is free', async (t) => {
  const {gate, sent, reply, pass} = door(t);
  gate.see('', 0);
  gate.see('A', 100);
  await reply(ADMITTED);
  gate.see('B', 200);
  assert.deepEqual(sent, ['A key1']);
  await pass(SHOWN_MS);
  gate.see('A', 300);
  gate.see('B', 400);
  assert.deepEqual(sent, ['A key1', 'B key2']);
});

/** Shows the camera nothing for a second, which ends at this time. */
const takeAway = (gate, untilMs) => [750, 500, 250, 0].forEach((ms) => gate.see('', untilMs - ms));

test('After Next, a code is sent again only once it has left the picture', async (t) => {
  const {gate, sent, reply} = door(t);
  gate.see('A', 0);
  await reply(ADMITTED);
  gate.next();
  gate.see('A', 100);
  assert.deepEqual(sent, ['A key1']);
  takeAway(gate, 1100);
  gate.see('A', 1200);
  await reply(COPY);
  gate.next();
  gate.see('A', 1300);
  assert.deepEqual(sent, ['A key1', 'A key2']);
});

test('Without an answer, the page says so and repeats the key', async (t) => {
  const {gate, sent, reply, pass} = door(t);
  gate.scan('A');
  assert.equal(gate.answer.tone, 'wait');
  await pass(DOUBT_MS);
  assert.match(gate.answer.detail, /does not know/);
  for (const failure of [LOST, {status: 503, error: {message: 'no leader'}}, {status: 429, restMs: 300_000}]) {
    await reply(failure);
    assert.equal(gate.answer.word, 'No answer');
    await pass(DOUBT_MS);
  }
  await reply({...ADMITTED, replayed: true});
  assert.deepEqual(sent, Array(4).fill('A key1'));
  assert.equal(gate.answer.word, 'Admitted');
});

test('A scan that was set aside is not repeated, and keeps its key for the next scan of its code', async (t) => {
  const {gate, sent, reply, pass, reload} = door(t);
  gate.scan('A');
  await reply(LOST);
  gate.next();
  await pass(DOUBT_MS);
  gate.scan('B');
  gate.next();
  await reply(ADMITTED);
  assert.equal(gate.answer, null, 'a late answer would be taken for that of the next guest');

  const reloaded = reload();
  reloaded.scan('a');
  await reply({...ADMITTED, replayed: true});
  assert.equal(reloaded.answer.word, 'Counted earlier');
  reloaded.scan('A');
  assert.deepEqual(sent, ['A key1', 'B key2', 'A key1', 'A key3']);
});

test('The page stops asking when the guest has gone, until somebody tries again', async (t) => {
  const {gate, sent, reply, pass, reload} = door(t);
  gate.scan('A');
  await reply(LOST);
  await pass(PATIENCE_MS);
  assert.deepEqual(gate.answer.actions, ['setAside', 'retry']);
  const reloaded = reload();
  assert.deepEqual(sent, ['A key1']);
  reloaded.retry();
  assert.deepEqual(sent, ['A key1', 'A key1']);
});

test('After a new sign-in, the page continues with the same key', async (t) => {
  const {gate, sent, reply, pass, reload} = door(t);
  gate.scan('A');
  await reply({status: 401});
  await pass(DOUBT_MS);
  assert.deepEqual([gate.answer.word, sent], ['Signed out', ['A key1']]);
  const reloaded = reload();
  await reply(ADMITTED);
  assert.deepEqual([reloaded.answer.word, sent], ['Admitted', ['A key1', 'A key1']]);
});

test('A scanner that sends a code twice causes no refusal, and one that hurries is told', async (t) => {
  const {gate, sent, reply, pass} = door(t);
  gate.scan(' - ');
  gate.scan('A');
  gate.scan('A');
  assert.equal(gate.skipped, false);
  gate.scan('B');
  await reply(ADMITTED);
  gate.scan('A');
  await pass(10 * SHOWN_MS);
  assert.deepEqual([gate.answer.code, gate.skipped], ['A', true]);
  gate.scan('B');
  assert.deepEqual([sent, gate.skipped], [['A key1', 'B key2'], false]);
});

test('A copy is sent although the green screen of its original has stayed', async (t) => {
  const {gate, sent, reply, pass} = door(t);
  gate.scan('A');
  gate.scan('B');
  await reply(ADMITTED);
  await pass(10 * SHOWN_MS);
  gate.scan('A');
  assert.deepEqual(sent, ['A key1', 'A key2']);
});

test('A copy that follows its original at once is sent', async (t) => {
  const {gate, sent, reply, pass} = door(t);
  gate.scan('A');
  await reply(ADMITTED);
  await pass(SHOWN_MS / 2);
  gate.scan('A');
  assert.deepEqual(sent, ['A key1', 'A key2']);
});

test('An undo asks first, has a key of its own, and the camera admits the code only when it is shown anew', async (t) => {
  const {gate, sent, reply, pass} = door(t);
  gate.see('A', 0);
  await reply(ADMITTED);
  gate.next();
  gate.undo();
  gate.askToUndo();
  assert.deepEqual([gate.answer.word, sent], ['Undo?', ['A key1']]);
  gate.undo();
  await reply(LOST);
  await pass(DOUBT_MS);
  await reply(UNDONE);
  assert.deepEqual([gate.answer.word, gate.last], ['Undone', null]);
  takeAway(gate, 1000);
  gate.see('A', 1100);
  gate.next();
  gate.see('A', 1200);
  assert.equal(gate.answer, null);
  takeAway(gate, 2200);
  gate.see('A', 2300);
  assert.deepEqual(sent, ['A key1', `undo ${TIME} of A key2`, `undo ${TIME} of A key2`, 'A key3']);
});

test('An undo names the admission that this door has shown, also after a reload', async (t) => {
  const {gate: before, sent, reply, reload} = door(t);
  const admitted = (time) => ({...TICKET, admissions: [{at: 'Thursday', time: '2027-01-07T18:00:00Z'}, {at: 'Friday', time}]});
  before.scan('A');
  await reply({status: 200, data: admitted(TIME)});
  before.next();
  before.askToUndo();
  before.undo();
  const gate = reload();
  await reply({status: 409, error: {reason: 'not_admitted', ticket: admitted('2027-01-08T18:30:00Z')}});
  assert.deepEqual([sent, gate.answer.word, gate.last], [['A key1', `undo ${TIME} of A key2`, `undo ${TIME} of A key2`], 'Not undone', null]);
});

test('The undo of a guest who leaves concerns that ticket, not the last admission', async (t) => {
  const {gate, sent, reply} = door(t);
  gate.scan('A');
  await reply(ADMITTED);
  gate.scan('B');
  await reply(COPY);
  gate.askToUndo();
  gate.undo();
  await reply(UNDONE);
  assert.deepEqual([sent.at(-1), gate.last.code], [`undo ${TIME} of B key3`, 'A']);
});

test('The next reading of a scan is tried only if no ticket has the first, also after a reload', async (t) => {
  const {gate: before, reply, reload, sent} = door(t);
  before.scan('Y', 'Z', 'X');
  const gate = reload();
  gate.scan('B');
  await reply({status: 404, error: {message: 'no ticket has this code'}});
  gate.scan('Y', 'Z', 'X');
  assert.equal(gate.answer.tone, 'wait');
  await reply(COPY);
  assert.deepEqual([sent, gate.answer.word, gate.skipped], [['Y key1', 'Y key1', 'Z key2'], 'Already in', true]);
});
