// A ticket's code reaches its buyer, and a new code reaches nobody else.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import { erase, type Dns } from '../example/buyers.ts';
import { visit, World } from './fake-world.ts';

console.error = () => {};

/** Ada has order 0 with two tickets, and their mail is sent. */
async function start(t: TestContext, world = new World()) {
  const ada = await world.buy({ Seat: 2 });
  await world.work();
  const lastMail = async () => (await ada.mails('')).at(-1) ?? assert.fail();
  /** For each valid ticket, whether the text has its code. */
  const has = (text: string) =>
    ada.valid().map(({ code }) => text.replaceAll('-', '').includes(code));
  const asStranger = (path: string, form?: string) =>
    visit(t, world, { ...ada, customer: randomUUID() }, path, form);
  /** Where the form on Ada's page sends an address. */
  const mailForm = async () =>
    `/${/baskets\/[^"]+\/mail[^"]*/.exec(await visit(t, world, ada, PLAIN_LINK))?.[0]}`;
  return {
    ...{ world, store: world.store, ada, has, lastMail, asStranger, mailForm },
    first: await lastMail(),
    /** Which codes the link in a mail shows to another browser than Ada's. */
    async behind(mail: string) {
      const page = await asStranger(/\/baskets\/\S+/.exec(mail)?.[0] ?? assert.fail(mail));
      assert.match(page, /^200/);
      assert.equal(page.split('<svg').length - 1, has(page).filter(Boolean).length);
      return has(page);
    },
    async sendTo(address: string, key = randomUUID()) {
      await visit(t, world, ada, await mailForm(), `key=${key}&address=${address}`);
      await world.work();
      return lastMail();
    },
  };
}

/** As in the mails of release 1.2.0. */
const PLAIN_LINK = '/baskets/ID';

test('no old link shows a replaced code, also before the shop has heard of it', async (t) => {
  const shop = await start(t);
  const links = [shop.first, PLAIN_LINK, `${PLAIN_LINK}?proof=`];
  for (const link of links) assert.deepEqual(await shop.behind(link), [true, true]);
  shop.store.replace(0, 1);
  for (const link of links) assert.deepEqual(await shop.behind(link), [false, true]);
  await shop.world.work();

  for (const link of links) assert.deepEqual(await shop.behind(link), [false, true]);
  assert.deepEqual(shop.has(await visit(t, shop.world, shop.ada, PLAIN_LINK)), [true, true]);
});

test('after an exchange, only the link in the new mail shows the new code', async (t) => {
  const shop = await start(t);
  const order = shop.store.exchange(0, 2, 'Seat');
  await shop.world.work();
  const mail = await shop.lastMail();
  assert.deepEqual(await shop.behind(shop.first), [true, false]);
  assert.deepEqual(await shop.behind(mail), [true, true]);

  shop.store.replace(order, 1);
  assert.deepEqual(await shop.behind(mail), [true, false]);
  await shop.world.work();
  assert.match(await shop.lastMail(), /replaced a code \(Order 1, ticket 1\)/);
  assert.deepEqual(shop.has(await shop.lastMail()), [true, false]);
});

test('a wrong address gets no new code, whatever causes its next mail', async (t) => {
  const world = new World();
  const restore = world.store.backup();
  const shop = await start(t, world);
  await shop.asStranger('/lost', 'address=ada@example.org');
  const move = { starts_at: '2099-02-01T19:00Z' };
  for (const change of [
    () => [1, 2].map((unit) => world.store.replace(0, unit)),
    () => Object.assign(world.store.catalog.pools[0] ?? {}, move),
    restore,
    () => world.store.exchange(0, 1, 'Box'),
  ]) {
    const before = (await shop.ada.mails('')).length;
    change();
    await world.work();
    const mails = await shop.ada.mails('');
    assert.ok(mails.length > before);
    assert.deepEqual(shop.has(mails.join()), [false, false]);
    for (const mail of mails) assert.deepEqual(await shop.behind(mail), [false, false]);
  }
});

