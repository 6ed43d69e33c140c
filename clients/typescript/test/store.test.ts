// All tests that need a real store.

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { after, before, suite, test } from 'node:test';
import { browserTests } from './browser.js';
import { crashTests } from './crash.js';
import { ExampleStore, isRunning } from './example-store.js';
import { realClientTests } from './real-client.js';
import { realRestoreTests } from './real-restore.js';
import { shopTests } from './shop.js';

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
