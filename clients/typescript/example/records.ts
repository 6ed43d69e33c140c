// The shop's own data, as files that survive a crash. In your shop, these are tables.

import { randomUUID } from 'node:crypto';
import { link, mkdir, open, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

export class Table {
  constructor(private readonly directory: string) {}

  async get(key: string): Promise<string | undefined> {
    return readFile(this.file(key), 'utf8').catch(ignoring('ENOENT'));
  }

  async keys(): Promise<string[]> {
    const names = (await readdir(this.directory).catch(ignoring('ENOENT'))) ?? [];
    return names
      .filter((name) => name.endsWith('.txt'))
      .map((name) => decodeURIComponent(name.slice(0, -4)));
  }

  /** Like INSERT … ON CONFLICT DO NOTHING: the first value of a key stays. */
  async insert(key: string, value: string): Promise<void> {
    await this.write(value, (draft) => link(draft, this.file(key)).catch(ignoring('EEXIST')));
  }

  async set(key: string, value: string): Promise<void> {
    await this.write(value, (draft) => rename(draft, this.file(key)));
  }

  async delete(key: string): Promise<void> {
    await rm(this.file(key), { force: true });
  }

  private async write(value: string, publish: (draft: string) => Promise<void>): Promise<void> {
    await mkdir(this.directory, { recursive: true });
    const draft = join(this.directory, `${randomUUID()}.draft`);
    await writeFile(draft, value, { flush: true });
    await publish(draft).finally(() => rm(draft, { force: true }));
    const directory = await open(this.directory);
    await directory.sync().finally(() => directory.close());
  }

  private file(key: string): string {
    return join(this.directory, `${encodeURIComponent(key)}.txt`);
  }
}

function ignoring(code: string): (error: NodeJS.ErrnoException) => undefined {
  return (error) => {
    if (error.code !== code) throw error;
  };
}

/** Stands in `sessions` for a basket that costs nothing. */
export const FREE = 'free';

export function recordsIn(directory: string) {
  return {
    /** The Stripe session of each checkout. */
    sessions: new Table(join(directory, 'sessions')),
    /** The checkouts whose payment has begun, and may not have ended. */
    unsettled: new Table(join(directory, 'unsettled')),
    /** The message for each paid checkout. Your mailer would send these. */
    confirmations: new Table(join(directory, 'confirmations')),
    /** The refunds that the shop has still to make. */
    debts: new Table(join(directory, 'debts')),
    /** The debts that the shop has paid, or has left to a person. */
    refunds: new Table(join(directory, 'refunds')),
    /** What a person must look at. Your monitoring would watch this. */
    problems: new Table(join(directory, 'problems')),
    /** Under the key `feed`, the id of the last event that the shop has handled. */
    places: new Table(join(directory, 'places')),
  };
}

export type Records = ReturnType<typeof recordsIn>;

export async function report(records: Records, key: string, problem: string): Promise<void> {
  console.error(problem);
  await records.problems.set(key, problem);
}
