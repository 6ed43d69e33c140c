// The shop after restores of the store. Each ticket costs 20.00, and the hall has 10 seats.
// RESTORE_RUNS repeats the random test, and RESTORE_SEED sets its first seed.

import assert from 'node:assert/strict';
import { randomInt, randomUUID } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import { erase } from '../example/buyers.ts';
import { failed, FakeStore, refused } from './fake-store.ts';
import { visit, World, type Buyer } from './fake-world.ts';
import { randomOf } from './support.ts';

console.error = () => {};

/** A shop that has run, and the restore of its empty store. */
async function start(starts?: string) {
  const world = new World(starts);
  await world.work();
  return { world, store: world.store, records: world.records, restore: world.store.backup() };
}

/** The shop does its work before and after a restore. */
async function pass(world: World, restore: () => void, meanwhile?: () => unknown) {
  await world.work();
  restore();
  await meanwhile?.();
  await world.work();
}

async function assertAtRest({ records }: World, ...problems: string[]) {
  for (const table of ['repairs', 'debts', 'outbox'] as const) {
    assert.deepEqual(await records[table].keys(), [], table);
  }
  assert.deepEqual((await records.problems.keys()).sort(), problems.sort());
}

async function assertMailed(buyer: Buyer) {
  const mail = (await buyer.news()).replaceAll('-', '');
  assert.match(mail, /replaces all earlier/);
  for (const { code } of buyer.valid()) assert.ok(mail.includes(code));
}

function skip(t: TestContext, minutes: number) {
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() + minutes * 60_000 });
}

for (const hasRead of [true, false]) {
  test(`lost and closed baskets are bought again, ${hasRead ? 'after' : 'without'} a lost cursor in the feed`, async () => {
    const { world, store } = await start();
    const [kept, closed] = [await world.buy({ Seat: 1 }), await world.begin({ Seat: 1 })];
    const [late, never] = [await world.begin({ Seat: 1 }), await world.begin({ Seat: 1 })];
    const restore = store.backup();
    closed.pay();
    await world.shop.payments.settle(closed.id);
    const [lost, unheard] = [await world.buy({ Seat: 1 }), await world.begin({ Seat: 1 })];
    unheard.pay();
    if (hasRead) await world.work();
    restore();
    await world.work();
    late.pay();
    await world.shop.payments.settle(late.id);
    await world.work();

    for (const buyer of [closed, late, lost, unheard]) {
      assert.deepEqual(buyer.has(), [1, 0]);
      await assertMailed(buyer);
    }
    assert.deepEqual([kept.has(), await kept.news(), never.has()], [[1, 0], '', [0, 0]]);
    await assertAtRest(world);
  });
}

test('the old link shows and returns the new tickets, and new buyers wait for the repairs', async (t) => {
  const { world, restore } = await start();
  const buyer = await world.buy({ Seat: 2 });
  const join = () => visit(t, world, buyer, '/baskets', `key=${randomUUID()}&quantity:Seat=1`);
  await pass(world, restore, async () => {
    assert.match(await visit(t, world, buyer, '/baskets/ID'), /recovering your tickets/);
    assert.match(await join(), /^503/);
  });

  assert.equal((await visit(t, world, buyer, '/baskets/ID')).match(/<svg/g)?.length, 2);
  assert.equal((await world.shop.sales.listed(buyer.customer))[0]?.id, buyer.id);
  await visit(t, world, buyer, '/baskets/ID/return?ticket=0-1', '');
  await world.work();
  assert.deepEqual(buyer.has(), [1, 2000]);
  assert.match(await join(), /^303/);
});

