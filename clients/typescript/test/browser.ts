import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { test, type TestContext } from 'node:test';
import jsqr from 'jsqr';
import { chromium, type Page, type Route } from 'playwright-core';
import Stripe from 'stripe';
import { recordsIn } from '../example/records.ts';
import type { ExampleStore } from './example-store.ts';
import { PACKAGE, readable, until } from './support.ts';

const TITLE = 'Three Nights of Strings';
const MARKUP = `<img src=x> "Box" & 'bar'`;

export const executablePath = (process.env.PATH ?? '')
  .split(delimiter)
  .flatMap((directory) => ['chromium', 'chromium-browser'].map((name) => join(directory, name)))
  .find(existsSync);

export interface Picture {
  width: number;
  height: number;
  data: Uint8ClampedArray;
}

export async function pixelsOf(blank: Page, type: string, base64: string): Promise<Picture> {
  const [width, height, grey] = await blank.evaluate<[number, number, string]>(`(async () => {
    const picture = Object.assign(new Image(), { src: 'data:image/${type};base64,${base64}' });
    await picture.decode();
    const { width, height } = picture;
    const canvas = new OffscreenCanvas(width, height).getContext('2d');
    canvas.drawImage(picture, 0, 0);
    const red = canvas.getImageData(0, 0, width, height).data.filter((_, i) => i % 4 === 0);
    return [width, height, red.join()];
  })()`);
  const pixels = grey.split(',').flatMap((value) => Array<number>(4).fill(Number(value)));
  return { width, height, data: new Uint8ClampedArray(pixels) };
}

/** Reads the QR code in a picture with another library than the one that has drawn it. */
async function scan(blank: Page, type: string, base64: string): Promise<string | undefined> {
  const { data, width, height } = await pixelsOf(blank, type, base64);
  return jsqr.default(data, width, height)?.data;
}

let pictures = 0;

export async function open(t: TestContext) {
  const browser = await chromium.launch({ executablePath, args: ['--no-proxy-server'] });
  t.after(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 320, height: 640 } });
  page.setDefaultTimeout(60_000);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const shows = async (title: string, text: string) => {
    await page.getByRole('heading', { name: title }).waitFor();
    await page.getByText(text).first().waitFor();
    assert.equal(await page.locator('img').count(), 0);
    assert.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'), title);
    if (process.env.SCREENSHOTS) {
      const path = join(process.env.SCREENSHOTS, `shop-${++pictures}.png`);
      await page.screenshot({ path, fullPage: true });
    }
  };
  return { browser, page, press, shows };
}

