// The stand-in refuses what Stripe's documents forbid, so that the shop's tests mean something.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test, type TestContext } from 'node:test';
import Stripe from 'stripe';
import { ApiError } from '../example/stand-in-gate.ts';
import { StandIn } from '../example/stand-in.ts';
import { collect, frontEnd, ok, PACKAGE } from './support.ts';

/** A stand-in whose clock stands still, and the package without retries. */
async function start(t: TestContext) {
  const standIn = new StandIn((await frontEnd(t, ok({}))).url);
  const clock = { ms: 0 };
  standIn.gate.now = () => clock.ms;
  const { STRIPE_SECRET_KEY: key, STRIPE_STAND_IN_PORT: port } = await standIn.listen();
  t.after(() => standIn.server.close().closeAllConnections());
  const stripe = new Stripe(key, {
    host: '127.0.0.1',
    port,
    protocol: 'http',
    maxNetworkRetries: 0,
  });
  const create = (unit_amount: number, lines = 1, more = {}, idempotencyKey?: string) => {
    const price_data = { currency: 'eur', unit_amount, product_data: { name: 'Seat' } };
    const line_items = Array.from({ length: lines }, () => ({ quantity: 1, price_data }));
    const session = { mode: 'payment' as const, success_url: 'http://127.0.0.1/', line_items };
    const own = { managed_payments: { enabled: false } };
    return stripe.checkout.sessions.create({ ...session, ...own, ...more }, { idempotencyKey });
  };
  return { standIn, clock, stripe, create };
}

test('a session has limits for its total, its lines and its parameters', async (t) => {
  const { create } = await start(t);
  for (const allowed of [create(0), create(50), create(1, 100), create(99_999_999)]) await allowed;
  const wrong = [
    () => create(49),
    () => create(100_000_000),
    () => create(50.5),
    () => create(50, 0),
    () => create(50, 101),
    () => create(50, 1, { managed_payments: undefined }),
    () => create(50, 1, { managed_payments: { enabled: true } }),
    () => create(50, 1, { sucess_url: 'x' }),
    () => create(50, 1, { expires_at: Math.floor(Date.now() / 1000) + 60 }),
  ];
  for (const call of wrong) await assert.rejects(call, { statusCode: 400 }, String(call));
});

test('each endpoint takes 25 requests a second, and a 429 is not stored', async (t) => {
  const { clock, stripe, create } = await start(t);
  const [first] = await Promise.all(Array.from({ length: 25 }, () => create(50)));
  await assert.rejects(create(50, 1, {}, 'k'), Stripe.errors.StripeRateLimitError);
  await stripe.checkout.sessions.retrieve(first?.id ?? '');
  clock.ms += 1_000;
  await create(50, 1, {}, 'k');
});

test('a key repeats its first answer for a day, also a 500', async (t) => {
  const { standIn, clock, create } = await start(t);
  t.mock.method(standIn.gate, 'run').mock.mockImplementationOnce(() => {
    throw new ApiError(500, 'broken');
  });
  for (clock.ms of [0, 86_399_999])
    await assert.rejects(create(50, 1, {}, 'k'), { statusCode: 500 });
  await assert.rejects(create(51, 1, {}, 'k'), Stripe.errors.StripeIdempotencyError);
  clock.ms++;
  assert.equal((await create(50, 1, {}, 'k')).id, (await create(50, 1, {}, 'k')).id);
});

test('refunds end at the payment, and their list has pages', async (t) => {
  const { stripe, create } = await start(t);
  const { id, url } = await create(50);
  await fetch(url ?? '', { method: 'POST', redirect: 'manual' });
  const payment_intent = (await stripe.checkout.sessions.retrieve(id)).payment_intent as string;
  for (let i = 0; i < 10; i++) await stripe.refunds.create({ payment_intent, amount: 1 });
  await assert.rejects(stripe.refunds.create({ payment_intent, amount: 41 }), { statusCode: 400 });
  await stripe.refunds.create({ payment_intent });
  await assert.rejects(stripe.refunds.create({ payment_intent }), { statusCode: 400 });

  assert.equal((await stripe.refunds.list({ payment_intent })).data.length, 10);
  const amounts = (await collect(stripe.refunds.list({ payment_intent }))).map((one) => one.amount);
  assert.deepEqual(amounts, [40, ...Array<number>(10).fill(1)]);
});

test('the shop does not pretend to take payments unless it is asked to', () => {
  const program = `${PACKAGE}example/trial.ts`;
  const { status, stderr } = spawnSync(process.execPath, [program], { env: {}, encoding: 'utf8' });
  assert.equal(status, 2);
  assert.match(stderr, /SHOP_PRETEND_PAYMENTS=yes/);
});