for (const sale of ['kept', 'lost', 'sold out']) {
  test(`lost refunds of all kinds count once if the sale is ${sale}`, async () => {
    const { world, store, restore } = await start();
    const [buyer, gone] = [await world.buy({ Seat: 4 }), await world.buy({ Seat: 2 })];
    const later = store.backup();
    store.refund(0, { units: [1], amount: '18.00' });
    store.refund(0, { units: [3], pay_back: false });
    for (let i = 0; i < 2; i++) store.refund(0, { quantity: 0, amount: '3.00' });
    store.refund(1, { quantity: 2 });
    if (sale === 'sold out') store.refusal = refused('out_of_stock');
    await pass(world, sale === 'kept' ? later : restore);

    const units = buyer.valid().map(({ unit }) => unit);
    assert.deepEqual([units, buyer.has()[1]], sale === 'sold out' ? [[], 6000] : [[2, 4], 2400]);
    assert.deepEqual([gone.has(), await gone.news()], [[0, 4000], '']);
    await assertAtRest(world);
  });
}

test('an order number that another buyer or line gets confuses no refund', async () => {
  const { world, store, restore } = await start();
  const buyer = await world.buy({ Seat: 2, Box: 2 });
  store.refund(1, {});
  await pass(world, restore, () => world.buy({ Box: 2 }));
  assert.equal(buyer.order('Seat'), 1);
  store.refund(1, {});
  await world.work();

  assert.deepEqual([buyer.has(), store.refunds(0)], [[2, 4000], []]);
});

test('a return that is repeated across a restore takes no ticket of the next buyer', async (t) => {
  const { world, store, restore } = await start();
  const buyer = await world.buy({ Seat: 1 });
  const refund = store.refund.bind(store);
  const late = t.mock.method(store, 'refund', (...request: Parameters<typeof refund>) => {
    restore();
    store.confirm(store.createCheckout({ lines: [{ name: 'Seat', quantity: 1 }] }).id);
    return refund(...request);
  });

  assert.match(await visit(t, world, buyer, '/baskets/ID/return?ticket=0-1', ''), /^503/);
  assert.deepEqual([late.mock.callCount(), store.refunds(0)], [1, []]);
});

test('a lost cancellation that was not yet paid stays undone, and can come again', async () => {
  const { world, store } = await start();
  const buyer = await world.buy({ Seat: 2 });
  const restore = store.backup();
  store.refund(0, {});
  await world.shop.feedReader.round();
  restore();
  await world.work();
  assert.deepEqual(buyer.has(), [2, 0]);
  await assertMailed(buyer);
  store.refund(0, {});
  await world.work();
  assert.deepEqual(buyer.has(), [1, 2000]);
});

test('a cancellation that the seller has repeated is not made twice', async () => {
  const { world, store } = await start();
  const buyer = await world.buy({ Seat: 2 });
  const restore = store.backup();
  store.refund(0, {});
  await pass(world, restore, () => store.refund(0, {}));

  assert.deepEqual(buyer.has(), [1, 2000]);
  await assertAtRest(world);
});

for (const refusal of [refused('closed'), refused('limit_exceeded'), failed(410)]) {
  test(`after ${refusal.message}, the buyer has the money, also if a restore brings the tickets back`, async (t) => {
    const { world, store, records, restore } = await start();
    const buyer = await world.buy({ Seat: 2 });
    for (const next of [restore, store.backup(), restore]) {
      store.refusal = buyer.has()[1] === 0 ? refusal : undefined;
      await pass(world, next);
      assert.deepEqual(buyer.has(), [0, 4000]);
      assert.match(await buyer.news(), /get back what you paid/);
      assert.match(await visit(t, world, buyer, '/baskets/ID'), /get back what you paid/);
    }
    await visit(t, world, buyer, '/erase', '');
    assert.deepEqual([await records.addresses.keys(), await records.mails.keys()], [[], []]);
    await assertAtRest(world);
  });
}

