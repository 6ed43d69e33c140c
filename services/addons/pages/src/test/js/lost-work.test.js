import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const {lostWork} = await load('common/lost-work');

const at = (time) => Date.parse(`2030-${time}+01:00`);
const FIRST = {from_ms: at('01-31T14:04:59'), until_ms: at('01-31T14:30:00')};
const SECOND = {from_ms: at('02-01T09:00:00'), until_ms: at('02-01T09:10:00')};

test('The notice names each period that staff have not acknowledged', () => {
  assert.match(lostWork([FIRST, SECOND], 0, SECOND.until_ms), /04:59.* to .*30.*, and from .*00.* to .*10.* may be lost/);
  assert.doesNotMatch(lostWork([FIRST, SECOND], FIRST.until_ms, SECOND.until_ms), /04:59/);
  assert.equal(lostWork([FIRST, SECOND], SECOND.until_ms, SECOND.until_ms), undefined);
});

test('There is no notice without a restore, or a month after it', () => {
  assert.equal(lostWork([], 0, FIRST.until_ms), undefined);
  assert.equal(lostWork([FIRST], 0, at('03-05T00:00:00')), undefined);
});
