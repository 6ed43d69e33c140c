import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load, pool, product} from './page.js';

const {eventIn, UNCAPPED} = await load('office/event-plan');
const {placesOf} = await load('common/places');

const NOW_MS = Date.parse('2037-01-01T00:00:00Z');
const evening = (i, name, guests = '') => ({[`evening-${i}`]: name, [`places-${i}`]: '200', [`guests-${i}`]: guests, [`closes-${i}`]: `2037-03-0${i + 1}T20:00`});
const SMALLEST = {name: ' Hamlet ', ...evening(0, 'Fri'), 'kind-0': 'Adult', 'price-0': '30,5'};
const WHOLE = {
  ...SMALLEST, ...evening(0, 'Fri', '20'), ...evening(1, 'Sat'), 'kind-1': 'Family', 'price-1': '90', 'takes-1': '4',
  'pass-price': '50', passes: '25', limit: '6', queue: 'on', opens_at: '2037-02-01T10:00',
};

const sent = (values) => JSON.parse(JSON.stringify(eventIn(values, NOW_MS).changes));

test('One evening with one kind is one pool and one product, and empty rows do not count', () => {
  assert.deepEqual(sent({...SMALLEST, 'evening-1': ' ', 'places-1': '', 'kind-1': '', 'price-1': ''}), [
    {action: 'add-pool', name: 'Hamlet, Fri', quantity: 200, closes_at: '2037-03-01T19:00:00.000Z'},
    {action: 'add', name: 'Hamlet, Fri: Adult', price: 30.5, quantity: UNCAPPED, restock: 'never', uses: [{name: 'Hamlet, Fri', quantity: 1}]},
  ]);
});

test('Only guests get the places that are held back, and all others share one limit, opening and queue', () => {
  const changes = sent(WHOLE);
  const short = (name) => name.replace(/Hamlet[,:] /, '');
  assert.deepEqual(changes.map(({name, quantity, uses = []}) => [short(name), quantity, ...uses.map((use) => `${use.quantity} ${short(use.name)}`)]), [
    ['Fri', 200], ['Fri, public', 180], ['Sat', 200], ['all evenings', 400],
    ['Fri: Guest', 20, '1 Fri'],
    ['Fri: Adult', UNCAPPED, '1 Fri', '1 Fri, public', '1 all evenings'], ['Fri: Family', UNCAPPED, '4 Fri', '4 Fri, public', '4 all evenings'],
    ['Sat: Adult', UNCAPPED, '1 Sat', '1 all evenings'], ['Sat: Family', UNCAPPED, '4 Sat', '4 all evenings'],
    ['Pass', 25, '1 Fri', '1 Fri, public', '1 Sat', '1 all evenings'],
  ]);
  assert.deepEqual(changes[3], {action: 'add-pool', name: 'Hamlet, all evenings', quantity: 400, limit: 6, queue: true, opens_at: '2037-02-01T09:00:00.000Z'});
});

test('The door takes exactly the evenings for its places, whatever the form has', () => {
  const options = [{'guests-0': ''}, {'guests-1': '5'}, {'closes-0': ''}, {'closes-1': ''}, {limit: '', queue: '', opens_at: ''}, {'pass-price': '', passes: ''},
    {'evening-1': '', 'places-1': '', 'guests-1': '', 'closes-1': '', 'pass-price': '', passes: ''}];
  for (let bits = 0; bits < 2 ** options.length; bits++) {
    const values = Object.assign({}, WHOLE, ...options.filter((_, i) => bits >> i & 1));
    const {pools, products} = eventIn(values, NOW_MS);
    assert.deepEqual(placesOf(products.map((one) => product({}, one)), pools.map((one) => pool(one.name, one))).map(({name}) => name),
      values['evening-1'] ? ['Hamlet, Fri', 'Hamlet, Sat'] : ['Hamlet, Fri'], JSON.stringify(values));
  }
});

test('Each mistake is shown at its field', () => {
  for (const [field, typed] of [
    ['places-1', {'places-1': ''}], ['evening-1', {'evening-1': ' '}], ['price-1', {'price-1': ''}], ['guests-0', {'guests-0': '200'}],
    ['evening-1', {'evening-1': 'f ri'}], ['kind-1', {'kind-1': 'guest'}], ['kind-1', {'kind-1': 'x'.repeat(52)}], ['takes-1', {limit: '3'}],
    ['closes-0', {'closes-0': '2036-03-01T20:00', opens_at: ''}], ['closes-0', {opens_at: '2037-03-01T20:00'}], ['closes-1', {'closes-1': '2037-03-29T02:30'}],
    ['pass-price', {'pass-price': ''}], ['pass-price', {'evening-1': '', 'places-1': '', 'closes-1': ''}],
    ['pass-price', {...evening(1, 'Sat', '1'), ...evening(2, 'Sun', '1'), ...evening(3, 'Mon', '1')}],
  ]) {
    assert.throws(() => sent({...WHOLE, ...typed}), {field}, JSON.stringify(typed));
  }
});
