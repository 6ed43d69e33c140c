import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { promisify } from 'node:util';
import {
  PlaceLostError,
  RefusedError,
  StoreError,
  toCents,
  ToyStore,
  type Order,
} from '../src/index.ts';
import type { ExampleStore } from './example-store.ts';
import { collect, failure, PACKAGE, until } from './support.ts';

export function realClientTests(example: ExampleStore): void {
  const add = (name: string, price: string, quantity: number) =>
    example.client.changeProducts('test', [
      { action: 'add', name, price, quantity, restock: 'never' },
    ]);

  test('the first sale of the documents runs', async () => {
    const { addresses, ca, token } = example;
    const parts = readFileSync(`${PACKAGE}example/first-sale.ts`, 'utf8').split(
      "'http://127.0.0.1:12503'",
    );
    assert.equal(parts.length, 2);
    const code = parts.join(
      JSON.stringify([addresses, { ca, token, timeoutMs: 60_000 }]).slice(1, -1),
    );
    const args = ['--input-type=module-typescript', '-e', code];
    const { stdout } = await promisify(execFile)('node', args, { cwd: `${PACKAGE}example` });
    assert.match(stdout, /^Please pay 31\.98\nYour order has the number \d+\n$/);
  });

  test('the counter sells, exchanges, calls off and pays out, and the takings add up', async () => {
    const [store, group, paid_by] = [example.client, 'Lear & Co', 'till 7'];
    const ticket = { action: 'add', group, quantity: 9, listed: false } as const;
    const uses = [{ name: 'Heath', quantity: 1 }];
    await store.changeProducts('test', [
      { action: 'add-pool', name: 'Heath', group, quantity: 3, starts_at: '2099-01-01T19:00:00Z' },
      { ...ticket, name: 'King', price: '30.00', uses },
      { ...ticket, name: 'Fool', price: '10.50', uses },
    ]);
    assert.deepEqual(await store.seller(), { currency: 'EUR', zone: 'America/New_York' });
    const members = [...(await store.pools({ group })), ...(await store.products({ group }))];
    assert.equal(members.map(({ name }) => name).join(), 'Heath,King,Fool');

    const basket = { lines: [{ name: 'King', quantity: 3 }], confirm: true, paid_by };
    const order = (await store.createCheckout(basket)).lines[0]?.order_number ?? assert.fail();
    const details = { units: [1], lines: [{ name: 'Fool', quantity: 1 }], paid_by };
    const wrong = store.exchange(order, { ...details, expected_difference: '0' });
    assert.equal((await failure(RefusedError, wrong)).refusal.reason, 'price_changed');
    const made = await store.exchange(order, { ...details, expected_difference: '-19.50' });
    assert.deepEqual(
      [made.difference, made.checkout.exchange_of, made.cancellation.exchanged_for],
      ['-19.50', order, made.checkout.id],
    );
    const refund = await store.refund(order, { quantity: 0, amount: '2.00', paid_by });
    assert.equal(refund.pay_back, false);
    const values = (await store.orderTickets(order)).map(({ value }) => value);
    assert.deepEqual(values, ['0.00', '29.00', '29.00']);

    const { orders, owed } = await store.callOff('Heath', { fair_share: true });
    assert.deepEqual([orders, owed, (await store.payouts(order)).owed], [2, '68.50', '58.00']);
    assert.equal((await store.payOut(order, { paid_by })).amount, '58.00');
    // In this zone, midnight is hours away.
    const zone = Math.abs(new Date().getUTCHours() - 12) < 6 ? 'UTC' : 'Pacific/Fiji';
    const till = (await store.takings({ zone })).find((row) => row.paid_by === paid_by);
    assert.deepEqual(till, { paid_by, revenue: '100.50', refunded: '90.00', net: '10.50' });
  });

  test('the store needs its authority and a token', async () => {
    const { addresses, ca, token } = example;
    const tux = { name: 'Tux', quantity: 1 };
    const timeoutMs = 60_000;
    const untrusted = await failure(
      StoreError,
      new ToyStore(addresses, { token, timeoutMs }).buy(tux),
    );
    assert.match(untrusted.message, /ca\.pem/);
    const anonymous = new ToyStore(addresses, { ca, timeoutMs });
    assert.equal((await failure(StoreError, anonymous.product('Tux'))).status, 401);
  });

  test('a total that no number can hold stays exact, from the basket to the report', async () => {
    const store = example.client;
    const names = Array.from({ length: 33 }, (_, i) => `Yacht/${i} + 100% "é"?`);
    await store.changeProducts(
      'test',
      names.map((name) => ({ action: 'add', name, price: '9999999.99', quantity: 999_999 })),
    );
    const lines = names.map((name) => ({ name, quantity: 999_999 }));
    const total = '329999669670000.33';
    assert.notEqual(Number(total).toFixed(2), total);
    const { refusal } = await failure(
      RefusedError,
      store.createCheckout({ lines, expected_total: '329999669670000.32' }),
    );
    assert.equal(refusal.reason === 'price_changed' && refusal.total, total);

    const { id } = await store.createCheckout({ lines, expected_total: total, customer: 'a&b =' });
    assert.ok(((await store.extend(id, 3600)).expires_in ?? 0) > 600);
    const { name, order_number } = (await store.confirm(id)).lines[0] ?? assert.fail();
    assert.deepEqual(
      (await store.checkouts({ customer: 'a&b =' })).map((one) => one.total),
      [total],
    );
    assert.equal((await store.product(name)).price, '9999999.99');

    const cancelled = await store.cancel(order_number, { quantity: 1, restock: false });
    assert.deepEqual(await store.refunds(order_number), [cancelled]);
    const order = await store.order(order_number);
    assert.deepEqual(
      [order.unit_price, order.cancelled, cancelled.amount],
      ['9999999.99', 1, '9999999.99'],
    );
    assert.deepEqual(
      (await store.report({ by: 'product' })).find((row) => row.name === name),
      {
        name,
        sold: 999_999,
        cancelled: 1,
        revenue: '9999989990000.01',
        refunded: '9999999.99',
        net: '9999979990000.02',
      },
    );
  });

  test('a ticket is admitted, undone, replaced and refunded, and the feed shows it', async () => {
    const store = example.client;
    const uses = [{ name: 'Gala', quantity: 4 }];
    await store.changeProducts('test', [
      { action: 'add-pool', name: 'Gala', quantity: 500 },
      { action: 'add', name: 'Table', price: '10.10', quantity: 500, uses },
    ]);
    const after = (await store.get('/events', { query: { after: 'now' } })).next;
    const basket = { lines: [{ name: 'Table', quantity: 101 }], confirm: true };
    const { id, lines } = await store.createCheckout(basket);
    const order = lines[0]?.order_number ?? assert.fail();
    const refusal = async (call: Promise<unknown>) => (await failure(RefusedError, call)).refusal;

    const tickets = await store.checkoutTickets(id);
    assert.equal(tickets.length, 101, 'all pages are read');
    assert.deepEqual(await store.orderTickets(order), tickets);
    const { code } = tickets[0] ?? assert.fail();
    const typed = await store.ticket(code.toLowerCase().replace(/..../g, '$& '));
    const worth = { value: '10.10', shop_took: '10.10', staff_took: '0.00' };
    assert.deepEqual({ ...typed, ...worth }, tickets[0], 'only a list has the value');
    assert.equal((await failure(StoreError, store.admit('a/b?', 'Gala'))).status, 404);

    const admitted = await store.admit(code, 'Gala', { key: 'scan' });
    assert.equal(admitted.places, 4);
    assert.deepEqual(await store.admit(code, 'Gala', { key: 'scan' }), admitted);
    const copy = await refusal(store.admit(code, 'Gala'));
    assert.equal(copy.reason === 'already_admitted' && copy.ticket?.admissions[0]?.by, 'shop');
    await until('it is counted', async () => (await store.admissionCount('Gala')).places === 4);
    assert.deepEqual((await store.undoAdmission(code, 'Gala')).admissions, []);
    assert.notEqual((await store.replaceTicket(order, 1)).code, code);
    const old = await refusal(store.ticket(code));
    assert.equal(old.reason === 'replaced' && old.ticket.code, code);

    const first = { quantity: 1, restock: false, units: [1] };
    const used = await refusal(store.refund(order, first));
    assert.equal(used.reason, 'already_admitted');
    const money = { quantity: 0, amount: '0.30', once: 'interval' } as const;
    const refunds = [
      await store.refund(order, { ...first, if_unused: false, pay_back: false }),
      await store.refund(order, money),
      await store.refund(order, { quantity: 1, restock: true }),
    ];
    assert.deepEqual(
      refunds.map(({ amount, pay_back }) => `${amount} ${pay_back}`),
      ['10.10 false', '0.30 true', '10.10 true'],
    );
    assert.deepEqual(await store.refunds(order), refunds);
    assert.equal((await refusal(store.refund(order, money))).reason, 'already_refunded');
    const much = await refusal(store.refund(order, { quantity: 0, amount: '1000' }));
    assert.equal(much.reason === 'too_much' && much.remaining_amount, '999.60');

    const events = await collect(store.allEvents({ after, follow: false }));
    const steps = ['ticket.admitted', 'ticket.undone', 'ticket.replaced'];
    assert.deepEqual(
      events.slice(-6).map((e) => (e.type === 'order.refunded' ? toCents(e.data.amount) : e.type)),
      [...steps, 'order.cancelled', 30n, 'order.cancelled'],
    );
    const streamed = [];
    const stream = store.stream('/streams/events', { query: { after } });
    for await (const { data } of stream) {
      if (streamed.push(data) === events.length) break;
    }
    assert.deepEqual(streamed, events);
  });

  test('a waiting checkout gets its turn when another is released', async () => {
    const store = example.client;
    await store.changeProducts('test', [
      { action: 'add-pool', name: 'Box', quantity: 1, queue: true },
      {
        action: 'add',
        name: 'Seat',
        price: '0',
        quantity: 9,
        uses: [{ name: 'Box', quantity: 1 }],
      },
    ]);
    const join = (customer: string) =>
      store.createCheckout({ customer, wait: true, lines: [{ name: 'Seat', quantity: 1 }] });
    const first = await store.awaitTurn((await join('first')).id);
    const second = await join('second');
    assert.equal((await failure(RefusedError, store.confirm(second.id))).refusal.reason, 'waiting');
    const [turn] = await Promise.all([
      store.awaitTurn(second.id, { longestMs: 60_000 }),
      store.release(first.id),
    ]);
    assert.equal(turn.state, 'reserved');
  });

  test('pages, tags, streams and the routes without an envelope work', async () => {
    const store = example.client;
    const names = (list: { name: string }[]) => list.map(({ name }) => name);
    assert.deepEqual(
      names(await collect(store.list('/products', { query: { limit: 5 } }))),
      names((await store.products()).filter(({ listed }) => listed !== false)),
    );
    const path = { name: 'Whale' };
    const { headers, body } = await store.get('/products/{name}', { path });
    assert.equal(
      await store.getIfChanged('/products/{name}', String(headers.etag), { path }),
      undefined,
    );
    assert.deepEqual((await store.getIfChanged('/products/{name}', '"0"', { path }))?.body, body);
    assert.equal((await store.get('/status')).body.role, 'frontend');
    assert.ok('paths' in (await store.get('/openapi')).body);

    const stream = store.stream('/streams/products');
    const { value } = await stream.next();
    assert.equal(value?.event === 'products' && value.data.products[0]?.price, '15.99');
    await stream.return();

    const lost = await failure(
      PlaceLostError,
      collect(store.allEvents({ after: '0-0-ffffffffffffffff' })),
    );
    assert.deepEqual(lost.restores, []);
  });

  test('purchases and the feed go on, each once, while the leader and a front end are killed', async () => {
    const { addresses, ca, token } = example;
    const store = new ToyStore([...addresses].reverse(), { ca, token, timeoutMs: 60_000 });
    await add('Owl', '1.10', 1_000_000);
    const after = (await store.get('/events', { query: { after: 'now' } })).next;
    const [bought, seen]: [number[], Order[]] = [[], []];
    const done = new AbortController();
    let buying = true;
    const buyers = Array.from({ length: 3 }, async () => {
      while (buying) bought.push(await store.buy({ name: 'Owl', quantity: 1 }));
    });
    const reader = assert.rejects(
      async () => {
        for await (const event of store.allEvents({ after, signal: done.signal })) {
          if (event.type === 'order.placed') seen.push(event.data);
        }
      },
      { name: 'AbortError' },
    );
    const progress = (from = bought.length) =>
      until('more is bought', () => bought.length >= from + 10);

    const killed: string[] = [];
    try {
      await progress();
      killed.push(await example.killLeader());
      await progress();
      const { node, pid } = (await store.get('/status')).body;
      process.kill(pid, 'SIGKILL');
      killed.push(node);
      await progress();
      buying = false;
      await Promise.all(buyers);
      await until('the feed has all orders', () => seen.length >= bought.length);
    } finally {
      buying = false;
      done.abort();
      await example.toyctl('start', ...killed);
    }
    await reader;
    assert.deepEqual(
      seen.map(({ number }) => number),
      bought.sort((a, b) => a - b),
    );
    assert.equal((await store.product('Owl')).quantity, 1_000_000 - bought.length);
  });
}
