// Buyers pay, and the box office exchanges and refunds, while the shop and the store's leader are
// killed. Afterwards, each cent must have its ticket or its refund, and each payment its mail.
// CRASH_RUNS repeats the test, and CRASH_SEED repeats its random choices, though not their timing.

import assert from 'node:assert/strict';
import { randomInt, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { toCents, type FeedEvent, type ToyStore } from '../src/index.ts';
import { recordsIn, type Records } from '../example/records.ts';
import { StandIn, type Session } from '../example/stand-in.ts';
import type { ExampleStore } from './example-store.ts';
import { ShopProcess } from './shop-process.ts';
import { collect, randomOf, until } from './support.ts';

const PLANS = [
  'prompt',
  'never back',
  'bank',
  'two tabs',
  'late',
  'too late',
  'gives up',
  'returns one',
] as const;
/** What the box office does with the tickets of some buyers who surely get theirs. */
const SEQUELS: Partial<Record<(typeof PLANS)[number], typeof exchange>> = {
  prompt: exchange,
  'never back': exchangeTwice,
  'two tabs': refundAmounts,
};
const BUYERS = 2 * PLANS.length;
const SHOP_KILLS = 4;

export function crashTests(example: ExampleStore): void {
  for (let run = 1; run <= Number(process.env.CRASH_RUNS ?? 1); run++) {
    const seed = process.env.CRASH_SEED ?? String(randomInt(2 ** 31));
    test(`after crashes, each payment has its tickets or its refund (run ${run}, seed ${seed})`, (t) =>
      crashRun(t, example, `Hall ${randomUUID().slice(0, 8)}`, seed));
  }
}

async function crashRun(t: TestContext, example: ExampleStore, pool: string, seed: string) {
  const store = example.client;
  const products = Array.from({ length: BUYERS }, (_, i) => `${pool}, row ${i}`);
  await store.changeProducts('test', [
    { action: 'add-pool', name: pool, quantity: 1000, queue: true },
    { action: 'add', name: `${pool}, box`, price: '12.00', quantity: 1000 },
    ...products.map((name, i) => ({
      action: 'add' as const,
      name,
      price: `${10 + i}.35`,
      quantity: 3,
      uses: [{ name: pool, quantity: 1 }],
    })),
  ]);
  const data = join(example.directory, pool);
  const records = recordsIn(data);
  const { cursors, debts, outbox, problems } = records;
  const start = (await store.get('/events', { query: { after: 'now' } })).next ?? assert.fail();
  await cursors.set('feed', start);

  const port = example.portBase + 81;
  const url = `http://127.0.0.1:${port}`;
  const standIn = new StandIn(`${url}/stripe`, randomOf(seed, 'stand-in'));
  const shop = new ShopProcess({
    ...example.env,
    ...(await standIn.listen()),
    SHOP_PORT: String(port),
    SHOP_DATA: data,
    SHOP_POOL: pool,
    SHOP_HOLD_SECONDS: '1',
  });
  t.after(async () => {
    standIn.server.close().closeAllConnections();
    await shop.stop();
  });
  await shop.start();

  const random = randomOf(seed, 'kills');
  const [leaderMs, refundToKill] = [random() * 4_000, 1 + Math.floor(random() * 2)];
  let refunds = 0;
  // Chance alone would seldom hit the time between a refund and its answer.
  standIn.server.on('refund', () => ++refunds === refundToKill && shop.kill());
  // The second copy of a callback would hide a shop that accepts the first before its work is done.
  const acceptedEarly: Session[] = [];
  standIn.server.on('accepted', (session: Session) => {
    const id = session.client_reference_id;
    const isSettled = [`confirmations/${id}`, `debts/${id}-no-tickets`, `refunds/${id}-no-tickets`]
      .map((record) => join(data, `${record}.txt`))
      .some(existsSync);
    if (session.payment_status === 'paid' && !isSettled) acceptedEarly.push(session);
  });
  const actors = await Promise.allSettled([
    (async () => {
      await sleep(leaderMs);
      await example.toyctl('start', await example.killLeader());
    })(),
    (async () => {
      for (let i = 0; i < SHOP_KILLS; i++) {
        // A kill comes shortly after one of the shop's next calls of Stripe, when it has work.
        await Promise.race([once(standIn.server, 'request'), sleep(1_000)]);
        await sleep(random() * 400);
        shop.kill();
        await until('the shop is back', () => shop.isUp);
      }
    })(),
    ...products.map(async (product, i) => {
      const plan = PLANS[i % PLANS.length] ?? 'prompt';
      const id = await buy(store, url, product, plan, randomOf(seed, product.slice(pool.length)));
      const sequel = SEQUELS[plan];
      if (!sequel) return;
      const { lines } = await until('it has its tickets', async () => {
        const checkout = await store.checkout(id);
        return checkout.state === 'confirmed' ? checkout : sleep(250);
      });
      await sequel(store, lines[0]?.order_number ?? assert.fail(), `${pool}, box`);
    }),
  ]);
  for (const actor of actors) {
    if (actor.status === 'rejected') throw actor.reason;
  }

  const events = await until('the shop has handled all callbacks and cancellations', async () => {
    if (standIn.unfinished > 0) return undefined;
    const all = await collect(store.allEvents({ after: start, follow: false }));
    const cursor = await cursors.get('feed');
    const unhandled = all.slice(all.findIndex(({ id }) => id === cursor) + 1);
    const isRead = unhandled.every(({ type }) => !/^order\.(cancelled|refunded)$/.test(type));
    return isRead && [...(await debts.keys()), ...(await outbox.keys())].length === 0 && all;
  });
  const outcomes = await audit(standIn, events, records);
  // The shop has no payment for the tickets of an exchange of 1.2.0, so it notes their refunds.
  assert.deepEqual(
    (await problems.keys()).map((key) => key.replace(/\d+/, 'N')),
    Array<string>(2).fill('order-N-refund-1-of-1200-no-payment'),
    shop.errors,
  );
  assert.deepEqual([outcomes.exchanged, outcomes.amounts], [2, 2]);
  t.diagnostic(`${JSON.stringify(outcomes)}, kills of the shop: ${shop.kills}, of the leader: 1`);
  assert.ok(outcomes.tickets > 0 && outcomes.refunded > 0, 'both outcomes have occurred');
  assert.deepEqual(acceptedEarly, [], 'a callback is accepted only after its work');
  assert.ok(shop.kills >= SHOP_KILLS, 'the shop was killed');
  assert.deepEqual(shop.otherExits, [], shop.errors);
}

/** Exchanges two tickets as release 1.2.0 did. Then one of the new ones is refunded. */
async function exchange(store: ToyStore, order: number, name: string) {
  const basket = { customer: randomUUID(), reference: `exchange:${order}`, expires_in: 86_400 };
  const wanted = [{ name, quantity: 2 }];
  const { id } = await store.createCheckout({ ...basket, paid_by: 'counter', lines: wanted });
  const settled = { pay_back: false, reason: 'exchange' };
  await store.refund(order, { quantity: 2, restock: true, amount: '0.00', ...settled });
  const { lines, total } = await store.confirm(id);
  await store.refund(order, { quantity: 0, amount: total, ...settled });
  const byShop = { quantity: 1, restock: true, pay_back: true };
  await store.refund(lines[0]?.order_number ?? assert.fail(), byShop);
}

/** Exchanges a ticket at the same price, exchanges the new one, and refunds the last. */
async function exchangeTwice(store: ToyStore, order: number) {
  const lines = [{ name: (await store.order(order)).name, quantity: 1 }];
  for (let i = 0; i < 2; i++) {
    const { checkout } = await store.exchange(order, { units: [1], lines });
    order = checkout.lines[0]?.order_number ?? assert.fail();
  }
  await store.refund(order, { quantity: 1, restock: true });
}

/** Two equal amounts for tickets that stay valid, a ticket less a fee, and one in cash. */
async function refundAmounts(store: ToyStore, order: number) {
  for (let i = 0; i < 2; i++) await store.refund(order, { quantity: 0, amount: '1.11' });
  await store.refund(order, { quantity: 1, restock: false, amount: '7.00' });
  await store.refund(order, { quantity: 1, restock: false, pay_back: false });
}

/** Compares the money at the stand-in with the orders and refunds in the feed, and the mails. */
async function audit(standIn: StandIn, events: FeedEvent[], { mails }: Records) {
  const orders = events.flatMap((event) => (event.type === 'order.placed' ? event.data : []));
  const refunds = events.flatMap((event) =>
    event.type === 'order.cancelled' || event.type === 'order.refunded' ? event.data : [],
  );
  const sum = (amounts: number[]) => amounts.reduce((a, b) => a + b, 0);
  const cents = (money = '') => Number(toCents(money));
  const basketOf = (checkout = ''): string => {
    const old = refunds.find(({ exchanged_for }) => exchanged_for === checkout);
    return old ? basketOf(old.checkout) : checkout;
  };

  const payments = [...standIn.sessions.values()].filter((one) => one.payment_status === 'paid');
  const baskets = payments.map((one) => one.client_reference_id);
  assert.equal(new Set(baskets).size, baskets.length, 'no basket is paid twice');
  const outcomes = { tickets: 0, refunded: 0, returned: 0, exchanged: 0, amounts: 0 };
  for (const { client_reference_id: id, payment_intent, amount_total: paid } of payments) {
    const refunded = sum(
      standIn.refunds
        .filter((one) => one.payment_intent === payment_intent)
        .map((one) => one.amount),
    );
    const bought = orders.filter(({ checkout }) => checkout === id);
    const own = refunds.filter(({ checkout }) => basketOf(checkout) === id);
    const ordered = sum(bought.map((one) => one.quantity * cents(one.unit_price)));
    const owed = sum(own.filter((one) => one.pay_back).map((one) => cents(one.amount)));
    const facts = JSON.stringify({ id, paid, ordered, owed, refunded });
    assert.ok(ordered - owed + refunded <= paid, `both tickets and refund: ${facts}`);
    assert.ok(ordered - owed + refunded >= paid, `neither tickets nor refund: ${facts}`);
    const recipient = /^To:\s+(\S+)/m.exec((await mails.get(id ?? '')) ?? '')?.[1];
    assert.equal(recipient, `${id}@example.org`, `mail: ${facts}`);

    const reference = `exchange:${bought[0]?.number}`;
    outcomes[ordered > 0 ? 'tickets' : 'refunded']++;
    outcomes.returned += Number(own.some(({ reason }) => reason === 'returned'));
    outcomes.exchanged += Number(orders.some((one) => one.reference === reference));
    outcomes.amounts += Number(own.some(({ quantity, pay_back }) => quantity === 0 && pay_back));
  }
  const unpaid = orders.filter(
    ({ checkout, customer, reference }) =>
      !customer?.startsWith('rival') &&
      !reference?.startsWith('exchange:') &&
      !baskets.includes(basketOf(checkout)),
  );
  assert.deepEqual(unpaid, [], 'no order lacks its payment');
  const changes = refunds
    .filter(({ checkout }) => baskets.includes(basketOf(checkout)))
    .map(({ order_number, time }) => `${order_number} ${time}`);
  const expected = payments.length + new Set(changes).size;
  assert.equal((await mails.keys()).length, expected, 'each exchange and refund has one mail');
  return outcomes;
}

/** A buyer wants all three units of a product, and reloads each failed page. Returns the basket. */
async function buy(
  store: ToyStore,
  shop: string,
  product: string,
  plan: (typeof PLANS)[number],
  random: () => number,
) {
  const headers = { Cookie: `customer=${randomUUID()}` };
  const visit = (address: string, form?: Record<string, string>) =>
    until(`${address} answers`, async () => {
      const post = form && { method: 'POST', body: new URLSearchParams(form) };
      const page = await fetch(new URL(address, shop), { headers, redirect: 'manual', ...post })
        .then(async (r) => ({
          status: r.status,
          to: r.headers.get('Location') ?? '',
          text: await r.text(),
        }))
        .catch(() => undefined);
      assert.ok(!page || [200, 303, 503].includes(page.status), page?.text);
      return page?.status !== 503 && page;
    });
  const idOf = (basket: string) => basket.split('/')[2] ?? '';

  await sleep(random() * 2_000);
  const isLate = plan === 'late' || plan === 'too late';
  // Late buyers need a short turn, so they enter at the store. If the turn passes while the shop is
  // down, they enter again with a longer one.
  let expires_in = 2;
  const enter = async () => {
    if (!isLate) {
      return (await visit('/baskets', { key: randomUUID(), [`quantity:${product}`]: '3' })).to;
    }
    expires_in += 2;
    const lines = [{ name: product, quantity: 3 }];
    const { id } = await store.createCheckout({
      customer: randomUUID(),
      wait: true,
      lines,
      expires_in,
    });
    return `/baskets/${id}`;
  };
  const tryToPay = async () => {
    const basket = await enter();
    await store.awaitTurn(idOf(basket), { longestMs: 60_000 });
    const form = { address: `${idOf(basket)}@example.org` };
    const pages = await Promise.all(
      Array.from({ length: plan === 'two tabs' ? 2 : 1 }, () => visit(`${basket}/pay`, form)),
    );
    const tabs = pages.map(({ to }) => to).filter((to) => to !== basket);
    return tabs.length > 0 && { basket, tabs };
  };
  const { basket, tabs } = await until('the buyer may pay', tryToPay, 300_000);
  const state = async () => (await store.checkout(idOf(basket))).state;

  if (isLate) {
    await until(
      'the reservation has expired',
      async () => (await state()) === 'expired' || sleep(250),
    );
  }
  if (plan === 'too late') {
    const rival = await store.createCheckout({
      customer: `rival ${product}`,
      wait: true,
      lines: [{ name: product, quantity: 1 }],
    });
    await store.confirm((await store.awaitTurn(rival.id, { longestMs: 60_000 })).id);
  }
  await Promise.all([
    plan === 'gives up' && visit(`${basket}/abandon`, {}),
    ...tabs.map(async (tab) => {
      await sleep(random() * 100);
      await visit(tab, { by: plan === 'bank' ? 'bank' : 'card' });
    }),
  ]);
  // Without a visit, only the callbacks can settle the payment.
  if (plan === 'never back' || (plan !== 'returns one' && random() < 0.5)) return idOf(basket);
  const ticket = /return\?ticket=([\d-]+)/.exec((await visit(basket)).text)?.[1];
  if (plan === 'returns one' && (await state()) === 'confirmed') {
    assert.ok(ticket, 'the page of the tickets offers a return');
    await Promise.all([1, 2].map(() => visit(`${basket}/return?ticket=${ticket}`, {})));
  }
  return idOf(basket);
}
