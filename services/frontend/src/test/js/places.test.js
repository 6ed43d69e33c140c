import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load, pool, product} from './page.js';

const {doorPath, placesFor, placesOf} = await load('common/places');

const DAYS = ['Fri', 'Sat', 'Sun'];
const closing = (day) => ({closes_at: `2099-03-0${6 + DAYS.indexOf(day)}T19:00:00Z`});

/** `uses` is such as {Adult: ['Hall']}. */
const selling = (uses) => Object.entries(uses).map(([name, pools]) => product(Object.fromEntries(pools.map((one) => [one, 1])), {name}));

/** The names of the places, which must not depend on the order of the lists. */
function offered(uses, ...pools) {
  const names = (products, all) => placesOf(products, all).map(({name}) => name).sort();
  const found = names(selling(uses), pools);
  assert.deepEqual(names(selling(uses).reverse(), pools.toReversed()), found);
  return found;
}

function run({days = DAYS, closes = true, pass = true, guests = true, guestsInRun = false, shares = guests, whole = {queue: true}}) {
  const publicPools = (day) => [day, ...shares ? [`${day} public`] : []];
  const common = whole ? ['Run'] : [];
  return [
    Object.fromEntries([
      ...days.flatMap((day) => [
        [`${day} adult`, [...publicPools(day), ...common]], [`${day} reduced`, [...publicPools(day), ...common]],
        ...guests ? [[`${day} guest`, [day, ...guestsInRun ? common : []]]] : []]),
      ...pass ? [['Pass', [...days.flatMap(publicPools), ...common]]] : []]),
    ...days.flatMap((day) => [pool(day, {quantity: 200, ...closes && closing(day)}), ...shares ? [pool(`${day} public`, {quantity: 180})] : []]),
    ...whole ? [pool('Run', {quantity: 1000, ...whole})] : [],
  ];
}

test('A run offers its evenings, and neither the pool of the queue nor a public share', () => {
  for (const days of [DAYS, ['Fri', 'Sat'], ['Fri']]) {
    for (const whole of [null, {queue: true}, {limit: 6}, {opens_at: '2099-01-08T09:00:00Z'}]) {
      for (let bits = 0; bits < 32; bits++) {
        const [closes, pass, guests, guestsInRun, shares] = [1, 2, 4, 8, 16].map((bit) => Boolean(bits & bit));
        const shape = {days, whole, closes, pass, guests, guestsInRun, shares};
        assert.deepEqual(offered(...run(shape)), days, JSON.stringify(shape));
      }
    }
  }
});

test('The pool of a run may have a close too', () => {
  const whole = {queue: true, ...closing('Sun')};
  assert.deepEqual(offered(...run({whole, guestsInRun: true, pass: false})), DAYS);
  assert.deepEqual(offered(...run({whole, guestsInRun: true, closes: false})), DAYS);
  assert.deepEqual(offered(...run({whole})), DAYS);
  assert.deepEqual(offered(...run({whole, days: ['Sun'], guests: false})), ['Sun']);
});

test('The pool that the box office has made for a run is no place, also after its queue is switched off', () => {
  const whole = 'Hamlet, all evenings';
  assert.deepEqual(offered({F: ['Fri', whole], S: ['Sat', whole]}, pool('Fri'), pool('Sat'), pool(whole, {quantity: 1000})), ['Fri', 'Sat']);
});

test('A hall with a queue is the place, unlike its parts, its presale and its seats', () => {
  const hall = pool('Hall', {quantity: 500, queue: true, limit: 6});
  assert.deepEqual(offered({Adult: ['Hall']}, hall), ['Hall']);
  assert.deepEqual(offered({Adult: ['Hall', 'Public'], Guest: ['Hall']}, hall, pool('Public')), ['Hall']);
  assert.deepEqual(offered({Adult: ['Hall', 'Public'], Guest: ['Hall', 'Guests']}, {...hall, ...closing('Sun')}, pool('Public'), pool('Guests')), ['Hall']);
  assert.deepEqual(offered({Fans: ['Hall', 'Presale'], Adult: ['Hall']}, {...hall, ...closing('Sun')}, pool('Presale', closing('Fri'))), ['Hall']);
  assert.deepEqual(offered({A1: ['Hall', 'Seat 1'], A2: ['Hall', 'Seat 2']}, hall, pool('Seat 1', {quantity: 0, sold: 1}), pool('Seat 2', {quantity: 1})), ['Hall']);
});

test('A quota over several evenings is no place', () => {
  assert.deepEqual(offered({F: ['Fri'], S: ['Sat'], FR: ['Fri', 'Reduced'], SR: ['Sat', 'Reduced']}, pool('Fri'), pool('Sat'), pool('Reduced')), ['Fri', 'Sat']);
});

test('An evening that only a pass sells is a place', () => {
  const pools = DAYS.map((day) => pool(day, closing(day)));
  assert.deepEqual(offered({Pass: DAYS}, ...pools), DAYS);
  assert.deepEqual(offered({Pass: DAYS, Single: ['Sat']}, ...pools), DAYS);
});

test('A product without pools is a place, and a pool without products is none', () => {
  assert.deepEqual(offered({Poster: [], Fans: ['Presale']}, pool('Presale', {queue: true}), pool('Unused')), ['Poster', 'Presale']);
});

test('Any other pool or product leads to the places of its tickets', () => {
  const [uses, ...pools] = run({});
  const products = selling(uses);
  const places = placesOf(products, pools);
  assert.deepEqual(['Sat', 'Sat public', 'Sat guest', 'Pass', 'Run', 'Mon'].map((name) => placesFor(name, products, places).map((place) => place.name)),
    [['Sat'], ['Sat'], ['Sat'], DAYS, DAYS, []]);
});

test('The link to a door carries any name', () => {
  assert.equal(new URL(doorPath('A+B & #1'), 'http://store').searchParams.get('at'), 'A+B & #1');
});
