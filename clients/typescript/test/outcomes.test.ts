// What a buyer learns about a queue, an outage, a call-off, a return and a refund.

import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Checkout } from '../src/index.ts';
import { failed, product } from './fake-store.ts';
import { visit, World, type Buyer } from './fake-world.ts';

console.error = () => {};

const CALLED_OFF = /the evening of Friday, 6 March 2099 at 19:30 CET is called off/;

function start(t: TestContext) {
  const world = new World('2099-03-06T18:30Z');
  const { store, records } = world;
  const hall = store.catalog.pools[0] ?? assert.fail();
  const page = (buyer: Buyer, path = '/baskets/ID', form?: string) =>
    visit(t, world, buyer, path, form);
  const end = ({ id }: Buyer, state: Checkout['state']) => void (store.checkout(id).state = state);
  return { world, store, records, hall, page, end };
}

test('a queue and a waiting list say that their page must stay open, and how long a turn lasts', async (t) => {
  const { world, store, hall, page, end } = start(t);
  const rules = /keep the queue&#39;s page open[^]*you have 9 s to begin/i;
  assert.doesNotMatch(await page(await world.begin({ Seat: 1 }), '/'), rules);
  hall.queue = true;
  const ada = await world.begin({ Seat: 1 });
  end(ada, 'waiting');
  assert.match(await page(ada), rules);
  store.catalog.products = [product('Seat', ['Hall'], { availability: 'sold_out' })];
  for (const path of ['/', '/show?name=Hamlet']) {
    assert.match((await page(ada, path)).split('Waiting list')[1] ?? '', rules);
  }
});

test("the queue's page names the opening until it has come", async (t) => {
  const { world, hall, page, end } = start(t);
  Object.assign(hall, { queue: true, state: 'upcoming', opens_at: '2099-01-08T09:00Z' });
  const ada = await world.begin({ Seat: 1 });
  end(ada, 'waiting');
  assert.match(await page(ada), /The sale opens on Thursday, 8 January 2099 at 10:00 CET/);
  hall.state = 'open';
  await world.work();
  assert.doesNotMatch(await page(ada), /opens/);
});

test('a page that fails in an outage tries again by itself, but a form does not', async (t) => {
  const { world, page } = start(t);
  const ada = await world.begin({ Seat: 1 });
  assert.doesNotMatch(await page(ada, '/nothing'), /http-equiv="refresh"/);
  world.beforeStep = () => assert.fail(failed(503));

  assert.match(await page(ada), /^503[^]*http-equiv="refresh"[^]*Keep this page open/);
  assert.doesNotMatch(await page(ada, '/baskets/ID/abandon', ''), /http-equiv="refresh"/);
});

