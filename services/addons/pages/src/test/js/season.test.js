import assert from 'node:assert/strict';
import {test} from 'node:test';
import {byName, load, pool, product} from './page.js';

globalThis.document = {querySelector: (meta) => (meta.includes('zone') ? {getAttribute: () => 'America/New_York'} : null)};
const {callOffsOf, eveningsOf, labelOf, periodOf, ticketWords} = await load('common/season');

const POOLS = byName(
  pool('sat', {group: 'Hamlet', title: 'Matinee', starts_at: '2027-03-06T19:00:00Z'}), pool('fri', {group: 'Hamlet', starts_at: '2027-03-06T00:30:00Z'}),
  pool('share', {title: 'Public', part_of: 'fri'}), pool('queue', {door: false}));

test('Tonight is the seller’s day, with its matinee and the hours after midnight', () => {
  for (const [start, now, period] of [
    ['05T19:30', '05T08:00', 'tonight'], ['05T14:00', '05T23:00', 'tonight'], ['05T19:30', '06T04:59', 'tonight'], ['05T19:30', '06T05:00', 'past'],
    ['06T00:30', '05T10:00', 'tonight'], ['06T04:30', '06T07:00', 'tonight'], ['06T05:30', '06T04:30', 'tonight'],
    ['06T11:00', '05T23:00', 'coming'], ['06T19:30', '06T01:00', 'coming'], ['12T19:30', '05T19:30', 'coming'],
  ]) {
    assert.equal(periodOf({starts_at: `2027-03-${start}-05:00`}, Date.parse(`2027-03-${now}-05:00`)), period, `${start} at ${now}`);
  }
});

test('A product has each of its evenings once, and the earliest first', () => {
  assert.deepEqual(eveningsOf(product({sat: 1, share: 1, fri: 1, queue: 1, retired: 1}), POOLS).map(({name}) => name), ['fri', 'sat']);
});

test('People read the show, its beginning in the seller’s zone and the kind, each once', () => {
  for (const [item, label] of [
    [POOLS.get('fri'), 'Hamlet · Fri 5 Mar 2027, 19:30'],
    [POOLS.get('sat'), 'Hamlet · Sat 6 Mar 2027, 14:00 · Matinee'],
    [POOLS.get('share'), 'Hamlet · Fri 5 Mar 2027, 19:30 · Public'],
    [product({fri: 1, share: 1}, {title: 'Adult'}), 'Hamlet · Fri 5 Mar 2027, 19:30 · Adult'],
    [product({fri: 1}, {title: 'Hamlet'}), 'Hamlet · Fri 5 Mar 2027, 19:30'],
    [product({fri: 1}, {name: 'Hamlet: Child'}), 'Hamlet: Child · Fri 5 Mar 2027, 19:30'],
    [product({fri: 1, sat: 1}, {title: 'Pass'}), 'Hamlet · 2 evenings from Fri 5 Mar 2027, 19:30 · Pass'],
    [product({}, {title: 'Fox', group: 'Plush'}), 'Plush · Fox'],
    [product({}, {name: 'Tux'}), 'Tux'],
  ]) {
    assert.equal(labelOf(item, POOLS), label);
  }
});

test('A printed ticket invites to no evening that is called off', () => {
  const pools = new Map([...POOLS, ['fri', {...POOLS.get('fri'), called_off: 'done'}]]);
  assert.equal(ticketWords(product({fri: 1, share: 1, sat: 1}), pools).beginning, 'Sat 6 Mar 2027, 14:00');
  assert.deepEqual(ticketWords(product({fri: 1}, {title: 'Adult'}), pools), {show: 'Hamlet', beginning: 'Fri 5 Mar 2027, 19:30 (called off)', kind: 'Adult'});
  assert.equal(ticketWords(product({}, {name: 'Tux'})).beginning, '');
});

test('A ticket is called off with its last evening, and one without a date with any of its pools', () => {
  const pools = new Map(POOLS).set('fri', {...POOLS.get('fri'), called_off: 'done'}).set('yard', pool('yard', {called_off: 'running'}));
  const found = (uses) => callOffsOf(product(uses), pools);
  assert.deepEqual([{fri: 1, share: 1}, {fri: 1, sat: 1}, {sat: 1}, {yard: 1, queue: 1}, {}].map((uses) => [found(uses).isWhole, found(uses).evenings.length]),
    [[true, 1], [false, 1], [false, 0], [true, 0], [false, 0]]);
});
