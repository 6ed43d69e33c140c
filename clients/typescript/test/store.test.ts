// All tests that need a real store.

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { after, before, suite, test } from 'node:test';
import { browserTests } from './browser.ts';
import { crashTests } from './crash.ts';
import { ExampleStore, isRunning } from './example-store.ts';
import { realClientTests } from './real-client.ts';
import { realRestoreTests } from './real-restore.ts';
import { shopTests } from './shop.ts';

suite('with the store of example/start', { timeout: 1_800_000 }, () => {
  const example = new ExampleStore();
  before(() => example.start());
  after(() => example.stop());

  browserTests(example);
  realClientTests(example);
  shopTests(example);
  crashTests(example);
  realRestoreTests(example);

  test('Ctrl-C stops the shop and the store, and deletes their data', async () => {
    const pids = (await example.nodes()).flatMap(({ status }) => status?.pid ?? []);
    assert.ok(pids.some(isRunning));
    assert.equal(await example.interrupt(), 130, example.output);
    assert.deepEqual(pids.filter(isRunning), []);
    assert.equal(existsSync(example.data), false);
    await assert.rejects(fetch(example.shopUrl));
  });
});
