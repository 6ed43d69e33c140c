// Loads the box office's forms for a store that has no time zone.

import assert from 'node:assert/strict';
import process from 'node:process';
import {test} from 'node:test';
import {load} from './page.js';

globalThis.document = {querySelector: () => ({getAttribute: () => ''})};
const {timeIn, timeValues} = await load('office/settings');

const STORED = '2030-01-31T10:00:00.000Z';

test('A browser in another zone than UTC can keep a stored time, but not type a new one', () => {
  process.env.TZ = 'America/New_York';
  assert.throws(() => timeIn({opens_at: '2030-01-31T10:00'}, 'opens_at'), /set “zone”/);
  assert.equal(timeIn(timeValues('opens_at', STORED), 'opens_at', STORED), STORED);
});

test('A browser in UTC can type a time', () => {
  process.env.TZ = 'UTC';
  assert.equal(timeIn({opens_at: '2030-01-31T10:00'}, 'opens_at'), STORED);
});
