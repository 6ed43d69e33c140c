// How many seats one visitor can hold without paying.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import { product } from './fake-store.ts';
import { visit, World } from './fake-world.ts';

const REFUSED = /^409[^]*at most 4 seats/;
const ACCEPTED = /^303/;

/** The visitor has bought four seats, which count no more. */
async function start(t: TestContext) {
  const world = new World();
  const { store } = world;
  const takes = (quantity: number) => ({ uses: [{ name: 'Hall', quantity }] });
  world.mostSeats = 4;
  store.state.free = 300;
  store.catalog.pools.push({ name: 'Sat', group: 'Hamlet', starts_at: '2099-03-07T18:30Z' });
  store.catalog.products.push(
    product('Family', [], takes(3)),
    product('Table', [], takes(8)),
    product('Late', ['Sat']),
    product('Pass', ['Hall', 'Sat']),
    product('Poster', [], { group: 'Hamlet' }),
  );
  const ada = await world.buy({ Seat: 4 });
  const page = (path: string, form: string) => visit(t, world, ada, path, form);
  const choose = (lines: string, key = randomUUID()) =>
    page('/baskets', `key=${key}${lines.replace(/^|,/g, '&quantity:')}`);
  const reserved = () => store.state.checkouts.filter(({ state }) => state === 'reserved');
  return { store, choose, reserved };
}

test('a basket with too many seats never reaches the store, and comes back as typed', async (t) => {
  const { store, choose } = await start(t);
  assert.match(await choose('Seat=294'), /^409[^]*at most 4 seats[^]*value="294"/);
  for (const lines of ['Seat=3,Box=2', 'Family=2', 'Pass=3,Late=2', 'Poster=5', 'Table=1,Seat=1']) {
    assert.match(await choose(lines), REFUSED, lines);
  }
  assert.equal(store.state.checkouts.length, 1);
});

test('each evening counts by itself, and one ticket may have more seats', async (t) => {
  const { choose } = await start(t);
  assert.match(await choose('Late=4,Poster=4'), ACCEPTED);
  assert.match(await choose('Table=1'), ACCEPTED);
  assert.match(await choose('Table=1'), REFUSED);
});

test("a visitor's unpaid baskets count together, but a repeated form once", async (t) => {
  const { store, choose, reserved } = await start(t);
  const key = randomUUID();
  for (let i = 0; i < 2; i++) assert.match(await choose('Seat=3', key), ACCEPTED);
  assert.match(await choose('Box=2'), REFUSED);
  const [first = assert.fail(), ...others] = reserved();
  assert.deepEqual(others, []);

  first.state = 'waiting';
  assert.match(await choose('Box=2'), REFUSED);
  first.state = 'released';
  assert.match(await choose('Box=2'), ACCEPTED);
  assert.equal(store.state.free, 300 - 4 - 3 - 2);
});

test('of baskets that are sent at the same time, only those that fit stay', async (t) => {
  const { choose, reserved } = await start(t);
  await Promise.all(Array.from({ length: 6 }, () => choose('Seat=2')));

  assert.equal(reserved().length, 2);
});
