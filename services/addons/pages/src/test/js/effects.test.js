import assert from 'node:assert/strict';
import {test} from 'node:test';
import {byName, load, pool, product} from './page.js';

const {changed, lastingEffects, obstacles, warnings} = await load('office/effects');
const {settingsOf} = await load('office/settings');

const [PAST, MARCH, APRIL] = ['2009-01', '2099-03', '2099-04'].map((month) => `${month}-01T09:00:00Z`);

const after = (item, settings, units = 0) => changed(item, {settings: {...settingsOf(item), ...settings}, units}, Date.parse('2030-01-01'));

test('Each setting under which nobody can buy is named', () => {
  for (const [reason, item, ...pools] of [
    [/4 units of “Hall”, whose limit for each customer is 3 units/, product({Hall: 4}), pool('Hall', {limit: 3})],
    [/4 units of “Hall”, which has 3 units in all/, product({Hall: 4}), pool('Hall', {quantity: 1, reserved: 1, sold: 1})],
    [/“Ticket” opens on 1 Apr 2099, 11:00, but “Hall” closes on 1 Mar/, product({Hall: 1}, {opens_at: APRIL}), pool('Hall', {closes_at: MARCH})],
    [/“Hall” opens on .*, but “Ticket” closes/, product({Hall: 1}, {closes_at: MARCH}), pool('Hall', {opens_at: MARCH})],
    [/“Sun” opens on .*, but “Sat” closes/, product({Sat: 1, Sun: 1}), pool('Sat', {closes_at: MARCH}), pool('Sun', {opens_at: APRIL})],
    [/buy “Ticket”: it has no units/, product({}, {own_quantity: 0})],
    [/buy from “Hall”: it has no units/, pool('Hall', {quantity: 0})],
    [/4 seats of .*, which has 3 seats in all/, product({Hall: 4}), pool('Hall', {quantity: 3, starts_at: MARCH})],
    [/buy from .*: it has no seats/, pool('Balcony', {quantity: 0, part_of: 'Hall'})],
  ]) {
    const found = obstacles(item, byName(...pools));
    assert.equal(found.length, 1, String(reason));
    assert.match(found[0], reason);
  }
});

test('A warning has the title and the date that the screen shows, and no name', () => {
  const hall = pool('hall-1', {group: 'Hamlet', starts_at: MARCH, limit: 1, queue: true, state: 'closed', closes_at: PAST});
  const [ticket, pools] = [product({'hall-1': 2}, {name: 'hall-1a', title: 'Adult'}), byName(hall)];
  for (const text of [
    obstacles(ticket, pools), obstacles(after(ticket, {opens_at: APRIL}), pools), lastingEffects(ticket, after(ticket, {}), pools),
  ].map(String)) {
    assert.match(text, /“Hamlet · Sun 1 Mar 2099, 10:00”/);
    assert.doesNotMatch(text, /hall-1/);
  }
});

test('What is only sold out, fits exactly or refills itself gets no warning', () => {
  assert.deepEqual(obstacles(product({Hall: 4}, {own_quantity: 0, sold: 1}), byName(pool('Hall', {limit: 4, quantity: 0, sold: 4}))), []);
  assert.deepEqual(obstacles(product({}, {own_quantity: 0, restock: 'auto'}), byName()), []);
});

test('A change of a pool warns of the products that it blocks, and not of older obstacles', () => {
  const hall = pool('Hall', {limit: 5});
  const users = [product({Hall: 4}), product({Hall: 1}, {name: 'Empty', own_quantity: 0})];
  const said = (settings, units, products = users) => warnings(hall, after(hall, settings, units), byName(hall), products);
  assert.deepEqual(said({limit: 4}), []);
  assert.match(said({limit: 3}).join('|'), /^[^|]*“Ticket”[^|]*limit[^|]*$/);
  assert.match(said({}, -97).join('|'), /^[^|]*3 units in all\.$/);
  const many = Array.from({length: 1000}, (_, i) => product({Hall: 2}, {name: `Row ${i}`}));
  assert.deepEqual(said({limit: 1}, 0, many).slice(5), ['There are 995 more such warnings.']);
});

test('What a change does at once is named', () => {
  const tent = pool('Tent', {queue: true, waiting: 7});
  const pools = byName(tent, pool('Old', {state: 'closed', closes_at: PAST}), pool('Late', {state: 'upcoming', opens_at: APRIL}));
  const uses = (name) => ({uses: [{name, quantity: 1}]});
  for (const [expected, item, settings] of [
    [/^$/, product({Tent: 1}), {limit: 2, closes_at: APRIL}],
    [/^$/, pool('Lost', {state: 'closed'}), {limit: 2}],
    [/^The sale opens now\.$/, product({Late: 1}, {state: 'upcoming'}), {uses: []}],
    [/^The sale stops now, and opens again on 1 Apr 2099, 11:00\.$/, product({}), uses('Late')],
    [/closes now, because “Old” is closed.*loses its position in the queue of “Tent”/, product({Tent: 1}), uses('Old')],
    [/closes now, because 1 Jan 2009, 10:00 has passed.*queue ends, with 7 checkouts/, tent, {closes_at: PAST}],
    [/^The queue ends/, tent, {queue: false}],
    [/opens now\. This ends the call-off/, pool('Off', {state: 'closed', closes_at: PAST, called_off: 'done'}), {closes_at: APRIL}],
    [/^$/, pool('Off', {state: 'closed', closes_at: PAST, called_off: 'done'}), {limit: 2}],
  ]) {
    assert.match(lastingEffects(item, after(item, settings), pools).join(' '), expected);
  }
  assert.match(lastingEffects(undefined, after(product({}), uses('Old')), pools).join(), /closed from the start/);
});