for (const refusal of [undefined, refused('not_open'), refused('others_waiting'), failed(404)]) {
  for (const passes of [true, false]) {
    test(`${refusal?.message ?? 'another price'} ${passes ? 'delays the tickets' : 'ends in a refund after an hour'}`, async (t) => {
      const { world, store, records, restore } = await start();
      store.state.price = '25.00';
      const buyer = await world.buy({ Seat: 2 });
      await pass(world, restore, () => (store.refusal = refusal));
      assert.match((await records.problems.get(`${buyer.id}-repair`)) ?? '', /2 Seat at 25\.00/);
      if (passes) [store.refusal, store.state.price] = [undefined, '25.00'];
      skip(t, passes ? 1 : 61);
      await world.work();

      assert.deepEqual(buyer.has(), passes ? [2, 0] : [0, 5000]);
      await assertAtRest(world);
    });
  }
}

test('a buyer of returned seats is not refunded while their cancellation fails', async (t) => {
  const { world, store, restore } = await start();
  await world.buy({ Seat: 10 });
  store.refund(0, {});
  const buyer = await world.buy({ Seat: 1 });
  world.beforeStep = (name) => assert.notEqual(name, 'refund');
  await pass(world, restore);
  world.beforeStep = () => {};
  skip(t, 1);
  await world.work();

  assert.deepEqual(buyer.has(), [1, 0]);
  await assertAtRest(world);
});

/** Leaves only the records that release 1.2.0 wrote. */
async function forget({ records }: World) {
  for (const table of [records.baskets, records.histories]) await table.purge('');
  await records.cursors.delete('restore');
}

type Act = (world: World, buyer: Buyer) => unknown;
const returnOne: Act = ({ store }) => store.refund(0, { units: [1] });
const admit: Act = ({ store }) => store.admit(0, 1);
const UNCLEAR: Record<string, { isKept?: true; before?: Act; after?: Act }> = {
  'has been used': { before: admit },
  'at its evening': { after: ({ store }) => (store.refusal = refused('closed')) },
  'an exchange': {
    before: ({ store }) => store.refund(0, { pay_back: false, once: 'exchange:1' }),
  },
  'lost an exchange': { before: ({ store }) => store.exchange(0, 1, 'Box') },
  'exchange of its': { isKept: true, before: ({ store }) => store.exchange(0, 1, 'Box') },
  'Stripe has refunded 5.00': {
    before: ({ paidBack }, { id }) => paidBack.push({ payment_intent: id, amount: 500 }),
  },
  'with its number': { isKept: true, before: returnOne, after: ({ store }) => store.refund(0, {}) },
  already_admitted: { isKept: true, before: returnOne, after: admit },
  'no copy': { after: forget },
  'for which tickets': { isKept: true, before: returnOne, after: forget },
};
for (const [why, { isKept, before, after }] of Object.entries(UNCLEAR)) {
  test(`an unclear basket goes to a person, and stays there: ${why}`, async () => {
    const { world, store, records, restore } = await start('2020-01-01T19:00Z');
    const buyer = await world.buy({ Seat: 2 });
    const later = store.backup();
    before?.(world, buyer);
    let had = buyer.has();
    await pass(world, isKept ? later : restore, async () => {
      await after?.(world, buyer);
      had = buyer.has();
    });
    assert.deepEqual(buyer.has(), had);
    assert.match((await records.problems.get(buyer.id)) ?? '', new RegExp(`${why}[^]*2 Seat`));
    assert.match(await buyer.news(), /seller is checking/);

    await records.problems.delete(buyer.id);
    await pass(world, restore, () => (store.refusal = undefined));
    assert.deepEqual(buyer.has(), [0, had[1]]);
    await assertAtRest(world, buyer.id);
  });
}

test('a lost refund of an exchanged ticket is repeated on that ticket, and paid once', async () => {
  const { world, store } = await start();
  const buyer = await world.buy({ Seat: 2 });
  const last = store.exchange(store.exchange(0, 1, 'Box'), 1, 'Seat');
  const restore = store.backup();
  store.refund(last, {});
  store.refund(0, { quantity: 0, amount: '1.00', pay_back: false, paid_by: 'cash' });
  await pass(world, restore);

  assert.deepEqual([buyer.has(), buyer.order()], [[1, 2000], 0]);
  assert.equal(store.refunds(0)[1]?.paid_by, 'cash');
  await assertMailed(buyer);
  await assertAtRest(world);
});

