import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load, pool, product} from './page.js';

const {byUrgency, catalogOf, doorPath, doorsFor} = await load('common/doors');
const {warningsOf} = await load('door/warnings');

const HOUR_MS = 3_600_000;
const NOW_MS = Date.parse('2027-03-06T19:00+01:00');
const inHours = (hours) => new Date(NOW_MS + hours * HOUR_MS).toISOString();
const evening = (name, hours, fields) => pool(name, {starts_at: inHours(hours), ...fields});
const names = (doors) => doors.map(({name}) => name).join(' ');

const SEASON = catalogOf([product({}, {name: 'Poster'}), product({Sat: 1, Public: 1, Sun: 1, Queue: 1}, {name: 'Pass'})], [
  evening('Off', 720, {called_off: 'done', closes_at: inHours(0)}), evening('Thu', -48), evening('Fri', -24), evening('May', 1500), evening('Sun', 24),
  evening('Matinee', -5), evening('Sat', 0.5, {closes_at: inHours(-30)}), pool('Public', {part_of: 'Sat', door: false}), pool('Queue', {door: false}),
]);

const warned = (at, {pools, doors} = SEASON, hours = 0) =>
  warningsOf(pools.get(at), doors, NOW_MS + hours * HOUR_MS, hours * HOUR_MS).map(({word}) => word).join();

test('Only doors are offered: tonight first, and an evening that was called off today last', () => {
  assert.equal(names(byUrgency(SEASON.doors, NOW_MS)), 'Sat Matinee Sun May Poster Fri Thu Off');
});

test('A share or a product leads to the doors of its tickets', () => {
  assert.deepEqual(['Sat', 'Public', 'Pass', 'Poster', 'Queue', 'Mon'].map((name) => names(doorsFor(name, SEASON))), ['Sat', 'Sat', 'Sun Sat', 'Poster', '', '']);
});

test('The door warns of every evening but the present one', () => {
  assert.deepEqual(['Sat', 'Matinee', 'Fri', 'Sun', 'Off', 'Public'].map((at) => warned(at)),
    ['', 'Another show is on now', 'Past evening', 'Not tonight', 'Called off', 'No door here']);
  assert.deepEqual([-10, -5, 6, 24].map((hours) => warned('Sat', SEASON, hours)), ['', 'Another show is on now', '', 'Past evening']);
});

test('Without descriptions, the door warns of yesterday’s close, of a call-off, and after a night', () => {
  const old = catalogOf([], [pool('Off', {closes_at: inHours(0), called_off: 'running'}), pool('Hall'), pool('Fri', {closes_at: inHours(-23)}), pool('Sat', {closes_at: inHours(1)})]);
  assert.equal(names(byUrgency(old.doors, NOW_MS)), 'Sat Hall Fri Off');
  assert.deepEqual(['Sat', 'Hall', 'Fri', 'Off'].map((at) => warned(at, old)), ['', '', 'Past evening', 'Called off']);
  assert.equal(warned('Hall', old, 24), 'Still the right door?');
});

test('Closing a balcony changes no door, and both pools warn until they are described', () => {
  const products = [product({Hall: 1, Balcony: 1}), product({Hall: 1}, {name: 'Stalls'})];
  for (const closed of [{}, {closes_at: inHours(-1), state: 'closed'}]) {
    const old = catalogOf(products, [pool('Hall'), pool('Balcony', closed)]);
    assert.deepEqual([warned('Hall', old), warned('Balcony', old)], ['Several ways in', 'Several ways in']);
    const described = catalogOf(products, [evening('Hall', 1), pool('Balcony', {...closed, part_of: 'Hall', door: false})]);
    assert.deepEqual([names(described.doors), warned('Hall', described)], ['Hall', '']);
  }
});

test('The link to a door carries any name', () => {
  assert.equal(new URL(doorPath('A+B & #1'), 'http://store').searchParams.get('at'), 'A+B & #1');
});

test('A product whose pools are all unlimited has a door of its own', () => {
  const catalog = catalogOf([product({Drop: 1}, {name: 'Shirt'})], [pool('Drop', {quantity: 1e12 - 3, door: false})]);
  assert.equal(names(doorsFor('Shirt', catalog)), 'Shirt');
});

test('A pool beside an evening sends staff to that evening, unless the seller has given it a door', () => {
  const beside = (fields) => warned('Bar', catalogOf([product({Hall: 1, Bar: 1})], [evening('Hall', 1), pool('Bar', fields)]));
  assert.deepEqual([beside({}), beside({door_for_all: true})], ['Not an evening', 'Several ways in']);
});
