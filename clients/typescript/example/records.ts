// The shop's own data, as files that survive a crash. In your shop, these are tables.

import { randomUUID } from 'node:crypto';
import { link, mkdir, open, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const [FIRST_PAUSE_MS, MAX_PAUSE_MS] = [1_000, 3_600_000];

export class Table {
  private readonly directory: string;
  private readonly suffix: string;

  constructor(directory: string, suffix = '.txt') {
    this.directory = directory;
    this.suffix = suffix;
  }

  async get(key: string): Promise<string | undefined> {
    return readFile(this.file(key), 'utf8').catch(ignoring('ENOENT'));
  }

  async keys(): Promise<string[]> {
    return (await this.names())
      .filter((name) => name.endsWith(this.suffix))
      .map((name) => decodeURIComponent(name.slice(0, -this.suffix.length)));
  }

  /** Like INSERT … ON CONFLICT DO NOTHING: the first value of a key stays. */
  async insert(key: string, value: string): Promise<void> {
    await this.write(key, value, (draft, file) => link(draft, file).catch(ignoring('EEXIST')));
  }

  async set(key: string, value: string): Promise<void> {
    await this.write(key, value, rename);
  }

  async delete(key: string): Promise<void> {
    await rm(this.file(key), { force: true });
  }

  /** Deletes the records whose keys begin like this, and their drafts that a crash has left. */
  async purge(prefix: string): Promise<void> {
    const names = (await this.names()).filter((one) => one.startsWith(encodeURIComponent(prefix)));
    for (const name of names) await rm(join(this.directory, name), { force: true });
    if (names.length > 0) await this.sync();
  }

  private async write(key: string, value: string, publish: typeof rename): Promise<void> {
    await mkdir(this.directory, { recursive: true });
    const draft = `${this.file(key)}.${randomUUID()}.draft`;
    await writeFile(draft, value, { flush: true });
    await publish(draft, this.file(key)).finally(() => rm(draft, { force: true }));
    await this.sync();
  }

  private async names(): Promise<string[]> {
    return (await readdir(this.directory).catch(ignoring('ENOENT'))) ?? [];
  }

  private async sync(): Promise<void> {
    const directory = await open(this.directory);
    await directory.sync().finally(() => directory.close());
  }

  private file(key: string): string {
    return join(this.directory, encodeURIComponent(key) + this.suffix);
  }
}

function ignoring(code: string): (error: NodeJS.ErrnoException) => undefined {
  return (error) => {
    if (error.code !== code) throw error;
  };
}

/** The value in the table `sessions` for a basket that costs nothing. */
export const FREE = 'free';

export function recordsIn(directory: string) {
  return {
    /** The Stripe session of each checkout. */
    sessions: new Table(join(directory, 'sessions')),
    /** The checkouts whose payment has begun, and may not have ended. */
    unsettled: new Table(join(directory, 'unsettled')),
    /** The shop's copy of each basket whose payment has begun. */
    baskets: new Table(join(directory, 'baskets')),
    /** What has happened to a basket since its sale. */
    histories: new Table(join(directory, 'histories')),
    /** The basket of each checkout that the shop has made after a restore. */
    origins: new Table(join(directory, 'origins')),
    /** The paid baskets that differ from the store, and since when the shop knows it. */
    repairs: new Table(join(directory, 'repairs')),
    /** The first orders of each paid basket. */
    confirmations: new Table(join(directory, 'confirmations')),
    /** The pools that the products of each confirmed checkout used. */
    pools: new Table(join(directory, 'pools')),
    /** Each pool as its buyers know it. */
    announced: new Table(join(directory, 'announced')),
    /** The changes of tickets and evenings of which mails tell. */
    news: new Table(join(directory, 'news')),
    /** The buyer's mail address for each checkout. Only this table and `mails` have addresses. */
    addresses: new Table(join(directory, 'addresses')),
    /** How many codes of a basket had been replaced when its address was last given. */
    trusted: new Table(join(directory, 'trusted')),
    /** The mails that the shop has still to send. Each record names a checkout. */
    outbox: new Table(join(directory, 'outbox')),
    /** The keys of the outbox that are done. */
    sent: new Table(join(directory, 'sent')),
    /** The mails themselves, if the shop has no mail server. */
    mails: new Table(join(directory, 'mails'), '.eml'),
    /** The refunds that the shop has still to make. */
    debts: new Table(join(directory, 'debts')),
    /** The debts that the shop has paid, or has left to a person. */
    refunds: new Table(join(directory, 'refunds')),
    /** The refunds that have failed at Stripe, and that a person must pay in another way. */
    failures: new Table(join(directory, 'failures')),
    /** What the shop has told a person, and must not tell again. */
    reported: new Table(join(directory, 'reported')),
    /** What a person must look at. Your monitoring would watch this. */
    problems: new Table(join(directory, 'problems')),
    /**
     * How far the shop has got. `feed` is the id of the last event that it has handled, and
     * `restore` is the last restore that it has handled. `old-codes` exists while it still has to
     * look for replacements that a restore has lost. The directory is named `places`, because
     * existing shops have their data there.
     */
    cursors: new Table(join(directory, 'places')),
  };
}

export type Records = ReturnType<typeof recordsIn>;

export async function report(records: Records, key: string, problem: string): Promise<void> {
  if ((await records.problems.get(key)) === problem) return;
  console.error(problem);
  await records.problems.set(key, problem);
}

/**
 * Reports a problem whose advice must not be followed twice. Once a person has deleted the problem,
 * the shop does not report it again.
 */
export async function reportOnce(records: Records, key: string, problem: string): Promise<void> {
  if (await records.reported.get(key)) return;
  await report(records, key, problem);
  await records.reported.insert(key, problem);
}

/**
 * Works on one record at a time, for ever. The work deletes its record when it is done. A record
 * that stays is tried again after growing pauses, so it holds up no other.
 */
export async function workOff(
  table: Table,
  work: (key: string) => Promise<void>,
  maxPauseMs: (key: string) => number = () => MAX_PAUSE_MS,
): Promise<never> {
  const delays = new Map<string, { pauseMs: number; until: number }>();
  for (; ; await sleep(250)) {
    for (const key of await table.keys()) {
      const last = delays.get(key);
      if (last && last.until > performance.now()) continue;
      await work(key);
      const pauseMs = last ? Math.min(2 * last.pauseMs, maxPauseMs(key)) : FIRST_PAUSE_MS;
      if (await table.get(key)) delays.set(key, { pauseMs, until: performance.now() + pauseMs });
      else delays.delete(key);
    }
  }
}