test('an ended basket names a call-off or the end of the sale at once', async (t) => {
  const { world, store, hall, page, end } = start(t);
  const ada = await world.begin({ Seat: 1 });
  const ways = ['expired', 'released'] as const;
  const reasons = async () => {
    const texts = [];
    for (const state of ways) {
      end(ada, state);
      texts.push(await page(ada));
    }
    return texts;
  };
  assert.match((await reasons()).join(), /time is up[^]*gave the basket up/);
  store.catalog.products = [product('Seat', ['Hall', 'Up'], { availability: 'closed' })];
  for (const text of await reasons()) assert.match(text, /no longer on sale/);
  store.catalog.pools.push({ name: 'Up', title: 'Balcony', part_of: 'Hall', called_off: 'done' });
  for (const text of await reasons()) assert.match(text, /Balcony&#34; is closed on Friday/);
  hall.called_off = 'running';
  for (const text of await reasons()) assert.match(text, CALLED_OFF);
});

test('a payment for a released basket is not told that the seats were gone', async (t) => {
  const { world, page, end } = start(t);
  const ada = await world.begin({ Seat: 1 });
  end(ada, 'released');
  ada.pay();
  assert.match(await page(ada), /gave the basket up[^]*€20\.00 back/);
});

test('nobody begins to pay for an evening whose call-off is running', async (t) => {
  const { world, hall, page } = start(t);
  const ada = await world.begin({ Seat: 1 });
  hall.called_off = 'running';
  await world.work();

  const text = await page(ada, '/baskets/ID/pay', 'address=ada@example.org');
  assert.match(text, new RegExp(`^409[^]*${CALLED_OFF.source}`));
});

test('a call-off is mailed to those who are paying, and so is the refund of their money', async (t) => {
  const { world, store, records, hall, page, end } = start(t);
  store.catalog.products.push(product('Poster', [], { group: 'Hamlet' }));
  const [quick, slow] = [await world.begin({ Seat: 2 }), await world.begin({ Seat: 1 })];
  const other = await world.begin({ Poster: 1 });
  hall.called_off = 'done';
  for (const buyer of [quick, slow]) end(buyer, 'expired');
  quick.pay();
  const shown = await page(quick);
  await world.work();

  const [mail = '', ...others] = await quick.mails('');
  for (const text of [shown, mail]) {
    assert.match(text, new RegExp(`${CALLED_OFF.source}[^]*€40\\.00 back`));
  }
  assert.deepEqual([quick.has(), others, await other.mails('')], [[0, 4000], [], []]);
  assert.match(String(await slow.mails()), new RegExp(`${CALLED_OFF.source}[^]*If you have paid`));
  slow.pay();
  await world.shop.payments.settle(slow.id);
  await world.work();
  assert.match((await slow.mails(''))[1] ?? '', /€20\.00 back/);
  assert.deepEqual([await records.problems.keys(), await records.outbox.keys()], [[], []]);
});

test('a crash at any step loses no mail about a payment that came too late', async (t) => {
  for (let step = 0; ; step++) {
    const { world, records, end } = start(t);
    const ada = await world.begin({ Seat: 1 });
    end(ada, 'expired');
    ada.pay();
    let steps = 0;
    world.beforeStep = () => assert.ok(steps++ < step);
    await world.shop.payments.settle(ada.id).catch(() => {});
    if (steps <= step) return t.diagnostic(`${step} steps`);
    world.beforeStep = () => {};
    await world.work();
    assert.deepEqual(await records.problems.keys(), []);
    await world.shop.payments.settle(ada.id);
    await world.work();

    const mails = (await ada.mails('')).map((mail) => /seats were gone[^]*€20\.00/.test(mail));
    assert.deepEqual([mails, ada.has()], [[true], [0, 2000]], `step ${step}`);
  }
});

test('no refund is offered for a ticket whose admission was undone', async (t) => {
  const { world, store, page } = start(t);
  const ada = await world.buy({ Seat: 3 });
  const exchanged = store.exchange(0, 3, 'Seat');
  for (const [order, unit] of [[0, 2] as const, [exchanged, 1] as const]) {
    store.admit(order, unit);
    store.order(order).tickets[unit - 1]?.admissions.pop();
  }
  await world.work();

  assert.deepEqual((await page(ada)).match(/(?<=ticket=)[\d-]+/g), ['0-1']);
  assert.match(await page(ada, '/baskets/ID/return?ticket=0-2'), /^409[^]*box office/);
});

test('the page of the tickets lists each refund, and who pays it', async (t) => {
  const { world, store, page } = start(t);
  const ada = await world.buy({ Seat: 3 });
  const exchanged = store.exchange(0, 3, 'Box');
  assert.doesNotMatch(await page(ada), /Refunds/);
  store.refund(0, { units: [2], amount: '18.00', time: '2099-01-02T10:00Z' });
  store.refund(0, { quantity: 0, amount: '5.00', pay_back: false, counts_under: 'cash' });
  store.refund(0, { quantity: 0, amount: '3.00', pay_back: false, counts_under: 'free' });
  store.refund(0, { units: [1], amount: '0.00' });
  store.refund(exchanged, {});

  const rows = (await page(ada)).split('Refunds')[1]?.split('<tr>').slice(1) ?? [];
  assert.equal(rows.length, 3);
  assert.match(rows[0] ?? '', /Order 0, ticket 2[^]*2 January 2099[^]*that you paid[^]*€18\.00/);
  assert.match(rows[1] ?? '', /box office[^]*€5\.00/);
  assert.match(rows[2] ?? '', /Order 1, ticket 1[^]*€20\.00/);
});

test('an address is erased only after a confirmation', async (t) => {
  const { world, records, page } = start(t);
  const ada = await world.buy({ Seat: 1 });
  assert.doesNotMatch(await page(ada, '/'), /action="erase"/);
  assert.match(await page(ada, '/erase'), /^200[^]*called off[^]*Erase it/);
  assert.deepEqual(await records.addresses.keys(), [ada.id]);
  await page(ada, '/erase', '');

  assert.deepEqual(await records.addresses.keys(), []);
});
