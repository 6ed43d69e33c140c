// The shop's mails when the mail server fails, texts are hostile, or a buyer is erased.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer, Socket, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import type Stripe from 'stripe';
import { ToyStore } from '../src/index.ts';
import { erase, isAddress } from '../example/buyers.ts';
import { Codes } from '../example/codes.ts';
import { Mailer } from '../example/mail.ts';
import { parseProgramme } from '../example/programme.ts';
import { recordsIn } from '../example/records.ts';
import { Refunds } from '../example/refunds.ts';
import { Sales } from '../example/sales.ts';
import { Catalog } from '../example/season.ts';
import { Tickets } from '../example/tickets.ts';
import { frontEnd, ok, PACKAGE, readable } from './support.ts';

const ADA = 'ada@example.org';
const HOSTILE = '<b>"A", x@example.org\r\nBcc: eve@example.org';

/** A shop whose basket `b` has a pass, Ada's address, and its first mail in the outbox. */
async function start(t: TestContext, server?: string) {
  const log = t.mock.method(console, 'error', () => {});
  const directory = await mkdtemp(join(tmpdir(), 'toystore-mail-'));
  t.after(() => rm(directory, { recursive: true }));
  const records = recordsIn(directory);
  await records.addresses.set('b', ADA);
  await records.confirmations.insert('b', 'order 7');
  await records.outbox.insert('b', 'b');

  const ticket = { code: 'ABCDEFGHJKMNP117', order_number: 7, unit: 1, name: 'p' };
  const uses = ['Sunday', 'Friday', 'Public share'].map((name) => ({ name, quantity: 1 }));
  const evenings = ['Friday', 'Saturday', 'Sunday'].map((name, i) => {
    return { name, starts_at: `2027-03-0${5 + i}T18:30Z` };
  });
  const answers: Record<string, object> = {
    '/checkouts/b': { id: 'b', state: 'confirmed', lines: [{ name: 'p', unit_price: 50 }] },
    '/checkouts/b/tickets': [{ ...ticket, state: 'valid', admissions: [] }],
    '/products?view=full': [{ name: 'p', title: HOSTILE, group: `${HOSTILE}!`, uses }],
    '/pools': [...evenings, { name: 'Public share', part_of: 'Friday' }],
    '/events?limit=1000': [],
    '/seller': { zone: 'Europe/Berlin', currency: 'EUR' },
  };
  const front = await frontEnd(t, (response, request) =>
    ok(answers[request.url ?? ''])(response, request),
  );
  const store = new ToyStore(front.url, { timeoutMs: 60_000 });
  t.after(() => store.close());
  const catalog = new Catalog(store, { programme: parseProgramme('{}') });
  const url = new URL('http://127.0.0.1/');
  const settings = { server, venue: HOSTILE, from: 'a@shop.example', url };
  const sales = new Sales(store, records);
  const tickets = new Tickets(store, records, sales, catalog);
  const refunds = new Refunds(sales, {} as Stripe, records);
  const codes = new Codes(store, records, sales);
  const mailer = new Mailer(sales, refunds, tickets, codes, catalog, records, settings);
  return {
    ...{ directory, records, mailer, catalog, answers },
    async sendAll() {
      for (const key of await records.outbox.keys()) await mailer.tryToSend(key);
    },
    /** The log, and the content of every file. */
    async everything() {
      const files = await readdir(directory, { recursive: true });
      const texts = files.map((file) => readFile(join(directory, file), 'utf8').catch(() => ''));
      return [...(await Promise.all(texts)), ...log.mock.calls.map((c) => c.arguments)].join();
    },
  };
}

