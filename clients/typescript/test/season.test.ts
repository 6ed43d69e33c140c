// What the shop offers of a season, and how it treats exchanges, postponements and call-offs.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import type { Pool } from '../src/index.ts';
import { parseProgramme } from '../example/programme.ts';
import { lineItems } from '../example/stripe.ts';
import { product } from './fake-store.ts';
import { visit, World } from './fake-world.ts';

console.error = () => {};

const [FRIDAY, MONDAY] = ['2099-03-06T18:30Z', '2099-03-09T18:30Z'];
const MARKUP = '<i>Lear</i> & "Co"/..?';

/** Hamlet plays on Friday in the pool Hall, and on Saturday. Ada has order 0, with two for Friday. */
async function start(t: TestContext) {
  const world = new World(FRIDAY);
  const { store, records } = world;
  const { catalog } = store;
  catalog.pools.push({ name: 'Sat', group: 'Hamlet', starts_at: '2099-03-07T18:30Z' });
  catalog.products = [
    product('Seat', ['Hall'], { title: 'Adult' }),
    product('Box', ['Sat'], { title: 'Child' }),
    product('Pass', ['Hall', 'Sat']),
  ];
  const ada = await world.buy({ Seat: 2 });
  await world.work();
  return {
    ...{ world, store, records, catalog, ada },
    page: (path: string, form?: string) => visit(t, world, ada, path, form),
    setFriday: (change: Partial<Pool>) => Object.assign(catalog.pools[0] ?? {}, change),
  };
}

const count = (text: string, part: string) => text.split(part).length - 1;
const one = (name: string) => `key=${randomUUID()}&quantity:${name}=1`;

test('the shows are listed by date, and a title stays text in the list and on its page', async (t) => {
  const { catalog, page } = await start(t);
  catalog.pools.push({ name: 'L', starts_at: '2099-01-02T18:30Z' });
  catalog.products.push(product('l', ['L'], { group: MARKUP, availability: 'sold_out' }));
  const list = await page('/');
  assert.match(list, /Lear[^]*Sold out[^]*Hamlet[^]*2 evenings from Friday[^]*From €20\.00/);

  const show = await page(`/${/href="(show[^"]*)/.exec(list)?.[1]}`);
  assert.match(show, /^200[^]*Lear[^]*Sold out/);
  assert.doesNotMatch(show, /Hamlet|<input/, 'without a queue, nobody can wait');
  assert.doesNotMatch(list + show, /<i>/);
  assert.match(await page('/show?name=Macbeth'), /^404/);
});

test('tickets for guests, past evenings and undescribed goods are neither offered nor sold', async (t) => {
  const { catalog, page } = await start(t);
  catalog.pools.push({ name: 'Past', group: 'Hamlet', starts_at: '2020-10-01T18:30Z' });
  const guest = product('Guest', ['Hall'], { listed: false });
  catalog.products.push(guest, product('October', ['Past']), product('Tux', []));

  assert.doesNotMatch(await page('/'), /Guest|October|Tux/);
  for (const name of ['Guest', 'October', 'Tux']) {
    assert.match(await page('/baskets', one(name)), /^404/);
  }
});