export function browserTests(example: ExampleStore): void {
  const skip = !executablePath && 'needs Chromium';

  test('a browser buys tickets and a pass that gets in, and returns one', { skip }, async (t) => {
    const store = example.client;
    const uses = ['Friday', 'Run'].map((name) => ({ name, quantity: 1 }));
    await store.changeProducts('test', [
      { action: 'add', name: 'Box seat', title: MARKUP, price: '0.10', quantity: 5, uses },
    ]);
    const { browser, page, press, shows } = await open(t);

    await page.goto(example.shopUrl);
    await shows('Hamlet', '2 evenings from Friday');
    await page.getByRole('link', { name: TITLE }).click();
    await shows(TITLE, MARKUP);
    await page.getByLabel('Family (4 seats)').fill('2');
    await press('Join the queue');
    await shows('Sorry', `Your limit for ${TITLE} leaves you 6.`);
    await page.getByRole('link', { name: 'Back' }).click();
    await page.getByRole('link', { name: TITLE }).click();
    await page.getByLabel('Adult').first().fill('2');
    await page.getByLabel('Pass').fill('1');
    await page.getByLabel(MARKUP).fill('1');
    await press('Join the queue');
    await shows('You are in the queue', MARKUP);
    await shows('You are in the queue', 'you have 5 min');
    const opening = new Date((await store.pool('Run')).opens_at ?? '');
    const timeZone = example.env.TOYSTORE_ZONE;
    const day = opening.toLocaleDateString('en-GB', { dateStyle: 'full', timeZone });
    await shows('You are in the queue', `The sale opens on ${day} at`);

    // First the network fails, and then a proxy answers instead of the shop.
    const faults: ((route: Route) => Promise<void>)[] = [
      (route) => route.abort(),
      (route) => route.fulfill({ status: 502, body: '<h1>Bad Gateway</h1>' }),
    ];
    await page.route(page.url(), (route) => faults.shift()?.(route) ?? route.continue());
    await shows('You are in the queue', 'The shop does not answer');
    await until('both faults have occurred', () => faults.length === 0);
    await store.changeProducts('test', [
      { action: 'set', name: 'Run', opens_at: new Date().toISOString() },
    ]);
    await shows('It is your turn', '€175.10');
    const id = page.url().split('/').at(-1) ?? '';
    await page.getByLabel('Your mail address').fill('ada@example.org');
    await press('Pay');
    await shows('A stand-in for Stripe', '€175.10');
    assert.ok(
      ((await store.checkout(id)).expires_in ?? 0) > 31 * 60,
      'the seats outlast the session',
    );
    await press('Pay by card');
    await shows('Your tickets', MARKUP);
    const tickets = page.url();
    const pass = page.locator('.ticket', { hasText: 'Pass' });
    assert.match(await pass.innerText(), /Friday, .* at 1\d:30 GMT-\d[^]*Saturday, [^]*Sunday, /);

    await page.emulateMedia({ media: 'print' });
    assert.equal(await page.locator('a:visible, button:visible').count(), 0);
    const blank = await browser.newPage();
    const printed = await pass.locator('svg').screenshot();
    const code = await scan(blank, 'png', printed.toString('base64'));
    assert.match((await store.admit(code ?? '', 'Saturday')).name, /pass/);
    await page.emulateMedia({ media: 'screen' });

    const { mails } = recordsIn(join(example.data, '../shop'));
    const mail = await until('the tickets are mailed', () => mails.get(id));
    const gif = /^R0lGOD[\w+/=\s]+/m.exec(mail)?.[0].replace(/\s/g, '') ?? assert.fail(mail);
    assert.equal(await scan(blank, 'gif', gif), (await store.checkoutTickets(id))[0]?.code);
    await press('Send');
    await shows('Check your mail', 'on their way');

    await page.goto(tickets);
    const back = page.getByRole('link', { name: 'Return this ticket' });
    assert.equal(await back.count(), 3, 'the pass is used');
    await back.first().dblclick();
    await shows('Return a ticket?', 'get €39.50');
    await page.getByRole('button', { name: 'Return it' }).dblclick({ delay: 100 });
    await shows('Your tickets', 'is cancelled');
    await shows('Refunds', 'Back in the way that you paid');
    await until('the refund is made', () => example.output.includes('refunded €39.50'));
    assert.equal((await store.pool('Friday')).quantity, 4);
    await until('copy and return are mailed', async () => (await mails.keys()).length === 3);

    const quantity = -(await store.pool('Run')).quantity;
    await store.changeProducts('test', [{ action: 'adjust', name: 'Run', quantity }]);
    await until('the pool has no reserved seats', async () => !(await store.pool('Run')).reserved);
    await page.goto(example.shopUrl);
    await shows(TITLE, 'Sold out');
    await page.getByRole('link', { name: 'Erase my mail address' }).click();
    await shows('Erase your mail address?', 'stay valid');
    await press('Erase it');
    await shows('Your address is erased', 'stay valid');
    assert.deepEqual(await mails.keys(), []);
    await page.goto(tickets);
    await store.changeProducts('test', [
      { action: 'set', name: 'Friday', closes_at: new Date().toISOString() },
    ]);
    await back.first().click();
    await shows('Sorry', 'Returns have ended with the sale.');
  });

  test('start with a store sells without a queue, and mails changes', { skip }, async (t) => {
    const [store, SHOP_PORT] = [example.client, `${example.portBase + 84}`];
    const shop = spawn(`${PACKAGE}example/start`, [example.addresses.join(), 'own shop'], {
      cwd: example.directory,
      env: { ...example.env, SHOP_PORT },
    });
    t.after(() => shop.kill());
    let output = '';
    shop.stdout.on('data', (chunk) => (output += String(chunk)));
    await until('the shop runs', () => output.includes('The shop is at'));
    const { mails, problems } = recordsIn(join(example.directory, 'own shop'));
    const mailed = (subject: string, of = 'Hamlet') =>
      until(`a mail says ${subject}`, async () => {
        const all = await Promise.all((await mails.keys()).map((key) => mails.get(key)));
        return readable(all.find((mail) => mail?.includes(`Subject: ${subject}: ${of}`)) ?? '');
      });
    const { page, press, shows } = await open(t);

    await page.goto(`http://127.0.0.1:${SHOP_PORT}/show?name=Hamlet`);
    await shows('Hamlet', 'Premiere');
    await page.getByLabel('Adult').first().fill('8');
    await press('Reserve');
    await shows('Sorry', 'Too few seats are left for Hamlet · Friday');
    assert.equal(await page.getByLabel('Adult').first().inputValue(), '8');
    await page.goBack();
    assert.equal(await page.getByLabel('Adult').first().inputValue(), '8');
    await page.getByLabel('Adult').first().fill('2');
    await press('Reserve');
    await shows('Your seats are reserved', '€79.00');
    await page.getByLabel('Your mail address').fill('ada@example');
    await press('Pay');
    await shows('Check your address', 'one whole mail address');
    assert.equal(await page.getByLabel('Your mail address').inputValue(), 'ada@example');
    await page.getByLabel('Your mail address').fill('ada@example.org');
    await press('Continue');
    await press('Pay by card');
    await shows('Your tickets', 'Adult · €39.50');

    const order = (await store.checkout(page.url().slice(-36))).lines[0]?.order_number ?? -1;
    const lines = (kind: string) => [{ name: `Hamlet 2 ${kind}`, quantity: 1 }];
    await store.exchange(order, { units: [1], lines: lines('adult') });
    await store.exchange(order, { units: [2], lines: lines('reduced'), paid_by: 'cash' });
    await mailed('Your tickets are exchanged');
    await page.reload();
    await shows('Your tickets', 'was exchanged for Hamlet · Saturday');
    assert.equal(await page.getByRole('link', { name: 'Return this ticket' }).count(), 1);

    const starts_at = '2099-03-06T19:30:00-05:00';
    await store.changeProducts('test', [{ action: 'set', name: 'Hamlet 2', starts_at }]);
    assert.match(await mailed('Postponed'), /moved to Friday, 6 March 2099 at 19:30 GMT-5/);

    const payer = await open(t);
    await payer.page.goto(`http://127.0.0.1:${SHOP_PORT}/show?name=Hamlet`);
    await payer.page.getByLabel('Reduced').last().fill('2');
    await payer.press('Reserve');
    await payer.page.getByLabel('Your mail address').fill('bob@example.org');
    await payer.press('Pay');
    await payer.shows('A stand-in for Stripe', '€50.00');

    await store.callOff('Hamlet 2', { fair_share: true });
    assert.match(await mailed('This basket has ended', 'Ticket shop'), /2099.* is called off/);
    await payer.press('Pay by card');
    await payer.shows('You get your money back', 'is called off');
    assert.match(await mailed('You get your money back', 'Ticket shop'), /called off.*€50\.00/);
    assert.match(await mailed('Called off'), /€64\.50 back in the way[^]*you get it at the box/);
    const refunded = () => output.match(/(?<=refunded )€\d+\.\d+/g)?.sort();
    await until('the refunds are made', () => refunded()?.length === 3);
    await page.reload();
    await shows('Your tickets', 'the evening is called off');
    await page.goto(`http://127.0.0.1:${SHOP_PORT}/show?name=Hamlet`);
    await shows('Hamlet', 'Called off');
    // The store also has the cancellations of other tests.
    const others = (await problems.keys()).filter((key) => !key.endsWith('no-payment'));
    assert.deepEqual([others, refunded()], [[], ['€25.00', '€39.50', '€50.00']]);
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
      assert.equal(await order(`quantity:Friday adult=${quantity}`), 400);
    }
    assert.equal(await post('/baskets', `key=${uuid}&quantity:Friday adult=1`), 400);
    assert.equal(await post(`/baskets/${uuid}/pay`, ''), 404);
  });
}
