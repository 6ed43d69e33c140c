// What Stripe is asked for in each currency, and what buyer and seller learn when money fails or
// moves without the shop. The shop talks to the stand-in, and its store is in memory.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import type { Money } from '../src/index.ts';
import { routes } from '../example/routes.ts';
import { ApiError } from '../example/stand-in-gate.ts';
import { StandIn } from '../example/stand-in.ts';
import { connectToStripe } from '../example/stripe.ts';
import { executablePath, open } from './browser.ts';
import { product } from './fake-store.ts';
import { World } from './fake-world.ts';
import { HOME, PACKAGE, readable, serve, until } from './support.ts';

console.error = () => {};

async function start(t: TestContext, currency: string | undefined, price: Money = '20.00') {
  const world = new World();
  const { store, records } = world;
  store.catalog.seller.currency = currency;
  store.catalog.products = [product('Seat', ['Hall'], { price })];
  store.state.price = price;
  const url = await serve(t, (request, response) => listener(request, response));
  const standIn = new StandIn(`${url}/stripe`, () => 0);
  const keys = await standIn.listen();
  t.after(() => standIn.server.close().closeAllConnections());
  const stripe = (world.stripe = connectToStripe(
    keys.STRIPE_SECRET_KEY,
    keys.STRIPE_STAND_IN_PORT,
  ));
  world.shop = world.newShop();
  const settings = { webhookSecret: keys.STRIPE_WEBHOOK_SECRET, turnSeconds: 9, mostSeats: 9 };
  const listener = routes({ ...world.shop, ...settings, url: new URL(url) });

  const headers = { Cookie: `customer=${randomUUID()}` };
  const post = (to: string, form: Record<string, string>) => {
    const body = new URLSearchParams(form);
    return fetch(new URL(to, url), { method: 'POST', headers, body, redirect: 'manual' });
  };
  const follow = async (page: Response) =>
    page.headers.get('Location') ?? assert.fail(await page.text());
  const reserve = (quantity: number) =>
    post('/baskets', { key: randomUUID(), 'quantity:Seat': `${quantity}` });
  const session = () => [...standIn.sessions.values()][0] ?? assert.fail();
  const work = async () => {
    for (let i = 0; i < 2; i++) {
      await until('the shop has accepted all callbacks', () => standIn.unfinished === 0);
      await world.work();
    }
  };
  const beginToPay = async (quantity: number) => {
    const basket = await follow(await reserve(quantity));
    return follow(await post(`${basket}/pay`, { address: 'ada@example.org' }));
  };
  const all = async (table: typeof records.mails) =>
    Promise.all((await table.keys()).map(async (key) => readable((await table.get(key)) ?? '')));
  return {
    ...{ world, store, records, standIn, url, post, reserve, beginToPay, session, work },
    async buy(quantity: number, by = 'card') {
      await post(await beginToPay(quantity), { by });
      await work();
    },
    async refundByHand(amount: number) {
      await stripe.refunds.create({ payment_intent: session().payment_intent as string, amount });
      await work();
    },
    async closeDispute(amount: number, status: 'won' | 'lost') {
      standIn.closeDispute(session(), amount, status);
      await work();
    },
    async failRefund(index = 0) {
      standIn.failRefund(standIn.refunds[index] ?? assert.fail());
      await work();
    },
    page: async (to = session().success_url) => (await fetch(new URL(to, url), { headers })).text(),
    refunded: () => standIn.refunds.map(({ amount }) => amount),
    states: () => store.order(0).tickets.map(({ state }) => state),
    problems: () => all(records.problems),
    mails: async (subject: string) =>
      (await all(records.mails)).filter((mail) => mail.includes(`Subject: ${subject}`)),
  };
}

for (const [currency, price, shown, atStripe] of [
  ['GBP', '0.30', '£0.30', 30],
  ['JPY', '2000.00', '¥2,000', 2000],
  ['ISK', '2000.00', 'ISK\u00a02,000', 200_000],
  ['HUF', '2000.50', 'HUF\u00a02,000.50', 200_050],
  ['KWD', '7.25', 'KWD\u00a07.250', 7250],
] as const) {
  test(`a ticket of ${price} ${currency} is charged and refunded as ${atStripe}`, async (t) => {
    const shop = await start(t, currency, price);
    await shop.buy(2);
    assert.ok((await shop.page()).includes(`${shown}<`));
    for (let i = 0; i < 2; i++) {
      shop.store.refund(0, {});
      await shop.work();
    }

    const { amount_total, currency: code } = shop.session();
    assert.deepEqual([amount_total, code], [2 * atStripe, currency.toLowerCase()]);
    assert.deepEqual([shop.refunded(), await shop.problems()], [[atStripe, atStripe], []]);
  });
}