test('a ticket that a lost exchange makes valid again is not refunded twice', async () => {
  const { world, store } = await start();
  const buyer = await world.buy({ Seat: 2 });
  const restore = store.backup();
  store.refund(store.exchange(0, 1, 'Box'), {});
  await pass(world, restore, () => store.refund(0, { units: [1] }));

  assert.deepEqual(buyer.has(), [1, 2000]);
});

test('a lost refund that staff owe goes to a person', async () => {
  const { world, store } = await start();
  const buyer = await world.buy({ Seat: 1 });
  const order = store.exchange(0, 1, 'Box', 'cash');
  const restore = store.backup();
  store.refund(order, { pay_back: false, paid_by: 'owed' });
  await pass(world, restore);

  assert.deepEqual(buyer.has(), [1, 0]);
  await assertAtRest(world, buyer.id);
});

test('a refunded basket that comes back with an exchange goes to a person', async () => {
  const { world, store, restore } = await start();
  const buyer = await world.buy({ Seat: 1 });
  store.exchange(0, 1, 'Box');
  const later = store.backup();
  store.refusal = refused('closed');
  restore();
  await pass(world, later);

  assert.deepEqual(buyer.has(), [1, 2000]);
  await assertAtRest(world, buyer.id);
});

test('a refunded ticket that got in goes to a person, also beside a used one', async () => {
  const { world, store } = await start();
  const buyer = await world.buy({ Seat: 2 });
  store.admit(0, 1);
  const restore = store.backup();
  store.refund(0, { units: [2] });
  await pass(world, restore, () => store.admit(0, 2));

  await assertAtRest(world, buyer.id);
});

test('the sales of release 1.2.0 are copied at the first start', async () => {
  const { world, store, restore } = await start();
  const [buyer, guest] = [await world.buy({ Seat: 3 }), await world.buy({ Seat: 1 })];
  store.refund(0, {});
  store.refund(0, { pay_back: false });
  store.admit(1, 1);
  await world.work();
  await forget(world);
  await pass(world, restore);

  assert.deepEqual(buyer.has(), [1, 2000]);
  await assertAtRest(world, guest.id);
});

test('an erased buyer gets tickets but no mail, also for a free basket', async () => {
  const { world, store, records } = await start();
  store.state.price = '0.00';
  const restore = store.backup();
  const buyer = await world.buy({ Seat: 2 });
  await pass(world, restore, () => erase(records, buyer.id));

  assert.deepEqual([buyer.has(), await records.mails.keys()], [[2, 0], []]);
  await assertAtRest(world, `${buyer.id}-untold`);
});

test('a refund at the counter is noted once, also if its numbers are given again', async () => {
  const { world, store, records, restore } = await start();
  const key = 'order-0-refund-1-of-2000-no-payment';
  const atCounter = (name: string) => {
    store.confirm(store.createCheckout({ lines: [{ name, quantity: 1 }] }).id);
    store.refund(0, {});
  };
  atCounter('Seat');
  const later = store.backup();
  await pass(world, restore, () => atCounter('Box'));
  assert.match((await records.problems.get(key)) ?? '', /Seat.*\n.*Box/);
  await pass(world, later, () => records.problems.delete(key));
  await assertAtRest(world);
});

test('a store that was started empty causes no purchase and no refund', async (t) => {
  const { world, store, records } = await start();
  const buyer = await world.buy({ Seat: 2 });
  const restore = store.backup();
  const wipe = () => (store.state = new FakeStore().state);
  await pass(world, wipe, () => visit(t, world, buyer, '/baskets/ID'));
  assert.deepEqual([buyer.has(), await records.problems.keys()], [[0, 0], ['feed']]);
  assert.equal(await world.shop.feedReader.isInStep(), false);

  await pass(world, restore);
  assert.deepEqual(buyer.has(), [2, 0]);
  await assertAtRest(world);
});

