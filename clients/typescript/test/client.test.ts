// The client against front ends that follow a script, for what a real store does only by chance.

import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { suite, test } from 'node:test';
import {
  fromCents,
  PlaceLostError,
  RefusedError,
  StoreError,
  toCents,
  ToyStore,
  UnavailableError,
  UnknownOutcomeError,
} from '../src/index.ts';
import {
  collect,
  error,
  failure,
  frontEnd,
  hang,
  hangUp,
  nobody,
  ok,
  PACKAGE,
  reply,
  until,
  type Step,
} from './support.ts';

const tux = { name: 'Tux', quantity: 1 };
const bought = ok({ order_number: 7 });
const noStock = error(409, {
  reason: 'out_of_stock',
  lines: [{ name: 'Tux', wanted: 1, available: 0 }],
});
/** No pause fits after this answer, so a call ends without waiting for its limit. */
const downForLong = error(503, {}, { 'Retry-After': '3600' });
const patient = { timeoutMs: 60_000 };
const event = (id: string) => ({ id, type: 'order.placed', data: {} });
const next = (after: string) => ({ Link: `</x?limit=1&after=${after}>; rel="next"` });

suite('retries', { concurrency: true }, () => {
  test('a call-off is repeated until it is done, and a front end may work on it for long', async (t) => {
    const slow: Step = (...both) =>
      setTimeout(ok({ done: false, amount: 5, number: 9 }), 3_200, ...both);
    const front = await frontEnd(t, slow, error(503), ok({ done: true, amount: 7.5 }));
    const store = new ToyStore([front.url, await nobody(t)], patient);
    const amounts: string[] = [];
    const onProgress = ({ amount }: { amount: string }) => amounts.push(amount);
    const { amount } = await store.callOff('A b', { fair_share: true }, { onProgress });
    assert.deepEqual([...amounts, amount], ['5.00', '7.50']);
    assert.deepEqual(
      front.requests.map(({ url, body }) => url + body),
      ['', ',"number":9', ',"number":9'].map(
        (more) => `/pools/A%20b/call-off{"fair_share":true${more}}`,
      ),
    );
  });

  test('each attempt has the proof of a purchase, and its refusal is final', async (t) => {
    const proof = '0123456789abcdef';
    const wrong = error(409, { reason: 'wrong_order' });
    const sold = ok({ order_number: 7 }, { 'Order-Proof': proof });
    const front = await frontEnd(t, sold, hangUp, wrong);
    const store = new ToyStore(front.url, patient);
    assert.deepEqual(await store.purchase(tux), { order_number: 7, proof });
    const exchange = store.exchange(7, { units: [1], lines: [tux] }, { proof });
    assert.equal((await failure(RefusedError, exchange)).refusal.reason, 'wrong_order');
    const sent = front.requests.map((request) => request.proof);
    assert.deepEqual(sent, [undefined, proof, proof]);
  });

  test('each page of the tickets of an order is read with its proof', async (t) => {
    const proof = '0123456789abcdef';
    const first = ok([{ unit: 1 }], { Link: '</orders/7/tickets?after=7-1>; rel="next"' });
    const wrong = error(409, { reason: 'wrong_order' });
    const front = await frontEnd(t, first, ok([{ unit: 2 }]), wrong, ok([]));
    const store = new ToyStore(front.url, patient);
    assert.deepEqual(await store.orderTickets(7, { proof }), [{ unit: 1 }, { unit: 2 }]);
    const refused = await failure(RefusedError, store.orderTickets(7, { proof }));
    assert.equal(refused.refusal.reason, 'wrong_order');
    await store.orderTickets(7);
    const sent = front.requests.map((request) => request.proof);
    assert.deepEqual(sent, [proof, proof, proof, undefined]);
  });

  test('an order has its cancelled units, also if the first answer lacks them', async (t) => {
    const order = { number: 7, ...tux };
    const units = ok([{ order_number: 7, quantity: 1 }]);
    const front = await frontEnd(t, ok(order), units, ok(order), ok([]));
    const store = new ToyStore(front.url, patient);
    assert.deepEqual(await store.order(7), { ...order, cancelled: 1 });
    assert.deepEqual(await store.order(7), { ...order, cancelled: 0 });
    assert.equal(front.requests[1]?.url, '/cancelled-units?orders=7');
  });

  test('the summary of a product is the query that the cache answers', async (t) => {
    const front = await frontEnd(t, ok({ name: 'A b', price: 15.99, quantity: 3 }));
    const summary = await new ToyStore(front.url, patient).productSummary('A b');
    assert.deepEqual(summary, { name: 'A b', price: '15.99', quantity: 3 });
    assert.equal(front.requests[0]?.url, '/products/A%20b');
  });

  test('the errors of a second copy of the client are instances of their classes', async () => {
    const copy = `${PACKAGE}src/errors.ts?second`;
    const other = (await import(copy)) as { UnavailableError: typeof UnavailableError };
    class OwnError extends StoreError {}
    const classes = [Error, StoreError, UnavailableError, RefusedError, OwnError];
    const kinds = (value: unknown) => classes.filter((one) => value instanceof one);
    assert.notEqual(other.UnavailableError, UnavailableError);
    assert.deepEqual(kinds(new other.UnavailableError('')), [Error, StoreError, UnavailableError]);
    assert.deepEqual(kinds(new OwnError('')), [Error, StoreError, OwnError]);
    assert.deepEqual([null, 'text', { name: 'StoreError' }].flatMap(kinds), []);
  });

  test('an exchange that is refused after a lost attempt may still happen', async (t) => {
    const store = new ToyStore((await frontEnd(t, hangUp, noStock)).url, patient);
    await failure(UnknownOutcomeError, store.exchange(7, { units: [1], lines: [tux] }));
  });

  test('a write goes from address to address with one key, and the next call stays there', async (t) => {
    const fronts = await Promise.all(
      [hangUp, error(503), reply(502, 'proxy'), error(429), bought].map((step) =>
        frontEnd(t, step),
      ),
    );
    const store = new ToyStore([await nobody(t), ...fronts.map(({ url }) => url)], patient);
    assert.equal(await store.buy(tux), 7);
    const keys = fronts.flatMap(({ requests }) => requests.map(({ key }) => key));
    assert.equal(new Set(keys).size, 1);
    assert.match(String(keys[0]), /^[0-9a-f-]{36}$/);
    await store.buy(tux);
    const arrivals = fronts.map(
      ({ requests }) => requests.find(({ key }) => key !== keys[0])?.time ?? Infinity,
    );
    assert.equal(arrivals.indexOf(Math.min(...arrivals)), 4);
  });

  test('Retry-After holds, also if another address has failed since', async (t) => {
    const busy = await frontEnd(t, error(503, {}, { 'Retry-After': '1' }), bought);
    await new ToyStore([busy.url, await nobody(t)], patient).buy(tux);
    const [first, second] = busy.requests;
    assert.ok(first && second && second.time - first.time >= 1000);
  });

  test("Retry-After can be a date, which counts by the sender's clock", async (t) => {
    const Date = 'Sun, 06 Nov 1994 08:49:37 GMT';
    for (const headers of [
      { 'Retry-After': 'Sun, 06 Nov 1994 09:49:37 GMT', Date },
      { 'Retry-After': 'Sunday, 06-Nov-94 09:49:37 GMT', Date },
      { 'Retry-After': 'Sun Nov  6 09:49:37 1994', Date },
      { 'Retry-After': '99999999999', Date },
    ]) {
      const front = await frontEnd(t, error(429, {}, headers), bought);
      await failure(UnavailableError, new ToyStore(front.url, patient).buy(tux));
    }
    for (const past of [Date, 'soon', '-3600']) {
      const front = await frontEnd(t, error(429, {}, { 'Retry-After': past }), bought);
      assert.equal(await new ToyStore(front.url, patient).buy(tux), 7);
    }
  });

  for (const addresses of [1, 2]) {
    test(`calls to ${addresses} address(es) outlast the silent loss of all kept connections`, async (t) => {
      const front = await frontEnd(t, ok([]));
      const store = new ToyStore(Array<string>(addresses).fill(front.url), { timeoutMs: 30_000 });
      for (const call of [() => store.buy(tux), () => store.report()]) {
        await Promise.all(Array.from({ length: 30 }, () => store.pools()));
        front.dropConnections();
        await call();
      }
    });
  }

  const late =
    (ms: number, step: Step): Step =>
    (...both) =>
      setTimeout(step, ms, ...both);
  const buy = (store: ToyStore) => store.buy(tux, { key: 'k' });
  const read = (store: ToyStore) => store.pools();
  const confirm = (store: ToyStore) => store.confirm('c', {}, { key: 'k' } as object);
  type Race = [string, number, (store: ToyStore) => Promise<unknown>, Step[], string];
  const races: Race[] = [
    ['a slow read', 60_000, read, [late(5_000, ok([])), hang], 'done'],
    ['a purchase that needs most of its time', 6_000, buy, [late(3_200, bought)], 'done'],
    ['a refusal after a wait in line', 9_000, buy, [late(4_000, noStock)], 'RefusedError'],
    ['two refusals', 60_000, buy, [late(8_000, noStock), noStock], 'RefusedError'],
    ['a success after a refused copy', 60_000, buy, [late(8_000, bought), noStock], 'done'],
    ['a success after a busy copy', 60_000, buy, [late(8_000, bought), downForLong], 'done'],
    ['a late copy', 60_000, buy, [late(8_000, noStock), late(3_000, bought)], 'done'],
    ['a lost copy', 60_000, buy, [late(8_000, noStock), hangUp], 'UnknownOutcomeError'],
    ['a final refusal of a copy', 3_600_000, confirm, [hang, noStock], 'RefusedError'],
  ];
  for (const [name, timeoutMs, call, steps, expected] of races) {
    test(`the only front end keeps its first attempt: ${name}`, async (t) => {
      const front = await frontEnd(t, ok([]), ...steps);
      const store = new ToyStore(front.url, { timeoutMs });
      await store.pools(patient);
      const outcome = await call(store).then(
        () => 'done',
        (thrown: Error) => thrown.name,
      );
      assert.equal(outcome, expected);
      assert.deepEqual(
        front.requests.slice(1).map(({ key }) => key),
        steps.map(() => (call === read ? undefined : 'k')),
      );
    });
  }

  test('a request on a new connection gets no copy', async (t) => {
    const front = await frontEnd(t, late(3_500, ok([])));
    await new ToyStore(front.url, patient).pools();
    assert.equal(front.requests.length, 1);
  });

  test('a front end that hangs is left, and so is one that stops within its answer', async (t) => {
    const halting: Step = (response) => response.writeHead(200).write('{"data":');
    await Promise.all(
      [hang, halting].map(async (step) => {
        const [stuck, sound] = [await frontEnd(t, step), await frontEnd(t, bought)];
        assert.equal(await new ToyStore([stuck.url, sound.url], patient).buy(tux), 7);
      }),
    );
  });

  test('a report stays at a slow front end, but leaves a silent host', async (t) => {
    const [silent, slow] = [
      await frontEnd(t, hang),
      await frontEnd(t, (...both) => setTimeout(ok([]), 3_500, ...both)),
    ];
    silent.silent = true;
    assert.deepEqual(await new ToyStore([silent.url, slow.url], patient).report(), []);
    assert.equal(slow.requests.length, 1);
  });

  test('a list follows its links past an empty page', async (t) => {
    const front = await frontEnd(t, ok([1], next('a%26b+c')), ok([], next('d')), ok([2]));
    assert.deepEqual(await new ToyStore(`${front.url}/store/`).pools(patient), [1, 2]);
    assert.deepEqual(
      front.requests.map(({ url }) => url),
      ['/store/pools', '/store/pools?after=a%26b%20c', '/store/pools?after=d'],
    );
  });

  test('awaitTurn outlasts a failure, and returns a waiting checkout when the time is up', async (t) => {
    const waiting = ok({ state: 'waiting', ahead: 0 });
    const front = await frontEnd(t, waiting, downForLong, ok({ state: 'reserved' }), waiting);
    const store = new ToyStore(front.url, patient);
    assert.equal((await store.awaitTurn('c')).state, 'reserved');
    assert.equal((await store.awaitTurn('c', { longestMs: 50 })).state, 'waiting');
  });
});