test('a refused choice comes back as it was typed, and a changed one is a new basket', async (t) => {
  const { store, page } = await start(t);
  const key = randomUUID();
  const choose = (typed: string) => page('/baskets', `key=${key}&quantity:Seat=${typed}`);
  assert.match(await choose('99'), /^409[^]*Too few[^]*:Seat" value="99"/);
  for (const typed of ['1.000', '1e0', '0x1', '-1']) {
    assert.match(await choose(typed), new RegExp(`^400[^]*whole numbers[^]*value="${typed}"`));
  }
  for (const typed of '113') await choose(typed);

  assert.equal(store.state.checkouts.map(({ lines }) => lines[0]?.quantity).join(), '2,1,3');
});

test('a free ticket is not sold merely because its evening has got a date', async (t) => {
  const { catalog, page } = await start(t);
  catalog.products.push(product('Guest', ['Sat'], { price: '0.00' }));

  assert.match(await page('/baskets', one('Guest')), /^404/);
});

test('a turn that comes after the beginning cannot be paid', async (t) => {
  const { world, store, page, setFriday } = await start(t);
  const { id } = store.createCheckout({ lines: [{ name: 'Seat', quantity: 1 }] });
  setFriday({ starts_at: '2020-10-01T18:30Z' });
  await world.shop.catalog.read();

  assert.match(await page(`/baskets/${id}/pay`, 'address=ada@example.org'), /^409[^]*has begun/);
  assert.equal(store.checkout(id).state, 'reserved');
});

test('a basket waits only where there is a queue, and each queue has its own form', async (t) => {
  const { store, page, setFriday } = await start(t);
  setFriday({ queue: true });
  assert.match(await page('/'), /Adult[^]*Pass[^]*Join the queue[^]*Child[^]*Reserve/);
  const { mock } = t.mock.method(store, 'createCheckout');
  for (const name of ['Seat', 'Box']) await page('/baskets', one(name));

  assert.equal(mock.calls.map((call) => call.arguments[0].wait).join(), 'true,false');
});

test("a ticket has its show, its beginning in the seller's zone, its kind and its price once", async (t) => {
  const { ada, page } = await start(t);
  const card = /<article[^]*?<\/article>/.exec(await page('/baskets/ID'))?.[0] ?? '';
  const mail = /on paper\.[^]*?ticket 1/.exec((await ada.mails('')).join())?.[0] ?? '';

  for (const part of ['Hamlet', 'Friday, 6 March 2099 at 19:30 CET', 'Adult', '€20.00']) {
    assert.deepEqual([count(card, part), count(mail, part)], [1, 1], part);
  }
  assert.doesNotMatch(card + mail, /Seat|Hall/);
});

test("a programme fills in what the store lacks, and the computer's zone is named", async (t) => {
  const { world, catalog, page } = await start(t);
  catalog.seller = {};
  catalog.pools = [{ name: 'Hall' }, { name: 'Sat' }];
  const evenings = ['Hall', 'Sat'].map((pool) => ({ pool, starts: '2099-07-06T19:30-05:00' }));
  const programme = parseProgramme(JSON.stringify({ title: 'Quartets', evenings }));
  world.shop = world.newShop({ programme });
  assert.match(await page('/baskets/ID'), /<h2[^>]*>Quartets[^]*July 2099 at \d\d:\d\d [A-Z]{3}/);
  assert.doesNotMatch(await page('/'), /Child/, 'it does not use the pool Hall');

  catalog.pools[1] = { name: 'Sat', starts_at: MONDAY };
  world.shop = world.newShop({ programme, pool: 'Sat', zone: 'UTC' });
  assert.match(await page('/'), /9 March 2099 at 18:30 UTC[^]*Child/);
  assert.match(await page('/baskets', one('Seat')), /^404/);
});

test("Stripe gets the titles and the seller's currency", async (t) => {
  const { world, store, catalog, ada } = await start(t);
  const lines = async () => lineItems(store.checkout(ada.id), await world.shop.catalog.read());
  catalog.seller.currency = 'GBP';
  assert.match(JSON.stringify(await lines()), /"gbp".*"Hamlet · Friday, .* · Adult"/);
});

test('an exchange is mailed, and the link and a copy show the new ticket', async (t) => {
  const { world, store, ada, page } = await start(t);
  const [old, next] = [0, store.exchange(0, 1, 'Box')].map((n) => store.order(n).tickets[0]?.code);
  await page('/lost', 'address=ada@example.org');
  await world.work();

  const texts = [...(await ada.mails()), ...(await ada.mails('-lost')), await page('/baskets/ID')];
  assert.equal(texts.length, 3);
  for (const text of texts.map((text) => text.replaceAll('-', ''))) {
    assert.match(text, /was exchanged for Hamlet · Saturday.* · Child/);
    assert.deepEqual(
      [`${old}`, `${next}`, 'cancelled'].map((part) => count(text, part)),
      [0, 1, 0],
    );
  }
  assert.equal(count(await page('/'), 'href="baskets/'), 1);
});

test('an exchange of release 1.2.0 shows as one, once it is finished', async (t) => {
  const { store, page } = await start(t);
  const lines = [{ name: 'Box', quantity: 1 }];
  const { id } = store.createCheckout({ lines, reference: 'exchange:0:1-2:40.00' });
  store.refund(0, { quantity: 2, pay_back: false, once: `exchange:${id}` });
  assert.doesNotMatch(await page('/baskets/ID'), /Saturday/);
  store.confirm(id);

  assert.match(await page('/baskets/ID'), /was exchanged for Hamlet · Saturday/);
  assert.doesNotMatch(await page('/baskets/ID'), /Return this/);
});

test('after a chain of exchanges, a ticket is refunded from the first payment', async (t) => {
  const { world, store, records, ada, page } = await start(t);
  store.refund(0, { units: [1] });
  // This refund will have the product, the number and the details of the one above.
  const last = store.exchange(store.exchange(0, 2, 'Box'), 1, 'Seat');
  await page(`/baskets/ID/return?ticket=${last}-1`, '');
  await world.work();

  assert.deepEqual([ada.has(), await records.problems.keys()], [[0, 4000], []]);
});

test('once staff have settled a difference, only they take the ticket back, and the shop pays its part', async (t) => {
  const { world, store, records, ada, page } = await start(t);
  const last = store.exchange(store.exchange(0, 1, 'Box', 'cash'), 1, 'Seat');
  assert.match(await page(`/baskets/ID/return?ticket=${last}-1`, ''), /^409[^]*box office/);
  store.refund(last, { amount: '15.00' });
  store.refund(0, {});
  await world.work();

  assert.deepEqual([ada.has(), await records.problems.keys()], [[0, 3500], []]);
});

test('each move of an evening is mailed to those who hold its tickets now', async (t) => {
  const { world, store, ada, setFriday } = await start(t);
  const [left, came] = [await world.buy({ Seat: 1 }), await world.buy({ Box: 1 })];
  store.exchange(left.order(), 1, 'Box');
  store.exchange(came.order('Box'), 1, 'Seat');
  await world.work();
  for (const starts_at of [MONDAY, FRIDAY, MONDAY, MONDAY]) {
    setFriday({ starts_at, title: randomUUID() });
    world.shop = world.newShop();
    await world.work();
  }

  const mails = await Promise.all(
    [ada, left, came].map(async (buyer) => (await buyer.mails()).join()),
  );
  assert.equal(mails.map((text) => count(text, 'has moved')).join(), '3,0,3');
  assert.match(
    mails[0] ?? '',
    /Postponed: Hamlet[^]*of Friday, 6 .* to Monday, 9 [^]*Brought forw/,
  );
});

test('a call-off is mailed when it is done, and a pass no longer invites to that evening', async (t) => {
  const { world, store, ada, setFriday } = await start(t);
  const [pass, unpaid] = [await world.buy({ Pass: 1 }), await world.buy({ Pass: 1 })];
  const [gone, other] = [await world.buy({ Seat: 1 }), await world.buy({ Box: 1 })];
  store.refund(gone.order(), {});
  setFriday({ called_off: 'running' });
  store.refund(0, { quantity: 2, called_off: 'Hall' });
  await world.work();
  assert.deepEqual([ada.has(), await ada.mails()], [[0, 4000], []]);
  store.refund(pass.order('Pass'), { quantity: 0, amount: '10.00', called_off: 'Hall' });
  setFriday({ called_off: 'done' });
  await world.shop.mailer.sendCopy(pass.id, 'ada@example.org', 'k');
  await world.work();

  const mails = await Promise.all([ada, pass, unpaid, gone, other].map((buyer) => buyer.mails()));
  assert.equal(mails.map(({ length }) => length).join(), '1,1,1,1,0');
  assert.doesNotMatch(String(mails[3]), /called off/i, 'it is about the earlier cancellation');
  assert.match(String(mails[0]), /Called off: Hamlet[^]*6 March.* is called off[^]*€40\.00 back/);
  assert.match(String(mails[1]), /€10\.00 back/);
  assert.match(
    String(await pass.mails('-copy')),
    /Friday.*CET \(called off\)\s+Saturday.*CET\s+Pass/,
  );
});

test('the call-off of a share sends nobody home from an evening that goes ahead', async (t) => {
  const { world, store, catalog } = await start(t);
  const share = { name: 'Up', title: 'Balcony', part_of: 'Hall' };
  catalog.pools.push(share);
  catalog.products.push(product('High', ['Hall', 'Up']));
  const [moved, repaid] = [await world.buy({ High: 1 }), await world.buy({ High: 1 })];
  await world.work();
  store.refund(moved.order('High'), { quantity: 0, amount: '5.00', called_off: 'Up' });
  store.refund(repaid.order('High'), { called_off: 'Up' });
  Object.assign(share, { called_off: 'done' });
  await world.work();

  const [kept, ended] = [String(await moved.mails()), String(await repaid.mails())];
  assert.match(kept, /"Balcony" is closed on Friday[^]*€5\.00 back[^]*Here are your tickets/);
  assert.match(ended, /is cancelled: its part of the hall is closed/);
  assert.doesNotMatch(kept + ended, /called off/i);
});

test('an evening that is opened again and called off anew gets a second mail', async (t) => {
  const { world, store, ada, setFriday } = await start(t);
  for (const called_off of ['done', undefined] as const) {
    setFriday({ called_off });
    await world.work();
  }
  store.refund(0, { quantity: 2, called_off: 'Hall' });
  setFriday({ called_off: 'done' });
  await world.work();

  const amounts = (await ada.mails()).map((mail) => /€40\.00 back/.test(mail));
  assert.deepEqual(amounts.sort(), [false, true]);
});

test('a crash at any step loses no mail about a change, and no refund', async (t) => {
  for (let step = 0; ; step++) {
    const { world, store, ada, setFriday } = await start(t);
    store.refund(store.exchange(0, 1, 'Box'), { called_off: 'Sat' });
    setFriday({ starts_at: MONDAY });
    let steps = 0;
    world.beforeStep = () => assert.ok(steps++ < step);
    await world.work().catch(() => {});
    if (steps <= step) return t.diagnostic(`${step} steps`);
    world.beforeStep = () => {};
    world.shop = world.newShop();
    await world.work();

    const subjects = (await ada.mails()).map((mail) => /Subject: (.*):/.exec(mail)?.[1]).sort();
    const all = ['Called off', 'Postponed', 'Your tickets are exchanged'];
    assert.deepEqual([subjects, ada.has()], [all, [1, 2000]], `step ${step}`);
  }
});
