// The store is restored from a backup while the shop runs. `restores.test.ts` has the rare cases.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { test } from 'node:test';
import { recordsIn } from '../example/records.ts';
import { sum } from '../example/sales.ts';
import { StandIn } from '../example/stand-in.ts';
import type { ExampleStore } from './example-store.ts';
import { ShopProcess } from './shop-process.ts';
import { readable, until } from './support.ts';

export function realRestoreTests(example: ExampleStore): void {
  test('after a restore, the running shop gives each buyer tickets or money', async (t) => {
    const store = example.client;
    const uses = [{ name: 'Barn', quantity: 1 }];
    await store.changeProducts('test', [
      { action: 'add-pool', name: 'Barn', quantity: 99, queue: true, limit: 3 },
      { action: 'add', name: 'Bale', group: 'Hay', price: '20.00', quantity: 99, uses },
      { action: 'add', name: 'Loft', group: 'Hay', price: '20.00', quantity: 0, uses },
    ]);
    const [SHOP_PORT, SHOP_DATA] = [`${example.portBase + 83}`, join(example.directory, 'Barn')];
    const [url, records] = [`http://127.0.0.1:${SHOP_PORT}`, recordsIn(SHOP_DATA)];
    const standIn = new StandIn(`${url}/stripe`, () => 0.1);
    const keys = await standIn.listen();
    const shop = new ShopProcess({ ...example.env, ...keys, SHOP_PORT, SHOP_DATA });
    t.after(async () => {
      standIn.server.close().closeAllConnections();
      await shop.stop();
    });
    await shop.start();

    async function begin(product: string) {
      const headers = { Cookie: `customer=${randomUUID()}` };
      const post = async (to: string, form: Record<string, string> = {}) => {
        const request = { method: 'POST', headers, body: new URLSearchParams(form) };
        const page = await fetch(new URL(to, url), { ...request, redirect: 'manual' });
        return page.headers.get('Location') ?? assert.fail(await page.text());
      };
      const basket = await post('/baskets', { key: randomUUID(), [`quantity:${product}`]: '3' });
      const { id } = await store.awaitTurn(basket.slice(-36), { longestMs: 60_000 });
      const atStripe = await post(`${basket}/pay`, { address: 'ada@example.org' });
      const session = standIn.sessions.get(atStripe.split('/').at(-1) ?? '');
      const page = async () => (await fetch(url + basket, { headers })).text();
      const tickets = async () => (await page()).match(/(?<=ticket=)[\d-]+/g) ?? [];
      const valid = async () => (await page()).split('<article').length - 1;
      const refunds = () =>
        standIn.refunds.filter((one) => one.payment_intent === session?.payment_intent);
      return {
        pay: () => post(atStripe).then(page),
        order: async () => parseInt((await tickets())[0] ?? ''),
        returnOne: async () => post(`${basket}/return?ticket=${(await tickets())[0]}`),
        has: async () => [await valid(), sum(refunds().map(({ amount }) => amount))],
        news: async () => {
          const key = (await records.mails.keys()).find((key) => key.startsWith(`${id}-restored`));
          return readable((await records.mails.get(key ?? '')) ?? '');
        },
      };
    }

    const [kept, closed, late] = [await begin('Bale'), await begin('Bale'), await begin('Bale')];
    await kept.pay();
    await example.toyctl('backup', 'create');
    await store.changeProducts('test', [{ action: 'restock', name: 'Loft', quantity: 3 }]);
    const [lost, unlucky] = [await begin('Bale'), await begin('Loft')];
    for (const buyer of [unlucky, closed, lost]) await buyer.pay();
    for (const buyer of [kept, lost, unlucky]) await buyer.returnOne();
    await store.refund(await lost.order(), { quantity: 0, amount: '4.00', once: 'delay' });
    await until('the refunds are paid', () => standIn.refunds.length === 4);

    await example.toyctl('down', '--wipe', '--yes');
    await example.toyctl('backup', 'restore');
    await example.toyctl('up', '--wait-timeout', '180');
    await late.pay();

    const buyers = [kept, closed, late, lost, unlucky];
    for (const buyer of buyers) await until(`the buyer is told\n${shop.errors}`, buyer.news);
    const code = /ticket 3\s+(\S+)/.exec(await lost.news())?.[1] ?? assert.fail();
    await store.admit(code, 'Barn');
    await store.undoAdmission(code, 'Barn');
    await until('the shop is in step', async () => (await records.cursors.get('restore')) !== '0');
    await lost.returnOne();
    await until('the refunds are paid', () => standIn.refunds.length >= 6);
    const outcomes = await Promise.all(buyers.map((buyer) => buyer.has()));
    assert.equal(outcomes.join(' '), '2,2000 3,0 3,0 1,4200 0,6000');
    // The store also has the cancellations of other tests.
    const problems = (await records.problems.keys()).filter((key) => !key.endsWith('no-payment'));
    assert.deepEqual([problems, shop.otherExits], [[], []], shop.errors);
  });
}
