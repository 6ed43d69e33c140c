// The whole shop, with a store, a Stripe and records that are in memory. A test runs its loops.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { TestContext } from 'node:test';
import type Stripe from 'stripe';
import { toCents, type ToyStore } from '../src/index.ts';
import type { Dns } from '../example/buyers.ts';
import { Codes } from '../example/codes.ts';
import { FeedReader } from '../example/feed-reader.ts';
import { Mailer } from '../example/mail.ts';
import { News } from '../example/news.ts';
import { Payments } from '../example/payments.ts';
import { parseProgramme } from '../example/programme.ts';
import { recordsIn } from '../example/records.ts';
import { Refunds } from '../example/refunds.ts';
import { Repairs } from '../example/repairs.ts';
import { routes } from '../example/routes.ts';
import { Sales, sum } from '../example/sales.ts';
import { Catalog, type SeasonSettings } from '../example/season.ts';
import { Tickets } from '../example/tickets.ts';
import { FakeStore } from './fake-store.ts';
import { readable, serve } from './support.ts';

export type Buyer = Awaited<ReturnType<World['begin']>>;

export class World {
  readonly store = new FakeStore();
  readonly records = recordsIn('');
  readonly paidBack: { payment_intent: string; amount: number }[] = [];
  /** Runs before each write of a record, and before each call of the store or Stripe. */
  beforeStep: (name: string) => void = () => {};
  /** Above the stock, so that the store is the one that refuses. */
  mostSeats = 100;
  /** Replaces the Stripe in memory, from the next `newShop`. */
  stripe?: Stripe;
  shop;
  private readonly sessions = new Map<string, object>();

  /** @param starts the beginning of the evening */
  constructor(starts = '2099-01-01T19:00Z') {
    this.store.catalog.pools.push({ name: 'Hall', group: 'Hamlet', starts_at: starts });
    for (const table of Object.values(this.records)) {
      const rows = new Map<string, string>();
      const remove = (has: (key: string) => boolean) =>
        rows.forEach((_, key) => has(key) && rows.delete(key));
      Object.assign(table, {
        get: (key: string) => Promise.resolve(rows.get(key)),
        keys: () => Promise.resolve([...rows.keys()].reverse()),
        ...this.steps({
          set: (key: string, value: string) => void rows.set(key, value),
          insert: (key: string, value: string) => void rows.set(key, rows.get(key) ?? value),
          delete: (key: string) => rows.delete(key),
          purge: (prefix: string) => remove((key) => key.startsWith(prefix)),
        }),
      });
    }
    this.shop = this.newShop();
  }

  /** Makes each method a step that answers with a promise of a copy. A list needs no promise. */
  private steps(object: object): object {
    return new Proxy(object as Record<string, (...args: unknown[]) => unknown>, {
      get: (target, name: string) => {
        const call = (...args: unknown[]) => {
          this.beforeStep(name);
          return structuredClone(target[name]?.(...args));
        };
        if (name === 'allEvents' || name === 'list') return call;
        return (...args: unknown[]) => new Promise((done) => done(call(...args)));
      },
    });
  }

  newShop({ programme = parseProgramme('{}'), ...more }: Partial<SeasonSettings> = {}, dns?: Dns) {
    const { records, paidBack } = this;
    const store = this.steps(this.store) as ToyStore;
    type Refund = World['paidBack'][number];
    const inMemory = {
      checkout: {
        sessions: this.steps({
          create: (session: { client_reference_id: string }) => ({
            id: `cs_${session.client_reference_id}`,
          }),
          retrieve: (id: string) => this.sessions.get(id) ?? { status: 'open' },
        }),
      },
      refunds: this.steps({
        list: (of: Refund) => paidBack.filter((one) => one.payment_intent === of.payment_intent),
        create: (refund: Refund) => paidBack.push(refund) && refund,
      }),
    } as Stripe;
    const stripe = this.stripe ?? inMemory;
    const catalog = new Catalog(store, { programme, ...more });
    const url = new URL('http://127.0.0.1/');
    const sales = new Sales(store, records);
    const refunds = new Refunds(sales, stripe, records);
    const payments = new Payments(store, stripe, records, sales, refunds, 60);
    const tickets = new Tickets(store, records, sales, catalog);
    const settings = { server: undefined, dns, from: 'a@shop.example', url, venue: 'Globe' };
    const codes = new Codes(store, records, sales);
    const mailer = new Mailer(sales, refunds, tickets, codes, catalog, records, settings);
    const repairs = new Repairs(store, records, sales, refunds, tickets);
    const news = new News(catalog, records, sales);
    const feedReader = new FeedReader(store, records, sales, payments, refunds, repairs, news);
    const parts = { sales, refunds, payments, tickets, codes, mailer, feedReader, catalog, news };
    return { store, records, programme, url, ...parts };
  }