suite('outcomes', { concurrency: true }, () => {
  const calls = {
    purchase: (store: ToyStore) => store.buy(tux, { key: 'k' }),
    'confirmed basket': (store: ToyStore) =>
      store.createCheckout({ lines: [tux], confirm: true }, { key: 'k' }),
    'change of products': (store: ToyStore) => store.changeProducts('ada', [], { key: 'k' }),
    reservation: (store: ToyStore) => store.createCheckout({ lines: [tux] }, { key: 'k' }),
    confirm: (store: ToyStore) => store.confirm('c'),
    scan: (store: ToyStore) => store.admit('c', 'Friday'),
    read: (store: ToyStore) => store.product('Tux'),
  };
  const cases: [keyof typeof calls, string, Step[], new (...args: never[]) => StoreError][] = [
    ['purchase', '409', [noStock], RefusedError],
    ['purchase', '409 without a reason', [error(409)], StoreError],
    ['purchase', '503 and 409', [error(503), noStock], RefusedError],
    ['purchase', 'no answer and 409', [hangUp, noStock], UnknownOutcomeError],
    ['purchase', '504 and 409', [reply(504, 'proxy'), noStock], UnknownOutcomeError],
    ['confirmed basket', 'no answer and 409', [hangUp, noStock], UnknownOutcomeError],
    ['change of products', 'no answer and 409', [hangUp, error(409)], UnknownOutcomeError],
    ['scan', '409', [error(409, { reason: 'already_admitted' })], RefusedError],
    ['scan', 'no answer and 409', [hangUp, error(409)], UnknownOutcomeError],
    ['reservation', 'no answer and 409', [hangUp, noStock], RefusedError],
    ['confirm', 'no answer and 409', [hangUp, error(409, { reason: 'expired' })], RefusedError],
    ['confirm', 'no answer and 401', [hangUp, error(401)], UnknownOutcomeError],
    ['purchase', "no answer and a proxy's 404", [hangUp, reply(404, 'proxy')], UnknownOutcomeError],
    ['purchase', 'no answer and 422', [hangUp, error(422)], StoreError],
    ['purchase', '401', [error(401)], StoreError],
    ['purchase', '500', [error(500)], UnknownOutcomeError],
    ['purchase', '503 to the end', [downForLong], UnknownOutcomeError],
    ['purchase', '429 to the end', [error(429, {}, { 'Retry-After': '3600' })], UnavailableError],
    ['purchase', '200 without data', [reply(200, '<html>')], UnknownOutcomeError],
    ['read', '200 without data', [reply(200, {})], StoreError],
    ['read', '503 to the end', [hangUp, downForLong], UnavailableError],
  ];
  for (const [call, answers, steps, expected] of cases) {
    test(`a ${call} that gets ${answers} throws ${expected.name}`, async (t) => {
      const front = await frontEnd(t, ...steps);
      const thrown = await failure(expected, calls[call](new ToyStore(front.url, patient)));
      assert.equal(front.requests.length, steps.length);
      if (thrown instanceof UnknownOutcomeError) {
        assert.equal(thrown.key, front.requests[0]?.key);
        assert.equal(thrown.status, undefined);
      }
    });
  }

  test('a write that never had a connection has had no effect', async (t) => {
    await failure(UnavailableError, new ToyStore(await nobody(t), { timeoutMs: 300 }).buy(tux));
  });

  test('the time limit ends a request that hangs', async (t) => {
    const store = new ToyStore((await frontEnd(t, hang)).url, patient);
    await failure(UnavailableError, store.product('Tux', { timeoutMs: 200 }));
  });

  test('an abort throws its reason, unless a write may have arrived', async (t) => {
    const front = await frontEnd(t, hang);
    const store = new ToyStore(front.url, patient);
    const stop = new AbortController();
    const { signal } = stop;
    const read = failure(RangeError, store.product('Tux', { signal }));
    const write = failure(UnknownOutcomeError, store.buy(tux, { signal, key: 'k' }));
    await until('both have arrived', () => front.requests.length === 2);
    stop.abort(new RangeError());
    assert.equal((await write).cause, await read);
    await failure(RangeError, store.buy(tux, { signal }));
    assert.equal(front.requests.length, 2);
    assert.equal(getEventListeners(signal, 'abort').length, 0);
  });

  test('close ends a call that pauses, and all later ones', async (t) => {
    const front = await frontEnd(t, error(503, {}, { 'Retry-After': '3000' }));
    const store = new ToyStore(front.url, { timeoutMs: 3_600_000 });
    const write = failure(UnknownOutcomeError, store.buy(tux));
    await until('it has arrived', () => front.requests.length === 1);
    store.close();
    await write;
    assert.match((await failure(StoreError, collect(store.allEvents()))).message, /closed/);
  });

  test('a refusal narrows by its reason', async (t) => {
    const { refusal } = await failure(
      RefusedError,
      new ToyStore((await frontEnd(t, noStock)).url).buy(tux, patient),
    );
    // @ts-expect-error Only some reasons have lines.
    assert.ok(refusal.lines);
    assert.ok(refusal.reason === 'out_of_stock');
    assert.equal(refusal.lines[0]?.available, 0);
  });
});

