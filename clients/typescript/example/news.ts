// Finds the buyers who must hear of a new code, a refund, an exchange, a postponement or a call-off.
// The same news always has the same key in the outbox, so each step can be repeated after a crash.

import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Order, Pool, Refund } from 'toystore-client';
import { report, type Records } from './records.ts';
import { isOfExchange, isSame, type Sales } from './sales.ts';
import { msOf, type Catalog, type Described, type Season } from './season.ts';
import { whyNotCharged } from './stripe.ts';

/** The feed has no changes of pools, so the shop asks for them. */
const WATCH_MS = 2_000;

export type Item =
  | { kind: 'replaced'; order: number; unit: number; event: string }
  | { kind: 'refunded'; within: string | undefined; name: string; time: string }
  | { kind: 'exchanged'; checkout: string }
  | { kind: 'called off'; pool: string; reopenings: number | undefined }
  | { kind: 'moved'; pool: string; from: number; to: number; moves: number };

/** Money that has not arrived. The mail about it has no tickets. */
export type MoneyItem = { kind: 'not paid' } | { kind: 'not refunded'; id: string; cents: number };

/**
 * These counts give each mail its own key if an evening moves back and forth, or is called off a
 * second time.
 */
interface Counts {
  moves: number;
  reopenings?: number;
}

/** A pool as its buyers know it. The shop keeps this record after the pool is retired. */
export type Announced = Described & Pick<Pool, 'part_of' | 'called_off'> & Counts;

export function announcement(pool: Pool, { moves, reopenings }: Counts = { moves: 0 }): string {
  const { name, title, group, starts_at, part_of, called_off } = pool;
  return JSON.stringify({ name, title, group, starts_at, part_of, called_off, moves, reopenings });
}

const knownFrom = (record: string | undefined) => JSON.parse(record ?? '{"moves":0}') as Announced;

/** Returns a short hash, for example of a name that may be too long for a file name. */
export const digest = (text: string) => createHash('sha256').update(text).digest('hex').slice(-24);

/** Mails one news item to the buyer of a basket, once. */
export async function announce({ news, outbox }: Records, basket: string, item: Item | MoneyItem) {
  const id = digest(JSON.stringify(item));
  if (!(await news.get(id))) await news.insert(id, JSON.stringify(item));
  await outbox.insert(`${basket}-news-${id}`, basket);
}

export class News {
  /**
   * Each pool as the last round saw it, so that a round need not read the records of unchanged
   * pools.
   */
  private readonly seen = new Map<string, string>();

  private readonly catalog: Catalog;
  private readonly records: Records;
  private readonly sales: Sales;

  constructor(catalog: Catalog, records: Records, sales: Sales) {
    this.catalog = catalog;
    this.records = records;
    this.sales = sales;
  }

  /** The basket's history must already have the refund. */
  async noteRefund(refund: Refund): Promise<void> {
    const { checkout, exchanged_for, called_off, name } = refund;
    if (!checkout) return;
    if (exchanged_for) return this.tell(checkout, { kind: 'exchanged', checkout: exchanged_for });
    if (called_off) {
      const { reopenings } = knownFrom(await this.records.announced.get(digest(called_off)));
      return this.tell(checkout, { kind: 'called off', pool: called_off, reopenings });
    }
    // These are the steps of an exchange of release 1.2.0, for which the buyer is at the counter.
    if (isOfExchange(refund)) return;
    const { basket, within } = await this.sales.trace(checkout);
    const { cancellations } = await this.sales.history(basket);
    const noted = cancellations.find((one) => isSame(one, { ...refund, within }));
    // The noted time stays when the shop repeats a cancellation after a restore. The shop's part and
    // the staff's part of one refund have the same time, and so share a mail.
    if (noted?.isNews) {
      await this.tell(checkout, { kind: 'refunded', within, name, time: noted.time });
    }
  }