for (const fault of ['a crash', 'a restore of that state', 'the same restore', 'an earlier one']) {
  test(`each step of the repairs survives ${fault}`, async (t) => {
    for (let step = 0; ; step++) {
      const { world, store, records, restore: earlier } = await start();
      const kept = await world.buy({ Seat: 8 });
      const restore = store.backup();
      store.refund(0, {});
      const lost = await world.buy({ Seat: 3 });
      store.refund(1, { quantity: 0, amount: '1.00' });
      store.refund(1, {});
      store.state.free++;
      const unlucky = await world.buy({ Seat: 2 });
      await world.work({ mails: false });
      restore();

      let steps = 0;
      world.beforeStep = () => {
        if (fault === 'a crash') return assert.ok(steps++ < step);
        if (steps++ !== step) return;
        (({ 'the same restore': restore, 'an earlier one': earlier })[fault] ?? store.backup())();
      };
      await world.work({ mails: false }).catch(() => {});
      if (steps <= step) return t.diagnostic(`${step} steps`);
      world.beforeStep = () => {};
      if (fault === 'a crash') world.shop = world.newShop();
      await world.work({ mails: false });

      const buyers = [kept, lost, unlucky];
      const outcome = buyers.map((buyer) => buyer.has()).join(' ');
      assert.equal(outcome, '7,2000 2,2100 0,4000', `step ${step}`);
      const mails = (await records.outbox.keys()).join();
      for (const { id } of buyers) assert.ok(mails.includes(`${id}-restored`), `step ${step}`);
      await records.outbox.purge('');
      await assertAtRest(world);
    }
  });
}

const firstSeed = Number(process.env.RESTORE_SEED ?? randomInt(2 ** 31));
test(`after random restores and crashes, each cent is a ticket or a refund (seed ${firstSeed})`, async (t) => {
  const counts = { exact: 0, unclear: 0 };
  for (let seed = firstSeed; seed < firstSeed + Number(process.env.RESTORE_RUNS ?? 30); seed++) {
    const random = randomOf(String(seed), 'restores');
    const pick = <T>(list: T[]) => list[Math.floor(random() * list.length)];
    const { world, store, records, restore } = await start();
    const [backups, buyers] = [[restore], [] as Buyer[]];
    const returnTicket = () => {
      const ticket = pick(buyers.flatMap((buyer) => buyer.valid()));
      if (ticket) store.refund(ticket.order_number, { units: [ticket.unit] });
    };
    const exchangeTicket = () => {
      const ticket = seed % 2 === 0 && pick(buyers.flatMap((buyer) => buyer.valid()));
      if (ticket) store.exchange(ticket.order_number, ticket.unit, 'Seat');
    };
    const workUntilCrash = async () => {
      let left = random() * 150;
      world.beforeStep = () => assert.ok(left-- > 0);
      await world.work({ mails: false }).catch(() => {});
      world.beforeStep = () => {};
      world.shop = world.newShop();
    };
    const acts: (() => unknown)[] = [
      async () => store.state.free >= 3 && buyers.push(await world.buy({ Seat: 2, Box: 1 })),
      () => world.shop.payments.settle(pick(buyers)?.id ?? ''),
      () => backups.push(store.backup()),
      () => pick(backups)?.(),
      ...[exchangeTicket, returnTicket, returnTicket, workUntilCrash, workUntilCrash],
    ];
    for (let i = 0; i < 50; i++) await pick(acts)?.();
    await world.work({ mails: false });

    for (const buyer of buyers) {
      const [tickets, cents] = buyer.has();
      const isUnclear = await records.problems.get(buyer.id);
      counts[isUnclear ? 'unclear' : 'exact']++;
      assert.ok(cents <= 6000, `seed ${seed}`);
      if (!isUnclear) assert.equal(2000 * tickets + cents, 6000, `seed ${seed}`);
    }
  }
  t.diagnostic(JSON.stringify(counts));
  assert.ok(counts.exact > counts.unclear);
});