suite('exact values', () => {
  test('money keeps all its digits in both directions, and texts are left alone', async (t) => {
    const reference = '\\","total":1.5,"price":"2';
    const json = `{"data":{"reference":${JSON.stringify(reference)},"total" : 19999999999999999.99,"net":-0.5,"ahead":3}}`;
    const front = await frontEnd(t, reply(200, json));
    const basket = { lines: [], reference, expected_total: '19999999999999999.99' };
    assert.deepEqual(await new ToyStore(front.url, patient).createCheckout(basket), {
      reference,
      total: '19999999999999999.99',
      net: '-0.50',
      ahead: 3,
    });
    assert.equal(
      front.requests[0]?.body,
      `{"lines":[],"reference":${JSON.stringify(reference)},"expected_total":19999999999999999.99}`,
    );
  });

  test('cents convert without rounding', () => {
    assert.deepEqual(['0', '0.07', '1.1', '-0.05'].map(toCents), [0n, 7n, 110n, -5n]);
    assert.deepEqual([0n, 7n, 110n, -5n].map(fromCents), ['0.00', '0.07', '1.10', '-0.05']);
    for (const wrong of ['', '1.005', '1e3', '1,50', ' 1', '01', '1.']) {
      assert.throws(() => toCents(wrong), TypeError);
    }
  });

  test('what would arrive changed is refused before anything is sent', async (t) => {
    const front = await frontEnd(t, bought);
    const store = new ToyStore(front.url);
    const wrong = [
      ...['', ' a', 'a ', 'é', 'a\nb'].map((key) => store.buy(tux, { key })),
      ...['', '.', '..', '\ud800'].map((id) => store.release(id)),
      store.checkouts({ customer: '\udc00' }),
      store.extend('c', NaN),
      store.buy(tux, { timeoutMs: Infinity }),
      // @ts-expect-error Money is a text.
      store.createCheckout({ lines: [tux], expected_total: 0.1 + 0.2 }),
      // @ts-expect-error This route needs a name.
      store.get('/products/{name}'),
    ];
    await Promise.all(wrong.map((call) => failure(TypeError, call)));
    assert.deepEqual(front.requests, []);
  });

  test('what only plain JavaScript can pass is refused too, with the name of the value', async (t) => {
    const front = await frontEnd(t, error(400));
    type Untyped = Record<
      keyof ToyStore,
      (...args: unknown[]) => Promise<never> & AsyncIterable<never>
    >;
    const store = new ToyStore(front.url) as unknown as Untyped;
    const change = (fields: object) => store.changeProducts('ada', [{ name: 'Tux', ...fields }]);
    const calls: [name: string, call: () => Promise<unknown>][] = [
      ['options', () => store.buy(tux, 'cart-9')],
      ['options', () => store.buy(tux, AbortSignal.abort())],
      ['idempotencyKey', () => store.buy(tux, { idempotencyKey: 'cart-9' })],
      ['key', () => store.buy(tux, { key: null })],
      ['signal', () => store.buy(tux, { signal: new AbortController() })],
      ['query', () => store.products({ query: { pool: 'Hall' } })],
      ['name', () => store.get('/products', { path: { name: 'Tux' } })],
      ['route', () => store.get('/products/Bär')],
      ['route', () => store.get('/products?limit=1', { query: { view: 'full' } })],
      ['ETag', () => store.getIfChanged('/products', undefined)],
      ['id', () => store.release({ id: 'c' })],
      ['name', () => store.product(['Tux', 'Whale'])],
      ['number', () => store.order(NaN)],
      ['number', () => store.order(2 ** 53)],
      ['customer', () => store.checkouts({ customer: Promise.resolve('ada') })],
      ['query', () => store.checkouts('ada')],
      ['query', () => store.report(new URLSearchParams('by=product'))],
      ['from', () => store.report({ from: new Date() })],
      ['product', () => store.report({ product: ['Tux', undefined] })],
      ['orders', () => store.get('/cancelled-units', { query: { orders: [1, null] } })],
      ['body', () => store.confirm('c', 'retry')],
      ['customer', () => store.createCheckout({ lines: [tux], customer: () => 'ada' })],
      ['lines', () => store.createCheckout({ lines: new Set([tux]) })],
      ['lines', () => store.createCheckout({ lines: [tux, undefined] })],
      ['closes_at', () => change({ closes_at: new Date('soon') })],
      ['limit', () => change({ limit: Symbol() })],
      ['options', () => store.admit('c', 'Friday', 'scan-9')],
      ['body', () => store.refund(7, '5.00')],
      ['money', () => store.refund(7, { quantity: 0, amount: 5 })],
      ['units', () => store.refund(7, { quantity: 1, units: new Set([1]) })],
      ['unit', () => store.replaceTicket(7)],
      ['options', () => store.awaitTurn('c', 5_000)],
      ['longestMs', () => store.awaitTurn('c', { longestMs: '5000' })],
      ['options', () => collect(store.allEvents('an id'))],
      ['follow', () => collect(store.allEvents({ follow: 'false' }))],
      ['onUnavailable', () => collect(store.allEvents({ onUnavailable: true }))],
    ];
    const accepted = [];
    for (const [name, call] of calls) {
      const thrown = await call().catch((error: unknown) => error);
      if (!(thrown instanceof TypeError && thrown.message.includes(name)))
        accepted.push(String(call));
    }
    assert.deepEqual(accepted, []);
    assert.deepEqual(front.requests, []);
    assert.throws(() => new ToyStore(front.url, 'a token' as never), /options/);
    assert.throws(() => new ToyStore('https://127.0.0.1', { token: 7 as never }), /a token must/);

    const time = '2027-01-08T09:00:00.000Z';
    await failure(StoreError, change({ opens_at: new Date(time), limit: undefined }));
    await failure(StoreError, store.order('7', null));
    assert.deepEqual(
      front.requests.map(({ url, body }) => body || url),
      [`{"user":"ada","changes":[{"name":"Tux","opens_at":"${time}"}]}`, '/orders/7?view=full'],
    );
  });

  test("arguments can have further fields of the caller's", async (t) => {
    const front = await frontEnd(t, ok([]));
    const { signal } = new AbortController();
    const config = { timeoutMs: 60_000, [Symbol.toStringTag]: 'Module' };
    const store = new ToyStore(front.url, config);
    const checkout = { id: 'c', state: 'reserved', lines: [tux] };
    const shared = { signal, timeoutMs: 60_000, key: 'k', user: 'ada', path: '/a', headers: {} };
    const forStripe = { signal, idempotencyKey: 'k' };
    const purchase = { ...tux, describe: () => 'a toy' };
    const post = { signal, body: tux, user: 'ada' };
    const calls = [
      () => store.get('/checkouts/{id}', { path: checkout }),
      () => store.awaitTurn('c', shared),
      () => collect(store.allEvents({ ...shared, follow: false })),
      () => store.products(shared),
      () => store.product('Tux', new Request(front.url)),
      () => store.confirm('c', {}, forStripe),
      () => store.post('/orders', post),
      () => store.buy(purchase, shared),
    ];
    const refused: string[] = [];
    for (const call of calls) await call().catch(() => refused.push(String(call)));
    assert.deepEqual(refused, []);
    assert.equal(front.requests[0]?.url, '/checkouts/c');
    const { key, body } = front.requests.at(-1) ?? assert.fail();
    assert.deepEqual([key, body], ['k', JSON.stringify(tux)]);
  });

  test('wrong addresses, authorities and tokens are refused at once', () => {
    assert.throws(() => new ToyStore([]), /at least one/);
    assert.throws(() => new ToyStore('localhost:1'), /must be like/);
    assert.throws(() => new ToyStore('http://127.0.0.1/store'), /slash/);
    assert.throws(() => new ToyStore('http://127.0.0.1', { token: 't' }), /https/);
    assert.throws(() => new ToyStore('https://127.0.0.1', { ca: 'ca.pem' }), /content/);
    assert.throws(
      () => new ToyStore('https://127.0.0.1', { token: 'sécret' }),
      /^(?!.*cret).*ASCII/,
    );
  });
});