test('a late payment in yen is refunded whole, also if the currency has changed', async (t) => {
  const shop = await start(t, 'JPY', '2000.00');
  const atStripe = await shop.beginToPay(2);
  shop.store.release(shop.session().client_reference_id ?? '');
  shop.store.catalog.seller.currency = 'EUR';
  await shop.post(atStripe, { by: 'card' });
  await shop.work();

  assert.deepEqual([shop.refunded(), await shop.problems()], [[4000], []]);
});

test('a fraction of a yen is not refunded, and the seller is told', async (t) => {
  const shop = await start(t, 'JPY', '10000.00');
  await shop.buy(1);
  shop.store.refund(0, { quantity: 0, amount: '3333.67' });
  await shop.work();

  assert.deepEqual(shop.refunded(), [3333]);
  assert.match(String(await shop.problems()), /pays 3333\.00, not 3333\.67/);
});

test("Stripe's least payment is that of the currency", async (t) => {
  const shop = await start(t, 'JPY', '49.00');
  assert.match(await (await shop.reserve(1)).text(), /from JP¥50 to JP¥99,999,999\./);
});

for (const [what, currency, shown, problem] of [
  ['without a currency', undefined, />1,019\.90</, /no currency/],
  ['for a fraction of a yen', 'JPY', /¥1,019\.90</, /Seat.*JPY/],
] as const) {
  test(`nobody is charged ${what}, and the seller is told until that is mended`, async (t) => {
    const shop = await start(t, currency, '1019.90');
    assert.match(await shop.page('/'), shown);
    assert.match(await (await shop.reserve(1)).text(), /cannot take the payment/);
    await shop.work();
    assert.deepEqual([shop.standIn.sessions.size, shop.store.state.free], [0, 10]);
    assert.match(String(await shop.problems()), problem);

    shop.store.catalog.seller.currency = 'CHF';
    await shop.work();
    await shop.buy(1);
    assert.deepEqual([shop.session().currency, await shop.problems()], ['chf', []]);
  });
}

test('free tickets need no currency', async (t) => {
  const shop = await start(t, undefined, '0.00');
  shop.store.catalog.products = [product('Seat', ['Hall'], { price: '0.00', title: 'Guest' })];
  assert.match(await shop.page(await shop.beginToPay(1)), /Your tickets/);
  await shop.work();
  assert.deepEqual(await shop.problems(), []);
});

test('a failed transfer is mailed once', async (t) => {
  const shop = await start(t, 'EUR');
  await shop.buy(1, 'failing bank');
  await shop.page();
  await shop.work();

  assert.equal((await shop.mails('Your payment has failed')).length, 1);
});

test('if the box office has confirmed a basket whose transfer fails, the seller is told', async (t) => {
  const shop = await start(t, 'EUR');
  const atStripe = await shop.beginToPay(1);
  shop.store.confirm(shop.session().client_reference_id ?? '');
  await shop.post(atStripe, { by: 'failing bank' });
  await shop.work();

  assert.deepEqual(await shop.mails('Your payment has failed'), []);
  assert.match(String(await shop.problems()), /has tickets, but its payment .* has failed/);
});

test('a failed refund is listed, mailed and noted once, however often Stripe says so', async (t) => {
  const shop = await start(t, 'EUR');
  await shop.buy(2);
  for (const amount of ['20.00', '15.00']) {
    shop.store.refund(0, { amount });
    await shop.work();
  }
  await shop.failRefund(1);
  assert.match(String(await shop.problems()), /of 15\.00 .* has failed\. Pay it in another way/);
  for (const key of await shop.records.problems.keys()) await shop.records.problems.delete(key);
  await shop.failRefund(1);

  assert.deepEqual(await shop.problems(), []);
  assert.match(await shop.page(), /that you paid[^]*€20\.00[^]*has failed[^]*€15\.00/);
  const mails = await shop.mails('Your refund has failed');
  assert.deepEqual([mails.length, mails[0]?.includes('€15.00')], [1, true]);
});

test('a refund that Stripe refuses is not listed as paid', async (t) => {
  const shop = await start(t, 'EUR');
  await shop.buy(1);
  shop.standIn.gate.run = (route, _, work) =>
    route === 'POST /v1/refunds' ? assert.fail(new ApiError(400, 'disputed')) : work();
  shop.store.refund(0, {});
  await shop.work();

  assert.match(await shop.page(), /Refunds[^]*has failed/);
});

test('the failed refund of a late payment shows on the page of its basket', async (t) => {
  const shop = await start(t, 'EUR');
  const atStripe = await shop.beginToPay(1);
  shop.store.release(shop.session().client_reference_id ?? '');
  await shop.post(atStripe, { by: 'card' });
  await shop.work();
  await shop.failRefund();

  assert.match(await shop.page(), /Your refund has failed[^]*€20\.00/);
  assert.doesNotMatch(await shop.page(), /in the way that you paid/);
});

