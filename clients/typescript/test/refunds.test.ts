// The shop's refunds when Stripe is late, the seller refunds by hand, or the store is restored.

import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import Stripe from 'stripe';
import { ToyStore, type Refund } from '../src/index.ts';
import { recordsIn } from '../example/records.ts';
import { Refunds } from '../example/refunds.ts';
import { Sales } from '../example/sales.ts';
import { ApiError } from '../example/stand-in-gate.ts';
import { StandIn } from '../example/stand-in.ts';
import { frontEnd, ok } from './support.ts';

const debt = (number: number, cents = 2000) => `b-order-7-refund-${number}-of-${cents}`;

/** A shop whose basket `b` is paid, and has become the order 7 of three tickets of 20.00. */
async function start(t: TestContext) {
  t.mock.method(console, 'error', () => {});
  const directory = await mkdtemp(join(tmpdir(), 'toystore-refunds-'));
  t.after(() => rm(directory, { recursive: true }));
  const records = recordsIn(directory);
  const standIn = new StandIn((await frontEnd(t, ok({}))).url);
  const { STRIPE_SECRET_KEY: key, STRIPE_STAND_IN_PORT: port } = await standIn.listen();
  t.after(() => standIn.server.close().closeAllConnections());
  const address = { host: '127.0.0.1', port, protocol: 'http' } as const;
  const stripe = new Stripe(key, { ...address, maxNetworkRetries: 0 });
  const price_data = { currency: 'eur', unit_amount: 2000, product_data: { name: 'Seat' } };
  const { id, url } = await stripe.checkout.sessions.create({
    mode: 'payment',
    managed_payments: { enabled: false },
    success_url: 'http://127.0.0.1/',
    line_items: [{ quantity: 3, price_data }],
  });
  await fetch(url ?? '', { method: 'POST', redirect: 'manual' });
  await records.sessions.insert('b', id);
  const payment_intent = standIn.sessions.get(id)?.payment_intent as string;

  const line = { order_number: 7, quantity: 3, unit_price: 20 };
  const made: object[] = [];
  const front = await frontEnd(t, (response, request) => {
    const checkout = { id: 'b', state: 'confirmed', lines: [line] };
    ok(request.url?.startsWith('/checkouts') ? checkout : made)(response, request);
  });
  const store = new ToyStore(front.url, { timeoutMs: 60_000 });
  t.after(() => store.close());
  const sales = new Sales(store, records);
  const refunds = new Refunds(sales, stripe, records);

  return {
    records,
    amounts: () => standIn.refunds.map(({ amount }) => amount),
    byHand: (amount: number) => stripe.refunds.create({ payment_intent, amount }),
    pay: (number: number, cents?: number) => refunds['tryToPay'](debt(number, cents)),
    /** The shop has left the basket to a person, so it does not repeat the cancellation. */
    async loseLastCancellation() {
      made.pop();
      await sales.amend('b', { unclear: 'a test' });
    },
    passDay: () => (standIn.gate.now = () => Date.now() + 86_400_000),
    async cancel(fields: object = {}) {
      const details = { number: made.length + 1, quantity: 1, amount: 20, pay_back: true };
      const data = { ...line, name: 'Seat', checkout: 'b', ...details, ...fields };
      made.push(data);
      await refunds.oweFor((await store.refunds(7)).at(-1) as Refund);
    },
    /** Answers the next refund with this error. The returned function makes it after all. */
    failNextRefund(answer = new ApiError(500, 'broken')) {
      let hidden: (() => object) | undefined;
      standIn.gate.run = (route, _, work) => {
        if (hidden || route !== 'POST /v1/refunds') return work();
        hidden = work;
        throw answer;
      };
      return () => hidden?.();
    },
  };
}

test('the shop pays the amount, and nothing that is settled in another way', async (t) => {
  const shop = await start(t);
  await shop.cancel({ pay_back: false });
  await shop.cancel({ amount: 0 });
  await shop.cancel({ amount: 17.5 });
  for (let i = 0; i < 2; i++) await shop.cancel({ quantity: 0, amount: 3 });
  assert.deepEqual((await shop.records.debts.keys()).sort(), [
    debt(3, 1750),
    debt(4, 300),
    debt(5, 300),
  ]);
  await shop.pay(3, 1750);
  await shop.pay(4, 300);
  await shop.pay(5, 300);

  assert.deepEqual(shop.amounts(), [1750, 300, 300]);
  assert.deepEqual(await shop.records.problems.keys(), []);
});