suite('the feed and streams', { concurrency: true }, () => {
  test('the feed resumes at its cursor after failures', async (t) => {
    const front = await frontEnd(
      t,
      ok([], next('a')),
      downForLong,
      ok([event('b')], next('b')),
      hangUp,
      ok([event('c')]),
    );
    const [ids, outages]: [string[], unknown[]] = [[], []];
    const feed = new ToyStore(front.url, patient).allEvents({
      after: 'now',
      onUnavailable: (e) => outages.push(e),
    });
    for await (const { id } of feed) {
      if (ids.push(id) === 2) break;
    }
    assert.deepEqual([ids, outages.length], [['b', 'c'], 1]);
    assert.deepEqual(
      front.requests.map(({ url }) => /after=(\w+)/.exec(url)?.[1]),
      ['now', 'a', 'a', 'b', 'b'],
    );
  });

  test('the feed reports the restores if one has lost its cursor, but none for archived orders', async (t) => {
    const restores = [
      { first_order: 3, time_ms: 1 },
      { first_order: 9, time_ms: 2 },
    ];
    for (const [details, reported] of [
      [{ message: 'a restore has lost it' }, restores],
      [{ message: 'in any words', requested: '4' }, []],
      [{ message: 'order 4 is archived' }, []],
    ] as const) {
      const front = await frontEnd(t, error(410, details), ok(restores));
      const lost = await failure(
        PlaceLostError,
        collect(new ToyStore(front.url, patient).allEvents({ after: 'a' })),
      );
      assert.deepEqual(lost.restores, reported);
    }
  });

  test('the feed skips the events of a later release, and goes on behind them', async (t) => {
    const [later, admitted] = ['ticket.sung', 'ticket.admitted'];
    const blocks = [later, admitted, 'end'].map((name) => `event: ${name}\ndata: {}\n\n`);
    const front = await frontEnd(
      t,
      ok([{ id: 'a', type: later }], next('a')),
      ok([{ id: 'b', type: admitted }], next('b')),
      ok([], next('b')),
      reply(200, blocks.join(''), { 'Content-Type': 'text/event-stream' }),
    );
    const store = new ToyStore(front.url, patient);
    assert.deepEqual(await collect(store.allEvents({ follow: false })), [
      { id: 'b', type: admitted },
    ]);
    assert.equal(front.requests[1]?.url, '/events?after=a&limit=1000');
    const names = (await collect(store.stream('/streams/events'))).map((e) => e.event);
    assert.deepEqual(names, [admitted, 'end']);
  });

  test('a signal ends a feed that waits', async (t) => {
    const front = await frontEnd(t, ok([], next('a')));
    const stop = new AbortController();
    const ended = failure(RangeError, collect(new ToyStore(front.url, patient).allEvents(stop)));
    await until('it has asked', () => front.requests.length > 0);
    stop.abort(new RangeError());
    await ended;
  });

  test('a stream can have any line ends, and arrive in any chunks', async (t) => {
    const lines = [
      '\ufeffid: 1',
      'event: order',
      'data: {"name":',
      'data:"Bär"}',
      '',
      ': comment',
      '',
    ];
    for (const end of ['\n', '\r\n', '\r']) {
      const bytes = Buffer.from([...lines, 'event: end', 'data: {}', '', ''].join(end));
      for (const size of [1, bytes.length]) {
        const front = await frontEnd(t, (response) => {
          response.writeHead(200, { 'Content-Type': 'Text/Event-Stream ; charset=utf-8' });
          const send = (from: number) =>
            from < bytes.length
              ? response.write(bytes.subarray(from, from + size), () =>
                  setTimeout(send, 1, from + size),
                )
              : response.end();
          send(0);
        });
        assert.deepEqual(
          await collect(new ToyStore(front.url, patient).stream('/streams/orders')),
          [
            { id: '1', event: 'order', data: { name: 'Bär' } },
            { id: undefined, event: 'end', data: {} },
          ],
        );
      }
    }
  });

  test('a stream ends with its last event, and throws if it breaks off', async (t) => {
    const type = { 'Content-Type': 'text/event-stream' };
    const order = ': comment\n\nid: 1\nevent: order\ndata: {"unit_price":1.10}\n\n';
    const front = await frontEnd(
      t,
      reply(200, `${order}event: end\ndata: {}\n\n`, type),
      reply(200, `${order}event: or`, type),
    );
    const store = new ToyStore(front.url, patient);
    assert.deepEqual(await collect(store.stream('/streams/orders')), [
      { id: '1', event: 'order', data: { unit_price: '1.10' } },
      { id: undefined, event: 'end', data: {} },
    ]);
    await failure(UnavailableError, collect(store.stream('/streams/orders')));
  });
});