test('a whole refund in the dashboard cancels the tickets, and frees the unused seats', async (t) => {
  const shop = await start(t, 'EUR');
  await shop.buy(3);
  shop.store.refund(0, { units: [1] });
  shop.store.admit(0, 2);
  await shop.work();
  await shop.refundByHand(4000);

  assert.deepEqual(shop.states(), Array<string>(3).fill('cancelled'));
  const restocked = shop.store.refunds(0).flatMap(({ units, restock }) => (restock ? units : []));
  assert.deepEqual(restocked.sort(), [1, 3]);
  assert.deepEqual([shop.refunded(), await shop.problems()], [[2000, 4000], []]);

  await shop.failRefund(1);
  assert.equal((await shop.page()).match(/has failed/g)?.length, 2);
  assert.deepEqual([shop.refunded().length, (await shop.problems()).length], [2, 1]);
});

test('a part that is refunded in the dashboard is left to the seller', async (t) => {
  const shop = await start(t, 'JPY', '2000.00');
  await shop.buy(2);
  await shop.refundByHand(2000);

  assert.deepEqual(shop.states(), ['valid', 'valid']);
  assert.match(String(await shop.problems()), /2000\.00 .* still valid[^]*box office/);
});

test('a refund in the dashboard that the box office has asked for cancels nothing', async (t) => {
  const shop = await start(t, 'EUR');
  await shop.buy(1);
  shop.store.refund(0, { quantity: 0, amount: '20.00' });
  await shop.refundByHand(2000);

  assert.deepEqual([shop.states(), shop.refunded()], [['valid'], [2000]]);
});

test('a lost dispute cancels the tickets, and neither pays nor promises a refund', async (t) => {
  const shop = await start(t, 'EUR');
  await shop.buy(3);
  shop.store.refund(0, { units: [1] });
  shop.store.admit(0, 2);
  await shop.work();
  await shop.closeDispute(4000, 'lost');

  assert.deepEqual(shop.states(), Array<string>(3).fill('cancelled'));
  const restocked = shop.store.refunds(0).flatMap(({ units, restock }) => (restock ? units : []));
  assert.deepEqual(restocked.sort(), [1, 3]);
  assert.deepEqual([shop.refunded(), await shop.problems()], [[2000], []]);
  const promises = (await shop.mails('Cancelled')).map((mail) => mail.includes('You get'));
  assert.deepEqual(promises.sort(), [false, false, true]);
});

test('a won dispute cancels nothing, and a lost part is left to the seller', async (t) => {
  const shop = await start(t, 'JPY', '2000.00');
  await shop.buy(2);
  await shop.closeDispute(4000, 'won');
  assert.deepEqual([shop.states(), await shop.problems()], [['valid', 'valid'], []]);

  await shop.closeDispute(2000, 'lost');
  assert.deepEqual(shop.states(), ['valid', 'valid']);
  assert.match(String(await shop.problems()), /2000\.00 .* still valid[^]*amount 0/);
});

test("the guide's command passes on each event that the shop handles", () => {
  const guide = readFileSync(`${HOME}docs/guides/example-shop.md`, 'utf8');
  const listed = /^stripe listen [^`]*--events (\S+)/m.exec(guide)?.[1]?.split(',');
  const source = readFileSync(`${PACKAGE}example/routes.ts`, 'utf8');
  assert.deepEqual(listed?.sort(), source.match(/(?<=case ')\w+\.[\w.]+/g)?.sort());
});

const skip = !executablePath && 'needs Chromium';

test('a browser pays in yen, and sees what fails or is refunded', { skip }, async (t) => {
  const shop = await start(t, 'JPY', '2000.00');
  const { page, press, shows } = await open(t);
  const pay = async (button: string) => {
    await page.goto(shop.url);
    await page.getByLabel('Seat').fill('2');
    await press('Reserve');
    await page.getByLabel('Your mail address').fill('ada@example.org');
    await press('Pay');
    await shows('A stand-in for Stripe', 'JP¥4,000');
    await press(button);
    await page.waitForURL(/baskets/);
    await shop.work();
    await page.reload();
  };

  await pay('Pay by card');
  await page.getByRole('link', { name: 'Return this ticket' }).first().click();
  await press('Return it');
  await shows('Refunds', 'Back in the way that you paid');
  await shop.work();
  await shop.refundByHand(2000);
  await shop.failRefund(0);
  await page.reload();
  await shows('Your tickets', 'None of them is valid any more.');
  await shows('Refunds', 'This refund has failed');

  await pay('Let a transfer fail');
  await shows('Your payment has failed', 'you get no tickets');
  assert.equal((await shop.mails('Your payment has failed')).length, 1);

  shop.store.catalog.seller.currency = undefined;
  await page.goto(shop.url);
  await page.getByLabel('Seat').fill('1');
  await press('Reserve');
  await shows('Sorry', 'cannot take the payment');
});