test('the shop never pays back more than it was paid', async (t) => {
  const shop = await start(t);
  await shop.cancel({ amount: 70 });
  await shop.pay(1, 7000);

  assert.deepEqual(shop.amounts(), [6000]);
});

test('a refund for which the shop has no payment is noted, unless nothing is owed', async (t) => {
  const shop = await start(t);
  await shop.cancel({ checkout: 'counter' });
  await shop.cancel({ checkout: undefined, amount: 5 });
  await shop.cancel({ checkout: 'counter', pay_back: false });

  const { problems, debts } = shop.records;
  const keys = ['1-of-2000', '2-of-500'].map((key) => `order-7-refund-${key}-no-payment`);
  assert.deepEqual([(await problems.keys()).sort(), await debts.keys()], [keys, []]);
  assert.match((await problems.get(keys[0] ?? '')) ?? '', /order 7 \(Seat\) is owed 20\.00/);
});

test('after a restore has lost a paid refund, a larger one gets the difference', async (t) => {
  const shop = await start(t);
  await shop.cancel({ amount: 5 });
  await shop.pay(1, 500);
  await shop.loseLastCancellation();
  await shop.cancel();
  await shop.pay(1);

  assert.deepEqual(shop.amounts(), [500, 1500]);
});

for (const isMoved of [false, true]) {
  test(`a refund that Stripe may still make counts${isMoved ? ', also if a person has taken it over' : ''}`, async (t) => {
    const shop = await start(t);
    await shop.byHand(2000);
    await shop.cancel();
    await shop.cancel();
    const makeLate = shop.failNextRefund();
    await shop.pay(1);
    if (isMoved) {
      await shop.records.refunds.insert(debt(1), (await shop.records.debts.get(debt(1))) ?? '');
      await shop.records.debts.delete(debt(1));
    }
    await shop.pay(2);
    makeLate();
    await shop.pay(1);

    assert.deepEqual(shop.amounts(), [2000, 2000]);
    assert.deepEqual(await shop.records.debts.keys(), []);
  });
}

test('a refund is repeated with its first amount', async (t) => {
  const shop = await start(t);
  await shop.byHand(500);
  await shop.cancel();
  shop.failNextRefund();
  await shop.pay(1);
  await shop.cancel();
  await shop.pay(1);
  await shop.pay(2);
  shop.passDay();
  await shop.pay(1);

  assert.deepEqual(shop.amounts(), [500, 2000, 1500]);
});

test('a refund is not repeated after the seller has made it by hand', async (t) => {
  const shop = await start(t);
  await shop.cancel();
  shop.failNextRefund();
  await shop.pay(1);
  await shop.byHand(2000);
  shop.passDay();
  await shop.pay(1);

  assert.deepEqual(shop.amounts(), [2000]);
});

for (const kept of [0, 1]) {
  test(`a ticket is refunded when it is returned again after a restore that kept ${kept} before it`, async (t) => {
    const shop = await start(t);
    for (let i = 0; i <= kept; i++) await shop.cancel();
    await shop.loseLastCancellation();
    await shop.pay(1 + kept);
    await shop.pay(1);
    assert.deepEqual(shop.amounts(), Array<number>(kept).fill(2000));
    await shop.cancel();
    await shop.pay(1 + kept);

    assert.deepEqual(shop.amounts(), Array<number>(kept + 1).fill(2000));
  });
}

for (const answer of [new ApiError(500, 'broken'), new ApiError(400, 'key', 'idempotency_error')]) {
  test(`after status ${answer.status} with an unknown outcome, the advice is to wait`, async (t) => {
    const shop = await start(t);
    await shop.cancel();
    shop.failNextRefund(answer);
    await shop.pay(1);

    assert.match((await shop.records.problems.get(debt(1))) ?? '', /wait a day.*its refunds/);
    assert.deepEqual(await shop.records.debts.keys(), [debt(1)]);
  });
}
