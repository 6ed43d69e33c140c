// The shop's payments after failures that no repetition mends.

import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import Stripe from 'stripe';
import { StoreError, ToyStore } from '../src/index.ts';
import { Payments } from '../example/payments.ts';
import { recordsIn } from '../example/records.ts';
import { Refunds } from '../example/refunds.ts';
import { Sales } from '../example/sales.ts';
import { error, failure, frontEnd, ok, reply, type Step } from './support.ts';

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
  const sales = new Sales(store, records);
  const refunds = new Refunds(sales, stripe, records);
  return { records, payments: new Payments(store, stripe, records, sales, refunds, 60) };
}

test('a 404 of a proxy fails the callback, so that Stripe repeats it', async (t) => {
  const paid = reply(200, { id: 'cs_1', status: 'complete', payment_status: 'paid' });
  const { records, payments } = await shop(t, paid, reply(404, {}));

  await failure(StoreError, payments.settle('b'));
  assert.deepEqual(await records.repairs.keys(), []);
});

test('a confirmed basket needs no answer from Stripe, and a repair if it is undone', async (t) => {
  const states = ['confirmed', 'expired'].map((state) => ok({ id: 'b', state }));
  const { records, payments } = await shop(t, reply(401, { error: {} }), ...states);
  await records.confirmations.insert('b', 'Your tickets');

  assert.equal(await payments.settle('b'), 'paid');
  assert.equal(await payments.settle('b'), 'repairing');
});

test('a refunded basket gets no tickets, even if a restore has brought back its seats', async (t) => {
  const paid = reply(200, { status: 'complete', payment_status: 'paid', amount_total: 2000 });
  const confirmed = ok({ state: 'confirmed', lines: [] });
  const refused = error(409, { reason: 'expired', cause: 'out_of_stock' });
  const { records, payments } = await shop(t, paid, refused, confirmed);

  assert.equal(await payments.settle('b'), 'refunded');
  assert.equal(await payments.settle('b'), 'refunded');
  assert.deepEqual(await records.debts.keys(), ['b-no-tickets']);
});

test('a crash between the confirm and the mail leaves the mail to the next callback', async (t) => {
  const paid = reply(200, { status: 'complete', payment_status: 'paid' });
  const { records, payments } = await shop(t, paid, ok({ state: 'confirmed', lines: [] }));
  t.mock.method(records.outbox, 'insert', () => Promise.reject(new RangeError()), { times: 1 });

  await failure(RangeError, payments.settle('b'));
  assert.equal(await payments.settle('b'), 'paid');
  assert.deepEqual(await records.outbox.keys(), ['b']);
});

test('an expired session of a basket that the store has lost does not fail its callback', async (t) => {
  const { payments } = await shop(t, reply(200, { status: 'expired' }), error(404));

  assert.equal(await payments.settle('b'), 'ended');
});
