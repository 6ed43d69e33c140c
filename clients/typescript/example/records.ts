// The shop's own data, as files that survive a crash. In your shop, these are tables.

import { randomUUID } from 'node:crypto';
import { link, mkdir, open, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

export class Table {
  constructor(private readonly directory: string) {}

  async get(key: string): Promise<string | undefined> {
    return readFile(this.file(key), 'utf8').catch(ignoring('ENOENT'));
  }

  /** Like INSERT … ON CONFLICT DO NOTHING: the first value of a key stays. */
  async insert(key: string, value: string): Promise<void> {
    await this.write(value, (draft) => link(draft, this.file(key)).catch(ignoring('EEXIST')));
  }

  async set(key: string, value: string): Promise<void> {
    await this.write(value, (draft) => rename(draft, this.file(key)));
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

export function recordsIn(directory: string) {
  return {
    /** The Stripe session of each checkout. */
    sessions: new Table(join(directory, 'sessions')),
    /** The message for each paid checkout. Your mailer would send these. */
    confirmations: new Table(join(directory, 'confirmations')),
    /** Payments that a person must look at, because no repetition would help. */
    problems: new Table(join(directory, 'problems')),
    /** Under the key `feed`, the id of the last event that the shop has handled. */
    places: new Table(join(directory, 'places')),
  };
}

export type Records = ReturnType<typeof recordsIn>;
