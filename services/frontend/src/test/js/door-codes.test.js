import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const {inGroups, normalized, Sightings, Typing, TYPING_PAUSE_MS} = await load('door/codes');

const CODE = '0123456789ABC1119';

test('A code is the same however it is typed, and any other text stays short and printable', () => {
  assert.equal(inGroups(CODE), '0123-4567-89AB-C111-9');
  assert.equal(normalized(' o123-4567\u201389ab\u00a0cIl1 9\r\n'), CODE);
  assert.equal(normalized('\u0131\u00df\ud800\0'), '????');
  assert.equal(normalized('x'.repeat(5000)).length, 64);
});

/** Each stage is a code and its seconds before the camera. Returns what was sent. */
function film(stages, stepMs = 100) {
  const sightings = new Sightings();
  const sent = [];
  let nowMs = 0;
  for (const [code, seconds] of stages) {
    for (const endMs = nowMs + 1000 * seconds; nowMs < endMs; nowMs += stepMs) {
      if (sightings.look(code, nowMs)) {
        sightings.sent(code);
        sent.push(code);
      }
    }
  }
  return sent.join('');
}

test('A code that stays before the camera is sent once, also if it blurs or alternates with another', () => {
  assert.equal(film([['A', 60]]), 'A');
  assert.equal(film([['A', 1], ['', 2], ['A', 1], ['', 2], ['A', 1]]), 'A');
  assert.equal(film([['A', 1], ['B', 1], ['A', 1], ['B', 1]]), 'AB');
});

test('A code that has left is sent again, because it can be a copy', () => {
  assert.equal(film([['A', 1], ['', 3.5], ['A', 1]]), 'AA');
  assert.equal(film([['A', 1], ['B', 3.5], ['A', 1]]), 'ABA');
});

test('A code has not left just because the camera has paused', () => {
  assert.equal(film([['A', 60], ['', 60], ['A', 60]], 60_000), 'A');
});

function scanner(t) {
  t.mock.timers.enable({apis: ['setTimeout']});
  const scanned = [];
  const typing = new Typing((text) => scanned.push(text));
  return {scanned, typing, type: (...keys) => keys.map((key) => typing.press({key}))};
}

test('A scanner ends its code with Enter, Tab or a pause', (t) => {
  const {scanned, type} = scanner(t);
  type('Shift', ...CODE, 'Enter', ...CODE, 'Tab', ...CODE);
  assert.equal(scanned.length, 2);
  t.mock.timers.tick(TYPING_PAUSE_MS);
  assert.deepEqual(scanned, [CODE, CODE, CODE]);
});

test('A stray key is forgotten, but a slow scanner is not cut off', (t) => {
  const {scanned, type} = scanner(t);
  type('x');
  t.mock.timers.tick(TYPING_PAUSE_MS);
  for (const key of [...CODE, 'Enter']) {
    type(key);
    t.mock.timers.tick(TYPING_PAUSE_MS - 1);
  }
  assert.deepEqual(scanned, [CODE]);
});

test('The keys of a code press no button, and all other keys work as usual', (t) => {
  const {scanned, type, typing} = scanner(t);
  assert.deepEqual(type(' ', 'Enter', 'Tab'), [false, false, false]);
  assert.equal(typing.press({key: 'r', ctrlKey: true}), false);
  assert.deepEqual(type('a', ' ', 'b', 'Enter', 'Enter'), [true, true, true, true, false]);
  assert.deepEqual(scanned, ['a b']);
});