  /** The debts come first, as if their loop had won the race after a restore. */
  async work({ mails = true } = {}): Promise<void> {
    const { feedReader, refunds, mailer, news } = this.shop;
    if (mails) await news.round();
    for (let i = 0; i < 3; i++) {
      for (const key of await this.records.debts.keys()) await refunds['tryToPay'](key);
      for (const key of mails ? await this.records.outbox.keys() : []) await mailer.tryToSend(key);
      await feedReader.round();
    }
  }

  /** A buyer who is at Stripe's page. */
  async begin(quantities: Record<string, number>) {
    const { store, records } = this;
    const customer = randomUUID();
    const lines = Object.entries(quantities).map(([name, quantity]) => ({ name, quantity }));
    const checkout = store.createCheckout({ customer, lines });
    const [id, amount_total] = [checkout.id, Number(toCents(checkout.total))];
    await records.addresses.set(id, 'ada@example.org');
    await this.shop.payments.begin(checkout, await this.shop.catalog.recent(), '');
    const valid = () =>
      store
        .checkouts({ customer })
        .flatMap((one) => store.checkoutTickets(one.id))
        .filter(({ state }) => state === 'valid');
    const refunds = () => this.paidBack.filter((one) => one.payment_intent === id);
    const payment = { payment_intent: id, amount_total, currency: 'eur' };
    const paid = { status: 'complete', payment_status: 'paid', ...payment };
    return {
      ...{ id, customer, valid },
      pay: () => void this.sessions.set(`cs_${id}`, paid),
      order: (name = 'Seat') =>
        valid().find((one) => one.name === name)?.order_number ?? assert.fail('no ticket'),
      /** The number of valid tickets, and the refunded cents. */
      has: () => [valid().length, sum(refunds().map(({ amount }) => amount))] as const,
      /** The plain texts of the mails about changes of its tickets, oldest first. */
      async mails(kind = '-news') {
        const keys = (await records.mails.keys()).filter((key) => key.startsWith(id + kind));
        const mails = await Promise.all(keys.reverse().map((key) => records.mails.get(key)));
        return mails.map((mail = '') => readable(mail).split('Content-Type: text/html')[0] ?? '');
      },
      /** The last mail about a restore. */
      async news() {
        const key = (await records.mails.keys()).find((key) => key.startsWith(`${id}-restored`));
        return readable((await records.mails.get(key ?? '')) ?? '');
      },
    };
  }

  /** A buyer with whose payment the shop has finished. */
  async buy(quantities: Record<string, number>) {
    const buyer = await this.begin(quantities);
    buyer.pay();
    await this.shop.payments.settle(buyer.id);
    await this.records.unsettled.delete(buyer.id);
    return buyer;
  }
}

/** Returns the status and the page. */
export async function visit(
  t: TestContext,
  world: World,
  buyer: Buyer,
  path: string,
  form?: string,
) {
  const settings = { webhookSecret: '', turnSeconds: 9, mostSeats: world.mostSeats };
  const url = await serve(t, routes({ ...world.shop, ...settings }));
  const page = await fetch(url + path.replace('ID', buyer.id), {
    headers: { Cookie: `customer=${buyer.customer}` },
    redirect: 'manual',
    ...(form !== undefined && { method: 'POST', body: form }),
  });
  return `${page.status} ${await page.text()}`;
}
