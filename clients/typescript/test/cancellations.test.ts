// What a buyer hears, and what the shop pays, when tickets are cancelled or money is paid back.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Refund } from '../src/index.ts';
import { World } from './fake-world.ts';

console.error = () => {};

/** Ada has order 0, with three tickets of 20.00. */
async function start() {
  const world = new World();
  const ada = await world.buy({ Seat: 3 });
  await world.work();
  const seen: string[] = [];
  /** The mails since the last call. */
  const news = async () => {
    await world.work();
    const fresh = (await ada.mails()).slice(seen.length);
    seen.push(...fresh);
    return fresh;
  };
  const mail = async () => {
    const [one = assert.fail('no mail'), ...others] = await news();
    assert.deepEqual(others, []);
    return one;
  };
  return { world, store: world.store, ada, news, mail };
}

const AT_THE_BOX_OFFICE = /still due to you, you get it at the box office/;

test('each cancellation is mailed once, with its tickets and what the shop pays', async () => {
  const { world, store, ada, news, mail } = await start();
  store.refund(0, { units: [2], amount: '18.00' });
  const first = await mail();
  assert.match(first, /Subject: Cancelled: Hamlet[^]*cancelled[^]*ticket 2[^]*€18\.00 back in the/);
  assert.doesNotMatch(first, /box office/);
  for (const { code } of ada.valid()) assert.ok(first.replaceAll('-', '').includes(code));

  store.refund(0, { quantity: 2 });
  assert.match(await mail(), /cancelled 2 of your tickets[^]*€40\.00 back/);
  await world.records.cursors.delete('feed');
  world.shop = world.newShop();
  assert.deepEqual(await news(), []);
});

test('an amount for tickets that stay valid is mailed, also if it is equal to the last', async () => {
  const { store, mail } = await start();
  for (let i = 0; i < 2; i++) {
    store.refund(0, { quantity: 0, amount: '5.00' });
    const text = await mail();
    assert.match(text, /Subject: A refund: Hamlet[^]*cancels no ticket[^]*€5\.00 back/);
    assert.doesNotMatch(text, /cancelled/);
  }
});

test('a mail names no amount that the shop does not pay', async () => {
  const { store, mail } = await start();
  const details: Partial<Refund>[] = [{ paid_by: 'cash' }, {}, { called_off: 'Hall' }];
  for (const more of details) {
    store.refund(0, { pay_back: false, ...more });
    const text = await mail();
    assert.match(text, AT_THE_BOX_OFFICE);
    assert.doesNotMatch(text, /€[\d.]+ back/);
  }
});

for (const called_off of [undefined, 'Hall']) {
  for (const hasTwoEvents of [false, true]) {
    const kind = `${called_off ? 'call-off' : 'refund'} in ${hasTwoEvents ? 'two events' : 'one'}`;
    test(`after an upgrade in cash, the shop pays and names its part of a ${kind}`, async () => {
      const { world, store, ada, mail } = await start();
      const order = store.exchange(0, 1, 'Box', 'cash');
      assert.match(await mail(), /Your tickets are exchanged/);
      const { time } = store.refund(order, { amount: '20.00', called_off });
      const rest = { quantity: 0, amount: '10.00', pay_back: false, called_off, time };
      if (hasTwoEvents) store.refund(order, rest);

      const text = await mail();
      assert.match(text, /€20\.00 back in the way that you paid/);
      assert.match(text, AT_THE_BOX_OFFICE);
      assert.doesNotMatch(text, /€[13]0/);
      assert.deepEqual([ada.has(), await world.records.problems.keys()], [[2, 2000], []]);
    });
  }
}

test('a further part of an exchange gets no mail of its own', async () => {
  const { store, mail } = await start();
  store.exchange(0, 1, 'Box', 'cash');
  store.refund(0, { quantity: 0, amount: '5.00', pay_back: false, time: store.refunds(0)[0]?.time });

  assert.match(await mail(), /Your tickets are exchanged/);
});

test('a cancellation that the shop repeats after a restore is not mailed again', async () => {
  const { store, ada, news, mail } = await start();
  const restore = store.backup();
  store.refund(0, {});
  await mail();
  restore();

  assert.deepEqual([await news(), ada.has()], [[], [2, 2000]]);
});

test('a cancellation that a restore has undone is not mailed, but its repetition is', async () => {
  const { world, store, news, mail } = await start();
  const restore = store.backup();
  store.refund(0, {});
  await world.shop.feedReader.round();
  restore();
  await world.shop.feedReader.round();
  assert.deepEqual(await news(), []);

  store.refund(0, {});
  assert.match(await mail(), /Cancelled/);
});

test('what a shop of release 1.3.0 has handled is neither mailed nor paid later', async () => {
  const { world, store, ada, news, mail } = await start();
  const order = store.exchange(0, 1, 'Box', 'cash');
  await mail();
  const within = store.order(order).checkout;
  const old = { ...store.refund(order, {}), within, byStaff: true, purpose: 'of-0' };
  const { cancellations } = await world.shop.sales.history(ada.id);
  await world.shop.sales.amend(ada.id, { cancellations: [...cancellations, old], unclear: 'yes' });

  assert.deepEqual([await news(), ada.has()], [[], [2, 0]]);
});

test('a crash at any step neither loses nor doubles the mail', async (t) => {
  for (let step = 0; ; step++) {
    const world = new World();
    const ada = await world.buy({ Seat: 1 });
    await world.records.outbox.delete(ada.id); // Drawing its code would take most of the time.
    world.store.refund(0, {});
    let steps = 0;
    world.beforeStep = () => assert.ok(steps++ < step);
    await world.work().catch(() => {});
    if (steps <= step) return t.diagnostic(`${step} steps`);
    world.beforeStep = () => {};
    world.shop = world.newShop();
    await world.work();

    assert.deepEqual([(await ada.mails()).length, ada.has()], [1, [0, 2000]], `step ${step}`);
  }
});
