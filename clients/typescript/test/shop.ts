// The shop as its buyers and its seller meet it, while Stripe limits, refuses and fails.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, suite, test } from 'node:test';
import type { ProductChange } from '../src/index.ts';
import { recordsIn } from '../example/records.ts';
import { ApiError } from '../example/stand-in-gate.ts';
import { StandIn } from '../example/stand-in.ts';
import { connectToStripe } from '../example/stripe.ts';
import type { ExampleStore } from './example-store.ts';
import { ShopProcess } from './shop-process.ts';
import { readable, until } from './support.ts';

const POOL = 'Arena';
const ADDRESS = { address: 'ada@example.org' };
const PINS = Array.from({ length: 101 }, (_, i) => `Pin ${i}`);

export function shopTests(example: ExampleStore): void {
  const origin = `http://127.0.0.1:${example.portBase + 82}`;
  const data = join(example.directory, POOL);
  const records = recordsIn(data);
  const standIn = new StandIn(`${origin}/tickets/stripe`, () => 0.1);
  /** What Stripe does instead of the next refund of a payment. */
  const faults = new Map<unknown, (work: () => object) => never>();
  const calls: string[] = [];
  let keys: Awaited<ReturnType<StandIn['listen']>>;
  let env: NodeJS.ProcessEnv;
  let shop: ShopProcess;

  const add = (name: string, price: string, more: Partial<ProductChange> = {}): ProductChange => {
    return {
      action: 'add',
      name,
      price,
      quantity: 99,
      uses: [{ name: POOL, quantity: 1 }],
      ...more,
    };
  };

  function browser(customer = randomUUID()) {
    return async (address: string, form?: Record<string, string>) => {
      const post = form && { method: 'POST', body: new URLSearchParams(form) };
      const headers = { Cookie: `customer=${customer}` };
      const page = await fetch(new URL(address, origin), { headers, redirect: 'manual', ...post });
      return {
        status: page.status,
        to: page.headers.get('Location') ?? '',
        text: await page.text(),
      };
    };
  }

  function formOf(quantities: Record<string, number>) {
    const fields = Object.entries(quantities).map(
      ([name, n]) => [`quantity:${name}`, `${n}`] as const,
    );
    return { key: randomUUID(), ...Object.fromEntries(fields) };
  }

  async function reserve(quantities: Record<string, number>) {
    const visit = browser();
    const { to: basket, text } = await visit('/baskets', formOf(quantities));
    const id = /baskets\/(.*)/.exec(basket)?.[1] ?? assert.fail(text);
    await example.client.awaitTurn(id, { longestMs: 60_000 });
    return { visit, basket, id };
  }

  async function pay(quantities: Record<string, number>, by = 'card') {
    const buyer = await reserve(quantities);
    const { to, text } = await buyer.visit(`${buyer.basket}/pay`, ADDRESS);
    const session = standIn.sessions.get(to.split('/').at(-1) ?? '') ?? assert.fail(text);
    return { ...buyer, session, back: (await buyer.visit(to, { by })).to };
  }

  /** Three tickets of 20.00. */
  async function tickets() {
    const { visit, basket, id, session } = await pay({ Stall: 3 });
    await visit(basket);
    const order = (await example.client.checkout(id)).lines[0]?.order_number ?? assert.fail();
    const payment_intent = session.payment_intent as string;
    const refunds = () => standIn.refunds.filter((one) => one.payment_intent === payment_intent);
    return {
      ...{ visit, basket, id, order, session, payment_intent, refunds },
      cancel: () => example.client.cancel(order, { quantity: 1, restock: true }),
      byHand: (amount: number) =>
        connectToStripe(keys.STRIPE_SECRET_KEY, keys.STRIPE_STAND_IN_PORT).refunds.create({
          payment_intent,
          amount,
        }),
      /** Waits until the shop has closed this number of debts, and compares the refunds. */
      async expect(closed: number, amounts: number[]) {
        const ours = async () => (await records.refunds.keys()).filter((key) => key.startsWith(id));
        await until(`${closed} debts are closed`, async () => (await ours()).length === closed);
        assert.deepEqual(
          refunds().map(({ amount }) => amount),
          amounts,
        );
      },
    };
  }

  async function problemsOf(id: string): Promise<string> {
    const keys = (await records.problems.keys()).filter((key) => key.startsWith(id));
    return (await Promise.all(keys.map((key) => records.problems.get(key)))).join('\n');
  }

  const failWith =
    (status: number, isMade = false) =>
    (work: () => object): never => {
      if (isMade) work();
      throw new ApiError(status, `status ${status}`);
    };

  suite('the shop', () => {
    before(async () => {
      const store = example.client;
      const inArenaAnd = (name: string) => ({
        uses: [POOL, name].map((name) => ({ name, quantity: 1 })),
      });
      await store.changeProducts('test', [
        { action: 'add-pool', name: POOL, quantity: 1000, queue: true },
        { action: 'add-pool', name: 'Terrace', quantity: 9, opens_at: '2099-07-01T08:00:00Z' },
        { action: 'add-pool', name: 'Lounge', quantity: 0 },
        { action: 'add-pool', name: 'Matinee', quantity: 9 },
        add('Stall', '20.00'),
        add('Noon', '0', inArenaAnd('Matinee')),
        add('Sticker', '0.49'),
        add('Guest', '0'),
        add('Throne', '600000.00'),
        add('Last', '20.00', { quantity: 1 }),
        add('Lark', '20.00', { closes_at: '2020-01-01T00:00:00Z' }),
        add('Sofa', '20.00', { quantity: 0 }),
        add('Encore', '20.00', { opens_at: '2099-01-08T09:00:00Z' }),
        add('Sun', '20.00', { opens_at: '2099-01-08T09:00:00Z', ...inArenaAnd('Terrace') }),
        add('Vip', '20.00', inArenaAnd('Lounge')),
        ...PINS.map((name) => add(name, '1.00')),
      ]);
      const now = (await store.get('/events', { query: { after: 'now' } })).next;
      await records.cursors.set('feed', now ?? assert.fail());
      standIn.gate.run = (route, parameters, work) => {
        calls.push(route);
        const payment = route === 'POST /v1/refunds' && /pi_\w+/.exec(parameters)?.[0];
        const fault = faults.get(payment);
        faults.delete(payment);
        return fault ? fault(work) : work();
      };
      keys = await standIn.listen();
      const evenings = [{ pool: 'Matinee', starts: '2020-01-08T11:00Z' }];
      writeFileSync(`${data}.json`, JSON.stringify({ evenings }));
      env = {
        ...example.env,
        ...keys,
        SHOP_PORT: new URL(origin).port,
        SHOP_URL: `${origin}/tickets`,
        SHOP_ZONE: 'Europe/Berlin',
        SHOP_DATA: data,
        SHOP_POOL: POOL,
        SHOP_MOST_PLACES: String(PINS.length),
        SHOP_PROGRAMME: `${data}.json`,
      };
      shop = new ShopProcess(env);
      await shop.start();
    });

    after(async () => {
      standIn.server.close().closeAllConnections();
      await shop.stop();
    });

    test('waits after status 429, and does not read the session that it has just made', async () => {
      const { visit, basket } = await reserve({ Stall: 1 });
      standIn.server.prependOnceListener('request', () => {
        for (let i = 0; i < 25; i++)
          standIn.gate.pass('POST /v1/checkout/sessions', '', '', Object);
      });
      assert.match((await visit(`${basket}/pay`, ADDRESS)).to, /pay\/cs_test/);
      assert.deepEqual(calls, Array<string>(26).fill('POST /v1/checkout/sessions'));
    });

    suite('with many buyers', { concurrency: true }, () => {
      test('offers only what is on sale, and names times in its zone', async () => {
        await reserve({ Last: 1 });
        const visit = browser();
        const page = await until('the figure of reserved units has caught up', async () => {
          const { status, text } = await visit('/tickets/');
          assert.equal(status, 200);
          return text.includes('All are reserved') && text;
        });
        const sections = page.split('<h2>');
        const look = (name: string) => {
          const section = sections.find((text) => text.includes(`>${name}<`)) ?? '';
          const row = section.split('<tr>').find((text) => text.includes(`>${name}<`)) ?? '';
          const [heading, note] = [/^(.*?)<\/h2>/.exec(section), /<small>(.*)<\/small>/.exec(row)];
          return [heading?.[1], note?.[1], row.includes('<input')];
        };
        const january = 'Thursday, 8 January 2099 at 10:00 CET';
        assert.deepEqual(['Stall', 'Last', 'Sofa', 'Vip', 'Lark', 'Encore', 'Sun'].map(look), [
          [undefined, undefined, true],
          ['Waiting list', 'All are reserved. Some may become free.', true],
          ['Waiting list', 'Sold out', true],
          ['Waiting list', 'Sold out', true],
          ['Not on sale', 'No longer on sale', false],
          ['Not on sale', `On sale from ${january}`, false],
          ['Not on sale', 'On sale from Wednesday, 1 July 2099 at 10:00 CEST', false],
        ]);
        const early = await visit('/baskets', formOf({ Encore: 1 }));
        assert.ok(early.text.includes(`are on sale from ${january}`));
        assert.match((await visit('/baskets', formOf({ Lark: 1 }))).text, /no longer on sale/);
      });

      test('keeps the path of its address, whether a proxy passes it on or not', async () => {
        const { visit, basket, id, back } = await pay({ Stall: 1 });
        assert.deepEqual([basket, back], [`/tickets/baskets/${id}`, origin + basket]);
        for (const path of ['/', '/tickets', '/tickets/', basket, `/baskets/${id}`]) {
          const { status, text } = await visit(path);
          assert.equal(status, 200);
          assert.deepEqual(text.match(/(\w+ )?(href|action)="\/[^"]*"/g), [
            'base href="/tickets/"',
          ]);
        }
        assert.match((await fetch(origin)).headers.get('Set-Cookie') ?? '', /Path=\/tickets$/);
        const wrong = new ShopProcess({ ...env, SHOP_URL: `${origin}/?shop=2` });
        await assert.rejects(wrong.start(), /SHOP_URL must be like/);
        for (const password of ['top#secret', '1/secret', '1?secret']) {
          const SHOP_SMTP_URL = `smtp://127.0.0.1:${password}@127.0.0.1:1`;
          const mailing = new ShopProcess({ ...env, SHOP_SMTP_URL, SHOP_MAIL_FROM: 'a@b.test' });
          await assert.rejects(mailing.start(), /Error: SHOP_SMTP_URL must be like/);
          assert.doesNotMatch(mailing.errors, /secret/);
        }
      });

      test('lets only the buyer return tickets or give up a basket', async () => {
        const [bought, reserved, other] = [await tickets(), await reserve({ Stall: 1 }), browser()];
        const back = `${bought.basket}/return?ticket=${bought.order}-1`;
        assert.equal((await other(back, {})).status, 403);
        const copy = { key: randomUUID(), address: 'eve@example.org' };
        assert.equal((await other(`${bought.basket}/mail`, copy)).status, 403);
        assert.equal((await reserved.visit(`${reserved.basket}/mail`, copy)).status, 404);
        assert.equal((await fetch(origin + back)).status, 403);
        assert.equal((await other(`${reserved.basket}/abandon`, {})).status, 403);
        assert.doesNotMatch((await other(bought.basket)).text, /Return this|ada@/);
        assert.doesNotMatch((await other(reserved.basket)).text, /Give up/);
        assert.deepEqual(await example.client.refunds(bought.order), []);
        assert.equal((await bought.visit(back, {})).status, 303);
        assert.equal((await reserved.visit(`${reserved.basket}/abandon`, {})).status, 303);
      });

      test('takes back only unused tickets, once, for what they are still worth', async () => {
        const [store, bought] = [example.client, await tickets()];
        const back = (unit: number) => `${bought.basket}/return?ticket=${bought.order}-${unit}`;
        const [first, second] = (await store.orderTickets(bought.order)).map(({ code }) => code);
        for (const code of [first, second]) await store.admit(code ?? '', POOL);
        await store.undoAdmission(second ?? '', POOL);
        for (const unit of [1, 2]) {
          assert.match((await bought.visit(back(unit), {})).text, /has been used/);
        }
        await until('the shop offers only the third', async () => {
          return (await bought.visit(bought.basket)).text.match(/Return this/g)?.length === 1;
        });
        assert.equal((await bought.visit(back(2))).status, 409);
        assert.equal((await bought.visit(back(4), {})).status, 404);

        await store.refund(bought.order, { quantity: 0, amount: '15.00' });
        await bought.expect(1, [1500]);
        assert.match((await bought.visit(back(3))).text, /get €15\.00/);
        const clicks = await Promise.all([1, 2].map(() => bought.visit(back(3), {})));
        assert.deepEqual([clicks[0]?.status, clicks[1]?.status], [303, 303]);
        await bought.expect(2, [1500, 1500]);
      });

      test('takes no ticket back once its evening has begun', async () => {
        const [customer, lines] = [randomUUID(), [{ name: 'Noon', quantity: 1 }]];
        const { id } = await example.client.createCheckout({ customer, lines, wait: true });
        await example.client.awaitTurn(id, { longestMs: 60_000 });
        const [visit, basket] = [browser(customer), `/baskets/${id}`];
        await example.client.confirm(id); // The shop itself no longer sells it.
        const { text } = await visit(basket);
        assert.match(text, /Wednesday, 8 January 2020 at 12:00/);
        assert.doesNotMatch(text, /Return this/);
        const order = (await example.client.checkout(id)).lines[0]?.order_number;
        assert.match((await visit(`${basket}/return?ticket=${order}-1`, {})).text, /have ended/);
      });

      test('needs an address, gives a replaced code only to the buyer, and erases', async () => {
        const { visit, basket, id } = await reserve({ Guest: 1 });
        const form = { address: `${randomUUID()}@example.org` };
        const wrong = { address: `${form.address}\r\nBcc: eve@example.org` };
        assert.equal((await visit(`${basket}/pay`, wrong)).status, 400);
        await visit(`${basket}/pay`, form);
        await visit(basket);
        await until('they are mailed', () => records.mails.get(id));
        const [old] = await example.client.checkoutTickets(id);
        const { code } = await example.client.replaceTicket(old?.order_number ?? -1, 1);

        const hasCode = (text: string) => text.replaceAll('-', '').includes(code);
        const { status, text } = await browser()(basket);
        assert.deepEqual([status, hasCode(text)], [200, false]);
        const mails = async () => (await records.mails.keys()).filter((key) => key.startsWith(id));
        const mailed = async (kind: string) => {
          const key = await until(kind, async () => (await mails()).find((k) => k.includes(kind)));
          return readable((await records.mails.get(key)) ?? '');
        };
        assert.ok(!hasCode(await mailed('news')));
        await visit(`${basket}/mail?replaced=1`, { ...form, key: randomUUID() });
        assert.ok(hasCode(await mailed('copy')));

        assert.equal((await visit('/erase', {})).status, 200);
        assert.deepEqual([await records.addresses.get(id), await mails()], [undefined, []]);
        assert.match((await visit(basket)).text, /<svg/);
      });

      test('refuses a total that Stripe would refuse, and keeps no seats for it', async () => {
        for (const [name, quantity] of Object.entries({ Sticker: 1, Throne: 2 })) {
          const customer = randomUUID();
          const { status, text } = await browser(customer)(
            '/baskets',
            formOf({ [name]: quantity }),
          );
          assert.equal(status, 400);
          assert.match(text, /from €0\.50/);
          assert.equal((await example.client.checkouts({ customer }))[0]?.state, 'released');
        }
      });

      test('counts the unpaid baskets of a visitor together', async () => {
        const { visit } = await reserve(Object.fromEntries(PINS.map((pin) => [pin, 1])));
        const { status, text } = await visit('/baskets', formOf({ Stall: 1 }));
        assert.deepEqual([status, text.includes('at most 101 seats')], [409, true]);
      });

      test('gives free tickets without Stripe', async () => {
        const { visit, basket, id } = await reserve({ Guest: 2 });
        assert.equal((await visit(`${basket}/pay`, ADDRESS)).to, basket);
        assert.equal((await visit(basket)).text.match(/<b>Guest · €0\.00</g)?.length, 2);
        await until('they are mailed', () => records.mails.get(id));
      });

      test('sells a basket with more lines than Stripe takes', async () => {
        const { visit, basket, id, session } = await pay(
          Object.fromEntries(PINS.map((pin) => [pin, 1])),
        );
        assert.equal(session.amount_total, 10_100);
        assert.equal((await visit(basket)).text.match(/Return this/g)?.length, 101);
        const mail = await until('they are mailed', () => records.mails.get(id));
        assert.match(readable(mail), /your other 91:/);
      });

      test('frees the seats after a failed transfer, and tells the buyer', async () => {
        const { visit, basket, id } = await pay({ Stall: 1 }, 'failing bank');
        await until(
          'it is released',
          async () => (await example.client.checkout(id)).state === 'released',
        );
        assert.match((await visit(basket)).text, /Your payment has failed/);
      });

      test('counts refunds by hand, and notes them', async () => {
        const bought = await tickets();
        await bought.byHand(2500);
        await bought.cancel();
        await until('it is noted', async () => /pays 0\.00,/.test(await problemsOf(bought.id)));
        await bought.cancel();
        await bought.expect(1, [2500, 1500]);
        await bought.cancel();
        await bought.expect(2, [2500, 1500, 2000]);
        assert.match(await problemsOf(bought.id), /pays 15\.00, not 20\.00/);
      });

      test('cancels all tickets after a whole refund by hand, also exchanged ones', async () => {
        const [store, bought] = [example.client, await tickets()];
        const [first] = await store.orderTickets(bought.order);
        await store.admit(first?.code ?? '', POOL);
        await store.exchange(bought.order, { units: [2], lines: [{ name: 'Stall', quantity: 1 }] });
        await bought.byHand(6000);
        const page = async () => (await bought.visit(bought.basket)).text;
        await until('no ticket is valid', async () => /None of them is valid/.test(await page()));
        // A page that is made during a cancellation can have the ticket's state without its refund.
        const text = await page();
        assert.equal(text.match(/Back in the way that you paid/g)?.length, 3, text);
        await until('the exchange and three cancellations are mailed', async () => {
          const keys = await records.mails.keys();
          return keys.filter((key) => key.startsWith(`${bought.id}-news`)).length === 4;
        });
        await bought.expect(0, [6000]);
        assert.equal(await problemsOf(bought.id), '');
      });

      test('cancels all tickets after a lost dispute, for no money', async () => {
        const { id, order, session } = await tickets();
        standIn.closeDispute(session, 6000, 'lost');
        await until('the tickets are cancelled', async () =>
          (await example.client.checkoutTickets(id)).every(({ state }) => state === 'cancelled'),
        );
        assert.deepEqual(
          (await example.client.refunds(order)).map(({ quantity, amount }) => [quantity, amount]),
          [[3, '0.00']],
        );
      });

      test('notes a refund that fails later, and counts none that has failed', async () => {
        const bought = await tickets();
        const { id } = await bought.byHand(2000);
        standIn.failRefund(bought.refunds()[0] ?? assert.fail());
        assert.match(await until('it is noted', () => problemsOf(id)), /of 20\.00 .* has failed/);
        await bought.cancel();
        await bought.expect(1, [2000, 2000]);
      });

      for (const status of [400, 402, 404]) {
        test(`leaves a refund with status ${status} to a person, and makes the next`, async () => {
          const bought = await tickets();
          faults.set(bought.payment_intent, failWith(status));
          await bought.cancel();
          await bought.cancel();
          await bought.expect(2, [2000]);
          assert.match(await problemsOf(bought.id), new RegExp(`status ${status}\n.*given up`));
        });
      }

      test('makes no second refund after a 500 that hid the first', async () => {
        const bought = await tickets();
        faults.set(bought.payment_intent, failWith(500, true));
        await bought.cancel();
        await bought.expect(1, [2000]);
        assert.equal(await problemsOf(bought.id), '');
      });
    });

    test('makes later refunds while a key repeats an error, and that one a day later', async () => {
      const stuck = await Promise.all(
        [500, 403].map(async (status) => {
          const bought = await tickets();
          faults.set(bought.payment_intent, failWith(status));
          await bought.cancel();
          await bought.cancel();
          await bought.expect(1, [2000]);
          await until('it is noted', async () => /tries again/.test(await problemsOf(bought.id)));
          return bought;
        }),
      );
      standIn.gate.now = () => Date.now() + 86_400_000;
      for (const bought of stuck) {
        await bought.expect(2, [2000, 2000]);
        assert.equal(await problemsOf(bought.id), '');
      }
    });

    test('finds a payment whose callbacks never come', async (t) => {
      const { visit, basket, id } = await reserve({ Stall: 1 });
      const { to } = await visit(`${basket}/pay`, ADDRESS);
      await shop.stop();
      await visit(to, { by: 'card' });
      const deaf = new ShopProcess({ ...env, STRIPE_WEBHOOK_SECRET: 'whsec_other' });
      t.after(() => deaf.stop());
      await deaf.start();
      await until('it has its tickets', () => records.confirmations.get(id));
    });
  });
}