/** Gives these answers to the first commands of each kind, and accepts the later ones. */
async function mailServer(t: TestContext, answers: Record<string, string[]>) {
  const mails: string[] = [];
  const usual: Record<string, string> = {
    EHLO: '250-hello\r\n250 AUTH PLAIN',
    AUTH: '235 welcome',
    DATA: '354 go on',
  };
  const server = createServer((socket) => {
    let mail: string | undefined;
    const say = (text = '250 ok') => socket.write(`${text}\r\n`);
    say(answers.greeting?.shift() ?? '220 ready');
    createInterface({ input: socket, crlfDelay: Infinity })
      .on('error', () => {})
      .on('line', (line) => {
        if (mail !== undefined && line !== '.') return void (mail += `${line}\r\n`);
        if (mail !== undefined) mails.push(mail);
        const command = line.split(' ')[0] ?? '';
        const answer = answers[command]?.shift() ?? usual[command];
        mail = answer === usual.DATA ? '' : undefined;
        if (answer === 'hang up') socket.destroy();
        else say(answer);
      });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  return { mails, url: `smtp://shop:secret@127.0.0.1:${port}` };
}

test('a mail has the code and the evenings, and texts stay texts', async (t) => {
  const shop = await start(t);
  await shop.sendAll();

  const mail = (await shop.records.mails.get('b')) ?? assert.fail();
  const head = mail.split('\r\n\r\n')[0] ?? '';
  assert.doesNotMatch(head, /^Bcc/im);
  assert.match(head, /^To: ada@example\.org\r$/m);
  const [, text = '', html = ''] = readable(mail).split(/Content-Type: text\/\w+/);
  assert.match(text, /Friday, 5 March 2027 at 19:30 CET\s+Sunday, 7 March 2027 at 19:30 CET\s/);
  assert.match(text, /Order 7, ticket 1\s+ABCD-EFGH-JKMN-P117\s/);
  assert.doesNotMatch(text, /Saturday|Public share/);
  assert.match(html, /<h2>&#60;b&#62;/);
  assert.doesNotMatch(html, /<b>/);
});

test('a mail program does not decode a title in the subject', async (t) => {
  const shop = await start(t);
  shop.answers['/products?view=full'] = [{ name: 'p', group: '=?utf-8?q?x?=' }];
  await shop.sendAll();

  assert.doesNotMatch(
    (await shop.records.mails.get('b')) ?? assert.fail(),
    /^Subject.*=\?utf-8\?q\?x/m,
  );
});

test('a ticket keeps its words when its product and its evenings are retired', async (t) => {
  const shop = await start(t);
  await shop.sendAll();
  shop.answers['/products?view=full'] = shop.answers['/pools'] = [];
  await shop.catalog.read();
  await shop.mailer.sendCopy('b', ADA, 'k');
  await shop.sendAll();

  const mail = readable((await shop.records.mails.get('b-copy-k')) ?? '');
  assert.match(mail, /org!\s+Friday, 5 March 2027[^]*org · €50\.00/);
});

test('a mail stays in the outbox until the server takes it, and is then sent no more', async (t) => {
  const server = await mailServer(t, { RCPT: [`451 ${ADA} is busy`], '.': ['451 later'] });
  const shop = await start(t, server.url);
  for (const command of ['RCPT TO', 'DATA']) {
    await shop.sendAll();
    const problem = await shop.records.problems.get('b-mail');
    assert.match(problem ?? '', new RegExp(`${command} with 451\n.*tries again`));
  }
  await shop.sendAll();
  await shop.records.outbox.insert('b', 'b'); // A second callback does this.
  await shop.sendAll();

  const [refused, taken, ...others] = server.mails.map((mail) => /Message-ID:\s+<.*>/.exec(mail));
  assert.deepEqual([taken?.[0] ?? assert.fail(), others], [refused?.[0], []]);
  const { outbox, problems, mails } = shop.records;
  assert.deepEqual([await outbox.keys(), await problems.keys(), await mails.keys()], [[], [], []]);
});

const OFFERS_TLS = '250-hello\r\n250 STARTTLS';
const REFUSALS: Record<string, string[]>[] = [
  { greeting: ['554 5.7.1 your host is blocked'] },
  { EHLO: [OFFERS_TLS], STARTTLS: ['454 4.7.0 no TLS now'] },
  { EHLO: [OFFERS_TLS], STARTTLS: ['hang up'] },
  { AUTH: ['535 5.7.8 secret is wrong'] },
  { MAIL: ['550 5.1.1 who are you'] },
  { RCPT: ['530 5.7.0 use STARTTLS first'] },
  { RCPT: [`554 5.7.1 <${ADA}>: Relay access denied`] },
  { RCPT: ['550 relay not permitted'] },
  { RCPT: ['550 5.1.1 Sender address rejected'] },
  { RCPT: ['553 5.1.8 unknown domain'] },
  { RCPT: ['550 5.1.1.9 is on a block list'] },
  { DATA: ['550 5.4.5 daily quota exceeded'] },
  { '.': ['554 the sender is not verified'] },
  { '.': ['hang up'] },
];

for (const answers of REFUSALS) {
  test(`a refusal of the shop loses and blocks no mail: ${JSON.stringify(answers)}`, async (t) => {
    const server = await mailServer(t, answers);
    const shop = await start(t, server.url);
    const { outbox, problems } = shop.records;
    await outbox.insert('b-copy', 'b');
    await shop.sendAll();
    const [refused, ...others] = await outbox.keys();
    assert.match((await problems.get(`${refused}-mail`)) ?? '', /tries again.*SHOP_SMTP_URL/);
    assert.deepEqual(others, []);

    server.mails.length = 0;
    await shop.sendAll();
    const left = [...(await outbox.keys()), ...(await problems.keys())];
    assert.deepEqual([server.mails.length, left], [1, []]);
    await erase(shop.records, 'b');
    assert.doesNotMatch(await shop.everything(), /ada@|secret/);
  });
}

test('a refused login is reported at the start, until a mail has gone out', async (t) => {
  const shop = await start(t, (await mailServer(t, { AUTH: ['535 5.7.8 no'] })).url);
  await shop.mailer.checkServer();
  assert.match((await shop.records.problems.get('mail-server')) ?? '', /AUTH PLAIN with 535 5.7.8/);
  await shop.sendAll();

  assert.deepEqual(await shop.records.problems.keys(), []);
});

test('the seller sends a replaced code to the right address', async (t) => {
  const { directory, records, ...shop } = await start(t);
  const history = { checkout: 'b', cancellations: [], replacements: [{ name: 'p', unit: 1 }] };
  await records.histories.set('b', JSON.stringify(history));
  const run = (...args: string[]) =>
    promisify(execFile)(process.execPath, [`${PACKAGE}example/resend.ts`, ...args], {
      env: { SHOP_DATA: directory },
    });
  await assert.rejects(run('b', 'bo@example'), { code: 2 });
  await assert.rejects(run('c', 'bo@example.org'), { code: 2 });
  await shop.sendAll();
  assert.match((await records.problems.get('b-code')) ?? '', /order 7[^]*resend\.ts b ADDRESS/);
  assert.doesNotMatch(readable(await shop.everything()), /ABCD-EFGH|image\/gif|bo@/);

  await run('b', 'bo@example.org');
  await shop.sendAll();
  assert.match(readable(await shop.everything()), /To: bo@example.org[^]*ABCD-EFGH/);
  assert.deepEqual(await records.problems.keys(), []);
});

test('an unknown recipient is left to a person, and reaches no log', async (t) => {
  const shop = await start(t, (await mailServer(t, { RCPT: [`550 5.1.1 no ${ADA}`] })).url);
  await shop.sendAll();
  await erase(shop.records, 'b');

  assert.match((await shop.records.problems.get('b-mail')) ?? '', /550 5.1.1\n.*given up/);
  assert.deepEqual(await shop.records.outbox.keys(), []);
  assert.doesNotMatch(await shop.everything(), /ada@/);
});

test('tickets that reach a corrected address end their problem, but not that of other news', async (t) => {
  const server = await mailServer(t, { RCPT: ['550 5.1.1 no', '550 5.1.1 no'] });
  const { records, mailer, ...shop } = await start(t, server.url);
  await mailer.sendCopy('b', 'ob@example.org', 'k');
  await shop.sendAll();
  assert.match((await records.problems.get('b-mail')) ?? '', /SHOP_DATA=.* node example\/resend\.ts /);
  await records.problems.set('b-news-1-mail', 'a call-off');

  await mailer.sendCopy('b', 'bo@example.org', 'l');
  await shop.sendAll();
  assert.deepEqual([server.mails.length, await records.problems.keys()], [1, ['b-news-1-mail']]);
});

for (const answer of [
  '550 5.1.1 <sender@privaterelay.example>: not found',
  '550 5.1.1 Recipient address rejected: User unknown in relay recipient table',
  '550 No such user here',
]) {
  test(`the shop gives up after ${answer}`, async (t) => {
    const shop = await start(t, (await mailServer(t, { RCPT: [answer] })).url);
    await shop.sendAll();
    assert.match((await shop.records.problems.get('b-mail')) ?? '', /given up/);
  });
}

test('only a mail that is refused while others go out gets long pauses', async (t) => {
  const RCPT = ['550 no', '550 no', '250 ok', '550 no', '550 no', '451 later'];
  const { mailer, records } = await start(t, (await mailServer(t, { RCPT })).url);
  await records.outbox.insert('b-copy', 'b');
  const minutes = [];
  for (const key of ['b', 'b', 'b-copy', 'b', 'b', 'b']) {
    await mailer.tryToSend(key);
    if (key === 'b') minutes.push(mailer.maxPauseMs(key) / 60_000);
  }
  assert.deepEqual(minutes, [10, 10, 1440, 1440, 10]);
});

test('a server has ten minutes to accept a mail', async (t) => {
  const { url } = await mailServer(t, {});
  const limits: number[] = [];
  t.mock.method(Socket.prototype, 'setTimeout', function (this: Socket, ms: number) {
    if (ms && url.endsWith(`:${this.remotePort}`)) limits.push(ms);
    return this;
  });
  await (await start(t, url)).sendAll();
  assert.equal(limits.at(-1), 600_000);
});

test('tickets are sent again, but nobody can flood an address', async (t) => {
  t.mock.method(Date, 'now', () => 0);
  const shop = await start(t);
  await shop.records.addresses.set('unpaid', ADA);
  for (const address of ['ADA@example.org', ADA, 'eve@example.org']) {
    await shop.mailer.sendLost(address);
  }
  for (const key of '112345') await shop.mailer.sendCopy('b', 'bo@example.org', key);
  await assert.rejects(shop.mailer.sendCopy('b', 'eve@example.org', '6'), { status: 429 });

  const copies = [...'12345'].map((key) => `b-copy-${key}`);
  assert.deepEqual((await shop.records.outbox.keys()).sort(), ['b', ...copies, 'b-lost-0']);
  assert.equal(await shop.records.addresses.get('b'), 'bo@example.org');
});

test('the seller erases a buyer, with the mails and what a crash has left', async (t) => {
  const shop = await start(t);
  await shop.records.addresses.set('c', 'bo@example.org');
  await shop.sendAll();
  await shop.mailer.sendLost(ADA);
  await writeFile(join(shop.directory, 'addresses/b.txt.1.draft'), ADA);
  const run = (address: string) =>
    promisify(execFile)(process.execPath, [`${PACKAGE}example/erase.ts`, address], {
      env: { SHOP_DATA: shop.directory },
    });

  await assert.rejects(run('ada'), { code: 2 });
  assert.match((await run('Ada@example.org')).stdout, /this address: 1\./);
  assert.doesNotMatch(await shop.everything(), /ada@/);
  await shop.sendAll();
  assert.deepEqual([await shop.records.mails.keys(), await shop.records.outbox.keys()], [[], []]);
  assert.deepEqual(await shop.records.addresses.keys(), ['c']);
});

test('an address is one address', () => {
  assert.ok(isAddress("o'hara+tickets@mail.example.org"));
  const wrong = ['', 'ada', `${ADA},b@c`, `${ADA}\n`, `${ADA}\r\nBcc: b@c`, `Ada <${ADA}>`];
  assert.deepEqual([...wrong, `${'a'.repeat(254)}@b`].filter(isAddress), []);
});

test('a wrong programme is refused with the name of its field', () => {
  for (const [wrong, field] of [
    [{ title: 7 }, /title/],
    [{ evenings: {} }, /evenings/],
    [{ evenings: [null] }, /pool/],
    [{ evenings: [{ pool: 'Friday', starts: '2027-03-05T19:30' }] }, /starts/],
  ] as const) {
    assert.throws(() => parseProgramme(JSON.stringify(wrong)), field);
  }
});
