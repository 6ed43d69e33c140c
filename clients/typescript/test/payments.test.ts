// The shop's payments after failures that no repetition mends.

import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import Stripe from 'stripe';
import { StoreError, ToyStore } from 'toystore-client';
import { Payments } from '../example/payments.js';
import { recordsIn } from '../example/records.js';
import { error, failure, frontEnd, ok, reply, type Step } from './support.js';

/** A shop whose basket `b` has the session `cs_1`. Stripe always gives the same answer. */
async function shop(t: TestContext, atStripe: Step, ...atStore: Step[]) {
  t.mock.method(console, 'error', () => {});
  const directory = await mkdtemp(join(tmpdir(), 'toystore-payments-'));
  t.after(() => rm(directory, { recursive: true }));
  const records = recordsIn(directory);
  await records.sessions.insert('b', 'cs_1');
  const { port } = new URL((await frontEnd(t, atStripe)).url);
  const stripe = new Stripe('sk_test_1', { host: '127.0.0.1', port, protocol: 'http' });
  const store = new ToyStore((await frontEnd(t, ...atStore)).url, { timeoutMs: 60_000 });
  t.after(() => store.close());
  return { records, payments: new Payments(store, stripe, records, 60) };
}

test('a payment for a basket that the store has lost is left to a person', async (t) => {
  const paid = reply(200, { id: 'cs_1', status: 'complete', payment_status: 'paid' });
  const { records, payments } = await shop(t, paid, error(404));

  assert.equal(await payments.settle('b'), 'pending');
  assert.match((await records.problems.get('cs_1')) ?? '', /basket b is paid/);
});

test('a 404 of a proxy fails the callback, so that Stripe repeats it', async (t) => {
  const paid = reply(200, { id: 'cs_1', status: 'complete', payment_status: 'paid' });
  const { records, payments } = await shop(t, paid, reply(404, {}));

  await failure(StoreError, payments.settle('b'));
  assert.equal(await records.problems.get('cs_1'), undefined);
});

test('a confirmed basket needs no answer from Stripe, unless a restore has undone it', async (t) => {
  const states = ['confirmed', 'expired'].map((state) => ok({ state }));
  const { records, payments } = await shop(t, reply(401, { error: {} }), ...states);
  await records.confirmations.insert('b', 'Your tickets');

  assert.equal(await payments.settle('b'), 'paid');
  await assert.rejects(payments.settle('b'), Stripe.errors.StripeAuthenticationError);
});

test('a session that Stripe does not know holds up no later refund', { timeout: 60_000 }, async (t) => {
  const unknown = reply(404, { error: { type: 'invalid_request_error', message: 'no session' } });
  const data = { checkout: 'b', order_number: 7, quantity: 1, remaining: 0, unit_price: 5 };
  const event = { id: 'e1', type: 'order.cancelled', data };
  const { records, payments } = await shop(t, unknown, ok([event]), error(403));

  await failure(StoreError, payments.refundCancellations());

  assert.equal(await records.places.get('feed'), 'e1');
  assert.equal(await records.problems.get('order-7'), 'order 7: no session');
});