  async noteReplacement({ checkout, name, number }: Order, unit: number, event: string) {
    if (!checkout) return;
    const { basket, within } = await this.sales.trace(checkout);
    const { replacements = [] } = await this.sales.history(basket);
    if (!replacements.some((one) => one.event === event)) {
      replacements.push({ within, name, unit, event });
      await this.sales.amend(basket, { replacements });
    }
    await this.tell(checkout, { kind: 'replaced', order: number, unit, event });
  }

  async watch(): Promise<never> {
    for (; ; await sleep(WATCH_MS)) {
      await this.round().catch((error: unknown) =>
        report(this.records, 'season', `the shop cannot read the season: ${String(error)}`),
      );
    }
  }

  async round(): Promise<void> {
    const season = await this.catalog.read();
    await this.checkPrices(season);
    for (const pool of season.pools.values()) {
      if (this.seen.get(pool.name) === announcement(pool)) continue;
      await this.compare(pool);
      this.seen.set(pool.name, announcement(pool));
    }
    await this.records.problems.delete('season');
  }

  /** Tells the seller of a price that the shop cannot charge, before a buyer meets it. */
  private async checkPrices(season: Season): Promise<void> {
    const faults = [...season.products.values()].flatMap(({ name, price }) => {
      const fault = whyNotCharged(name, price, season);
      return fault && season.offer(name) ? `the shop cannot charge buyers: ${fault}` : [];
    });
    if (faults.length === 0) return this.records.problems.delete('prices');
    await report(this.records, 'prices', [...new Set(faults)].join('\n'));
  }

  private async compare(pool: Pool): Promise<void> {
    const record = await this.records.announced.get(digest(pool.name));
    const known = knownFrom(record);
    const [from, to] = [msOf(known.starts_at), msOf(pool.starts_at)];
    if (from && to && from !== to && Math.max(from, to) > Date.now()) {
      await this.tellAll({ kind: 'moved', pool: pool.name, from, to, moves: ++known.moves });
    }
    // A pass that gets no money back has no event in the feed.
    if (pool.called_off === 'done' && known.called_off !== 'done') {
      const item = { kind: 'called off', pool: pool.name, reopenings: known.reopenings } as const;
      await this.tellAll(item);
      await this.tellPayers(item);
    }
    if (known.called_off && !pool.called_off) known.reopenings = (known.reopenings ?? 0) + 1;
    // The seller can remove an evening's start time, and set the new one weeks later. The shop
    // keeps the old time until then.
    const now = announcement({ starts_at: known.starts_at, ...pool }, known);
    if (now !== record) await this.records.announced.set(digest(pool.name), now);
  }

  /** In your shop, this is a query with an index. */
  private async tellAll(item: Item & { pool: string }): Promise<void> {
    for (const checkout of await this.records.pools.keys()) {
      const lines = JSON.parse((await this.records.pools.get(checkout)) ?? '[]') as NotedLine[];
      if (lines.some(([, pools]) => pools.includes(item.pool))) await this.tell(checkout, item);
    }
  }

  /** These buyers are at Stripe or wait for their bank, so they do not see the basket's page. */
  private async tellPayers(item: Item & { pool: string }): Promise<void> {
    const season = await this.catalog.recent();
    for (const basket of await this.records.unsettled.keys()) {
      const pools = (await this.sales.copy(basket))?.lines.flatMap((l) => season.poolsOf(l.name));
      if (pools?.some(({ name }) => name === item.pool)) await this.tell(basket, item);
    }
  }

  private async tell(checkout: string, item: Item): Promise<void> {
    const { addresses, sessions } = this.records;
    const { basket } = await this.sales.trace(checkout);
    // The mailer reports a new code that it cannot send.
    const needsReport = item.kind === 'replaced' && (await sessions.get(basket));
    if (needsReport || (await addresses.get(basket))) await announce(this.records, basket, item);
  }
}

/** A line of a checkout in the table `pools`. Release 1.2.0 noted no description. */
export type NotedLine = [product: string, pools: string[], description?: Described];
