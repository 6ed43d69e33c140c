import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { chromium } from 'playwright-core';
import Stripe from 'stripe';
import type { ExampleStore } from './example-store.js';
import { until } from './support.js';

const MARKUP = `<img src=x> "Box" & 'bar'`;

const executablePath = (process.env.PATH ?? '')
  .split(delimiter)
  .flatMap((directory) => ['chromium', 'chromium-browser'].map((name) => join(directory, name)))
  .find(existsSync);

export function browserTests(example: ExampleStore): void {
  const skip = !executablePath && 'needs Chromium';

  test('a browser buys tickets through the queue, and returns one', { skip }, async (t) => {
    const store = example.client;
    const uses = [{ name: 'Hall', quantity: 1 }];
    await store.changeProducts('test', [
      { action: 'add', name: MARKUP, price: '0.10', quantity: 5, uses },
    ]);
    const browser = await chromium.launch({ executablePath, args: ['--no-proxy-server'] });
    t.after(() => browser.close());
    const page = await browser.newPage({ viewport: { width: 420, height: 640 } });
    page.setDefaultTimeout(60_000);
    const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
    let pictures = 0;
    const shows = async (title: string, text: string) => {
      await page.getByRole('heading', { name: title }).waitFor();
      await page.getByText(text).first().waitFor();
      assert.equal(await page.locator('img').count(), 0);
      if (process.env.SCREENSHOTS) {
        await page.screenshot({ path: join(process.env.SCREENSHOTS, `shop-${++pictures}.png`) });
      }
    };

    await page.goto(example.shopUrl);
    await shows('Tickets: Hall', MARKUP);
    await page.getByLabel('Family').fill('2');
    await press('Join the queue');
    await shows('Sorry', 'Your limit for Hall leaves you 6.');
    await page.getByRole('link').click();
    await page.getByLabel('Adult').fill('2');
    await page.getByLabel(MARKUP).fill('1');
    await press('Join the queue');
    await shows('You are in the queue', MARKUP);

    await store.changeProducts('test', [
      { action: 'set', name: 'Hall', opens_at: new Date().toISOString() },
    ]);
    await shows('It is your turn', '79.10');
    const id = page.url().split('/').at(-1) ?? '';
    await press('Pay');
    await shows('A stand-in for Stripe', '79.10 EUR');
    assert.ok(
      ((await store.checkout(id)).expires_in ?? 0) > 31 * 60,
      'the places outlast the session',
    );
    await press('Pay by card');
    await shows('Your tickets', `1 × ${MARKUP}`);
    await page.getByRole('link', { name: 'Return one' }).first().dblclick();
    await shows('Return a ticket?', 'get 39.50');
    await page.getByRole('button', { name: 'Return it' }).dblclick({ delay: 100 });
    await shows('Your tickets', '1 returned for a refund');

    await until('the refund is made', () => example.output.includes('refunded 3950 cents'));
    assert.equal((await store.pool('Hall')).quantity, 5);
    const confirmations = readdirSync(join(example.data, '../shop/confirmations'));
    assert.deepEqual(
      confirmations.filter((name) => name.endsWith('.txt')),
      [`${id}.txt`],
    );

    const tickets = page.url();
    await store.changeProducts('test', [{ action: 'adjust', name: 'Hall', quantity: -5 }]);
    await until('the pool has no reserved places', async () => !(await store.pool('Hall')).reserved);
    await page.goto(example.shopUrl);
    await shows('Tickets: Hall', 'Sold out.');
    await store.changeProducts('test', [
      { action: 'set', name: 'Hall', closes_at: new Date().toISOString() },
    ]);
    await page.goto(tickets);
    await page.getByRole('link', { name: 'Return one' }).first().click();
    await shows('Sorry', 'Returns have ended with the sale.');
  });

  test('the shop refuses forged callbacks and wrong forms', async () => {
    const post = async (path: string, body: string, headers: Record<string, string> = {}) => {
      const response = await fetch(example.shopUrl + path, { method: 'POST', body, headers });
      assert.doesNotMatch(await response.text(), /<img/);
      return response.status;
    };
    const payload = '{"type":"checkout.session.completed","data":{"object":{}}}';
    const forged = Stripe.webhooks.generateTestHeaderString({ payload, secret: 'whsec_other' });
    assert.equal(await post('/stripe', payload, { 'Stripe-Signature': forged }), 400);
    assert.equal(await post('/stripe', payload), 400);

    const uuid = '00000000-0000-0000-0000-000000000000';
    const order = (fields: string) =>
      post('/baskets', `key=${uuid}&${fields}`, { Cookie: `customer=${uuid}` });
    assert.equal(await order('quantity:<img src%3Dx>=1'), 404);
    for (const quantity of ['0', '-1', '1.5', 'two']) {
      assert.equal(await order(`quantity:Adult=${quantity}`), 400);
    }
    assert.equal(await post('/baskets', `key=${uuid}&quantity:Adult=1`), 400);
    assert.equal(await post(`/baskets/${uuid}/pay`, ''), 404);
  });
}
