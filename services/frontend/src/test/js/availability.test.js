import assert from 'node:assert/strict';
import {test} from 'node:test';
import {byName, load, pool, product} from './page.js';

const {availability} = await load('common/availability');

const [MARCH, APRIL, MAY] = ['03', '04', '05'].map((month) => `2099-${month}-01T09:00:00Z`);

test('The last opening and the first close apply', () => {
  const {opensMs, opener, closesMs, closer} = availability(product({Hall: 1}, {opens_at: MARCH, closes_at: MAY, state: 'upcoming'}),
    byName(pool('Hall', {opens_at: APRIL, closes_at: '2100-01-01T00:00:00Z', state: 'upcoming'})));
  assert.deepEqual([opensMs, opener, closesMs, closer], [Date.parse(APRIL), 'Hall', Date.parse(MAY), 'Ticket']);
});

test('A product has what its pool allows, also if the pool was read later', () => {
  const left = (read, free) => availability(product({Hall: 4}, {quantity: read}), byName(pool('Hall', {quantity: free}))).left;
  assert.deepEqual([left(50, 0), left(0, 11), left(0, 1000)], [0, 2, 50]);
  assert.equal(availability(product({Gone: 1}, {quantity: 0})).left, 0);
});

test('The status follows from the product and its pools', () => {
  for (const [status, own, hall] of [
    ['open', {}, {limit: 2}],
    ['upcoming', {}, {state: 'upcoming', opens_at: APRIL}],
    ['closed', {state: 'upcoming'}, {state: 'closed', quantity: 0}],
    ['reserved', {}, {quantity: 1, reserved: 1}],
    ['gone', {own_quantity: 0, sold: 5}, {reserved: 9}],
    ['gone', {}, {quantity: 0, reserved: 1, sold: 9}],
    ['impossible', {}, {limit: 1}],
    ['impossible', {state: 'upcoming', opens_at: APRIL}, {closes_at: APRIL}],
  ]) {
    assert.equal(availability(product({Hall: 2}, own), byName(pool('Hall', hall))).status, status, JSON.stringify([own, hall]));
  }
  assert.equal(availability(pool('Hall', {quantity: 0, reserved: 1})).status, 'reserved');
});
