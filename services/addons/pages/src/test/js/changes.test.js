import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load, pool, product} from './page.js';

const {accepting, addition, differences} = await load('office/changes');
const {settingsOf, valuesOf} = await load('office/settings');

/** Opens the form of an item, types, and saves when the store has `present`. */
function save(item, typed, present = item) {
  const first = settingsOf(item);
  return differences(first, {...valuesOf(first), units: '', direction: 'add', reason: '', ...typed}, present);
}

const add = (kind, typed, retired) => addition(kind, {...valuesOf(settingsOf({})), name: ' Club ', quantity: '50', ...typed}, retired);

test('A form that nobody touches changes nothing, whatever its times and whatever a colleague does', () => {
  for (const time of ['2037-10-25T00:30:00Z', '2037-10-25T01:30:00Z', '2037-01-01T09:00:07.250Z', '1970-01-01T00:00:00Z']) {
    assert.deepEqual(save(product({Hall: 1}, {opens_at: time}), {}, product({}, {price: '3.00', limit: 2})).changes, [], time);
  }
});

test('Seconds are shown, and can be removed', () => {
  const hall = pool('Hall', {opens_at: '2037-01-01T09:00:07Z'});
  assert.equal(valuesOf(settingsOf(hall)).opens_at, '2037-01-01T10:00:07');
  assert.equal(save(hall, {opens_at: '2037-01-01T10:00'}).changes[0].opens_at, '2037-01-01T09:00:00.000Z');
});

test('A skipped time is refused, and a repeated one needs a choice', () => {
  assert.throws(() => add('pool', {opens_at: '2037-03-29T02:30'}), {field: 'opens_at'});
  assert.throws(() => add('pool', {closes_at: '2037-10-25T02:30'}), {field: 'closes_at-which'});
  assert.throws(() => save(pool('Hall', {closes_at: '2037-10-25T00:30:00Z'}), {closes_at: '2037-10-25T02:45'}), {field: 'closes_at-which'});
  const [opens, closes] = ['2037-10-25T00:45:00.000Z', '2037-10-25T01:15:00.000Z'];
  assert.deepEqual(add('pool', {
    opens_at: '2037-10-25T02:45', 'opens_at-which': String(Date.parse(opens)), closes_at: '2037-10-25T02:15', 'closes_at-which': String(Date.parse(closes)),
  }).changes, [{action: 'add-pool', name: 'Club', quantity: 50, opens_at: opens, closes_at: closes}]);
});

test('A change of one pool keeps what a colleague has done to the others, and says so', () => {
  const {changes, notes} = save(product({Fri: 1, Sat: 1, Sun: 1, Mon: 1}), {'takes-0': '2', 'pool-1': ''}, product({Fri: 1, Sat: 1, Sun: 3, Tue: 1}));
  assert.deepEqual(changes, [{action: 'set', name: 'Ticket', uses: product({Fri: 2, Sun: 3, Tue: 1}).uses}]);
  assert.match(notes.join(), /1 of “Tue”\. You now change that to 2 of “Fri”, 3 of “Sun” and 1 of “Tue”/);
});

test('Only a field that two people have changed differently needs a question', () => {
  const notes = (typed) => save(product({}), typed, product({}, {price: '21.00'})).notes;
  assert.deepEqual([notes({limit: '3'}), notes({price: '21'})], [[], []]);
  assert.match(notes({price: '12,5'}).join(), /the price to 21.00\. You now change that to 12.50/);
});

test('Nothing that was typed or ticked is dropped without a word', () => {
  for (const [field, item, typed] of [
    ['refills', product({}, {restock: 'auto'}), {'pool-0': 'Hall', 'takes-0': '1'}],
    ['pool-0', product({}), {'pool-0': ' ', 'takes-0': '4'}],
    ['pool-1', product({Café: 1}), {'pool-1': 'Cafe\u0301 ', 'takes-1': '1'}],
    ['units', product({}), {reason: 'broken', limit: '2'}],
    ['units', product({}), {direction: 'remove', limit: '2'}],
    ['opens_at', product({}), {opens_at: '0027-01-08T10:00'}],
    ['closes_at', product({}, {opens_at: '2037-01-01T09:00:07Z'}), {closes_at: '2037-01-01T10:00'}],
  ]) {
    assert.throws(() => save(item, typed), {field}, JSON.stringify(typed));
  }
});

test('A retired name gets every setting and the stock of the form', () => {
  const none = {name: 'Club', quantity: 50, limit: 0, opens_at: 'none', closes_at: 'none', title: '', group: ''};
  assert.deepEqual(add('pool', {}, true).changes, [{action: 'add-pool', ...none, queue: false, pace: 0, starts_at: 'none'}]);
  assert.deepEqual(add('product', {price: '5'}, true).changes, [{action: 'add', ...none, price: 5, restock: 'never', uses: []}]);
  assert.match(add('pool', {}, true).notes.join(), /earlier sales come on top/);
});

test('A product whose sale a call-off has ended gets no new price', () => {
  const ended = product({Hall: 1}, {availability: 'called_off'});
  assert.throws(() => save(ended, {price: '12'}), {field: 'price'});
  assert.equal(save(ended, {title: 'Old'}).changes.length, 1);
});

test('Consent goes to one change of the name that the store has refused, and only once', () => {
  const changes = [{action: 'price', name: 'A'}, {action: 'set', name: 'A'}, {action: 'add', name: 'B'}];
  assert.deepEqual(accepting(changes, 'A').map((change) => change.allow_oversell), [undefined, true, undefined]);
  assert.deepEqual([accepting(accepting(changes, 'A'), 'A'), accepting(changes, 'C')], [undefined, undefined]);
  assert.deepEqual(accepting([{action: 'set', name: 'Box'}], 'Seat'), [{action: 'set', name: 'Box', allow_oversell: true}]);
});

test('An unlimited stock is sent as that word, and never beside a number', () => {
  assert.deepEqual(add('pool', {unlimited: 'on', quantity: ''}).changes, [{action: 'add-pool', name: 'Club', quantity: 'unlimited'}]);
  assert.throws(() => add('pool', {unlimited: 'on'}), {field: 'quantity'});
});

test('A new or moved evening closes a day after it begins, unless its close was chosen or its sale stopped', () => {
  const [moved, close] = [{starts_at: '2037-03-05T20:00'}, '2037-03-06T19:00:00.000Z'];
  assert.deepEqual([add('pool', moved).changes[0].closes_at, add('pool', moved, true).changes[0].closes_at], [close, close]);
  assert.match(add('pool', moved).notes.join(), /closes on 6 Mar 2037, 20:00/);
  for (const [fields, sent] of [
    [{}, close], [{closes_at: '2037-03-02T19:00:00Z'}, close], [{closes_at: '2037-04-01T00:00:00Z'}, undefined],
    [{starts_at: '2037-03-30T19:00:00Z', closes_at: '2037-04-01T00:00:00Z'}, close],
    [{closes_at: '2037-03-01T18:00:00Z'}, undefined], [{state: 'closed'}, undefined], [{called_off: 'done', closes_at: '2037-03-02T19:00:00Z'}, undefined],
  ]) {
    assert.equal(save(pool('Hall', {starts_at: '2037-03-01T19:00:00Z', ...fields}), moved).changes[0].closes_at, sent, JSON.stringify(fields));
  }
});