test('the address that the buyer gives after a replacement gets the code, but not the next', async (t) => {
  const shop = await start(t);
  for (const address of ['bo@example.org', 'bo@example.org']) {
    shop.store.replace(0, 1);
    await shop.world.work();
    assert.deepEqual(shop.has(await shop.lastMail()), [false, true]);
    await shop.world.records.cursors.delete('feed'); // The shop reads each event again.

    const mail = await shop.sendTo(address);
    assert.match(mail, /^To: bo@/m);
    assert.deepEqual([...shop.has(mail), ...(await shop.behind(mail))], [true, true, true, true]);
    assert.deepEqual(await shop.behind(shop.first), [false, true]);
    assert.deepEqual(await shop.world.records.problems.keys(), []);
  }
});

test('mails and old links wait while a restore has lost the cursor in the feed', async (t) => {
  const { world, ada, ...shop } = await start(t);
  const restore = world.store.backup();
  world.store.admit(0, 1);
  await world.work();
  restore();
  assert.match(await shop.asStranger(PLAIN_LINK), /^503[^]*recovering/);
  await shop.sendTo('bo@example.org');

  assert.deepEqual(shop.has(String(await ada.mails('-copy'))), [true, true]);
});

test('after a replacement, the form offers no address until one is given again', async (t) => {
  const { world, ada, ...shop } = await start(t);
  const page = () => visit(t, world, ada, PLAIN_LINK);
  assert.match(await page(), /value="ada@/);
  world.store.replace(0, 1);
  await world.work();
  assert.doesNotMatch(await page(), /value="ada@/);
  await shop.sendTo('bo@example.org');
  assert.match(await page(), /value="bo@/);
});

test('a form from before a replacement sends no new code to its old address', async (t) => {
  const { world, ada, ...shop } = await start(t);
  const form = `key=${randomUUID()}&address=ada@example.org`;
  const before = await shop.mailForm();
  await visit(t, world, ada, before, form);
  world.store.replace(0, 1);
  const unheard = await shop.mailForm();
  await world.work();

  for (const path of [before, unheard, '/baskets/ID/mail']) {
    const page = await visit(t, world, ada, path, form);
    assert.match(page, /^409[^]*Enter your address again/);
    assert.doesNotMatch(page, /value="ada@/);
    assert.deepEqual(shop.has(page), [true, true]);
  }
  await shop.asStranger('/lost', 'address=ada@example.org');
  await world.work();
  assert.deepEqual(shop.has(String(await ada.mails(''))), [false, true]);
});

test('a domain with an umlaut gets its mail, however the browser sends it', async (t) => {
  const { world, ada, ...shop } = await start(t);
  await shop.sendTo('bo@Müller.example');
  assert.equal(await world.records.addresses.get(ada.id), 'bo@xn--mller-kva.example');
  await shop.asStranger('/lost', 'address=bo@müller.example');
  await world.work();
  assert.equal((await ada.mails('-lost')).length, 1);
});

test('a replacement that a restore has lost is a problem, until it is repeated', async (t) => {
  const { world, store, ada } = await start(t);
  const problemAfter = async (restore: () => void) => {
    await world.work();
    await world.records.problems.delete(`${ada.id}-old-code`);
    restore();
    await world.work();
    return (await world.records.problems.get(`${ada.id}-old-code`)) ?? '';
  };
  store.replace(0, 1);
  const restore = store.backup();
  store.replace(0, 2);
  assert.match(await problemAfter(restore), /: order 0, ticket 2\.\n/);
  store.replace(0, 2);
  assert.equal(await problemAfter(store.backup()), '');

  const earlier = store.backup();
  store.replace(0, 1);
  const restoreAndRepeat = () => {
    earlier();
    store.replace(0, 1);
  };
  assert.equal(await problemAfter(restoreAndRepeat), '');
});

test('a new code for a buyer who has erased the address is a problem', async (t) => {
  for (const isInOutbox of [false, true]) {
    const { world, ada } = await start(t);
    world.store.replace(0, 1);
    if (isInOutbox) await world.work({ mails: false });
    await erase(world.records, ada.id);
    await world.work();
    assert.match((await world.records.problems.get(`${ada.id}-code`)) ?? '', /order 0[^]*resend/);
    assert.deepEqual(await ada.mails(''), []);
  }
});

test('an address that is corrected after Back gets its mail', async (t) => {
  const [shop, key] = [await start(t), randomUUID()];
  for (const name of ['ob', 'bo', 'bo']) await shop.sendTo(`${name}@example.org`, key);

  const mails = String(await shop.ada.mails('-copy'));
  assert.equal(mails.match(/(?<=^To: )\w+/gm)?.join(), 'ob,bo');
});

test('a crash at any step loses no mail about a replacement, and gives no code away', async (t) => {
  for (let step = 0; ; step++) {
    const { world, ada, ...shop } = await start(t);
    world.store.replace(0, 1);
    let steps = 0;
    world.beforeStep = () => assert.ok(steps++ < step);
    await world
      .work()
      .then(() => world.shop.mailer.sendCopy(ada.id, 'bo@example.org', 'k'))
      .catch(() => {});
    if (steps <= step) return t.diagnostic(`${step} steps`);
    world.beforeStep = () => {};
    world.shop = world.newShop();
    assert.deepEqual(await shop.behind(shop.first), [false, true], `step ${step}`);
    await world.shop.mailer.sendLost('ada@example.org');
    await world.work();

    const subjects = (await ada.mails()).map((mail) => /Subject: (.*):/.exec(mail)?.[1]);
    assert.deepEqual(subjects, ['Your ticket has a new code'], `step ${step}`);
    assert.deepEqual(shop.has(String(await ada.mails(''))), [false, true], `step ${step}`);
  }
});

test('an address that cannot work comes back to the buyer before the payment', async (t) => {
  const { world, store, ada } = await start(t);
  const zone: Record<string, unknown[] | string> = {
    'MX shop.example': [{ exchange: 'mail.shop.example' }],
    'MX closed.example': [{ exchange: '' }],
    'A closed.example': ['192.0.2.1'],
    'MX host.example': 'ENODATA',
    'AAAA host.example': ['2001:db8::1'],
    'MX slow.example': 'ETIMEOUT',
    'A broken.example': 'ESERVFAIL',
  };
  const ask = (type: string) => (name: string) => {
    const answer = zone[`${type} ${name}`] ?? 'ENOTFOUND';
    if (Array.isArray(answer)) return Promise.resolve(answer);
    return Promise.reject(Object.assign(new Error(answer), { code: answer }));
  };
  const dns = { resolveMx: ask('MX'), resolve4: ask('A'), resolve6: ask('AAAA') };
  world.shop = world.newShop({}, dns as Dns);
  const { id } = store.createCheckout({ lines: [{ name: 'Seat', quantity: 1 }] });
  const pay = (address: string) => visit(t, world, ada, `/baskets/${id}/pay`, `address=${address}`);
  const refuses = async (address: string, why: string) =>
    assert.match(await pay(address), new RegExp(`^400[^]*${why}[^]*value="${address}"`));

  for (const name of ['a.', '.a', 'a..b', 'a b', 'a'.repeat(65)]) {
    await refuses(`${name}@shop.example`, 'whole mail address');
  }
  for (const domain of ['shop', 'shop.e', '-shop.example', 'shop,example', '192.0.2.10']) {
    await refuses(`a@${domain}`, 'whole mail address');
  }
  for (const name of ['closed', 'missing']) await refuses(`a@${name}.example`, 'No mail can reach');
  assert.equal(await world.records.sessions.get(id), undefined);

  for (const name of ['shop', 'host', 'slow', 'broken']) {
    assert.match(await pay(`a.o'hara@${name}.example`), /^303/, name);
  }
  delete zone['MX shop.example'];
  assert.match(await pay('a@missing.example'), /^303/, 'this DNS knows no public names');
});
