import assert from 'node:assert/strict';
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ToyStore } from '../src/index.ts';
import { HOME, PACKAGE, until } from './support.ts';

/**
 * What `example/start` runs, here with certificates, a token and two front ends. A store is slow to
 * start, so all tests share this one.
 */
export class ExampleStore {
  readonly portBase = Number(process.env.TEST_PORT_BASE ?? 14500);
  readonly directory = mkdtempSync(join(tmpdir(), 'toystore-test-'));
  readonly addresses = [3, 12].map((offset) => `https://127.0.0.1:${this.portBase + offset}`);
  readonly shopUrl = `http://127.0.0.1:${this.portBase + 80}`;
  /** No setting of the caller gets through, so no test can reach Stripe or another store. */
  readonly env: NodeJS.ProcessEnv = {
    ...Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !/^(STRIPE|SHOP|STORE)_/.test(name)),
    ),
    TMPDIR: this.directory,
    TOYSTORE_PORT_BASE: String(this.portBase),
    TZ: 'UTC',
    TOYSTORE_ZONE: 'America/New_York',
    TOYSTORE_FRONTENDS: '2',
    TOYSTORE_SECURITY_CERTIFICATES: join(this.directory, 'certificates'),
    TOYSTORE_CATALOG_REHEARSE_BEFORE: '0s',
    // Nodes that live for a minute gain nothing from the second compiler.
    TOYSTORE_JVM_COMMON: process.env.TOYSTORE_JVM_COMMON ?? '-XX:TieredStopAtLevel=1',
    STORE_URLS: this.addresses.join(),
    DEMO_STORE_URLS: this.addresses.join(),
    STORE_CA: join(this.directory, 'certificates', 'ca.pem'),
    SHOP_PRETEND_PAYMENTS: 'yes',
    DEMO_OPENS_IN: '86400',
  };

  /** What `start` has printed. */
  output = '';
  data = join(this.directory, 'none');
  ca = '';
  token = '';
  client!: ToyStore;
  #process?: ChildProcess;

  async start(): Promise<void> {
    await this.toyctl('certs', 'init');
    const created = await this.toyctl('token', 'create', 'shop', '--role', 'operate', '-o', 'json');
    this.token = this.env.STORE_TOKEN = (JSON.parse(created) as { secret: string }).secret;
    this.ca = readFileSync(this.env.STORE_CA ?? '', 'utf8');
    this.client = new ToyStore(this.addresses, {
      ca: this.ca,
      token: this.token,
      timeoutMs: 60_000,
    });

    const started = spawn(`${PACKAGE}example/start`, { env: this.env, detached: true });
    this.#process = started;
    for (const signal of ['SIGINT', 'SIGTERM']) {
      process.once(signal, () => void this.stop().finally(() => process.exit(1)));
    }
    for (const stream of [started.stdout, started.stderr]) {
      stream.on('data', (chunk) => (this.output += String(chunk)));
    }
    const isUp = () => this.output.includes(`The shop is at ${this.shopUrl}/`);
    await until('the shop runs', () => isUp() || started.exitCode !== null, 600_000);
    assert.ok(isUp(), this.output);
    this.data = /Starting a store in (.*)/.exec(this.output)?.[1] ?? assert.fail(this.output);
  }

  async toyctl(...args: string[]): Promise<string> {
    // `start` gives its store this currency, and a node that starts again must keep it.
    const options = { env: { ...this.env, TOYSTORE_CURRENCY: 'EUR' } };
    return (await promisify(execFile)(`${HOME}bin/toyctl`, ['--data', this.data, ...args], options))
      .stdout;
  }

  async nodes() {
    return (await this.client.get('/cluster')).body.data.nodes;
  }

  /** Kills the leader of the order replicas with SIGKILL, and returns its name. */
  async killLeader(): Promise<string> {
    const leader = await until('all nodes are ready, and one leads', async () => {
      const { health, groups, nodes } = (await this.client.get('/cluster')).body.data;
      const name = groups.find(({ group }) => group === 'order')?.leader;
      return health === 'healthy' && nodes.find(({ node }) => node === name)?.status;
    });
    assert.ok(isRunning(leader.pid));
    process.kill(leader.pid, 'SIGKILL');
    await until('the leader is dead', () => !isRunning(leader.pid));
    return leader.node;
  }

  /** Does what Ctrl-C does in a terminal, and waits for the end of `start`. */
  async interrupt(): Promise<number | null | undefined> {
    const started = this.#process;
    const hasEnded = () => (started?.exitCode ?? started?.signalCode) !== null;
    if (started?.pid && !hasEnded()) {
      process.kill(-started.pid, 'SIGINT');
      await until('start has ended', hasEnded, 120_000);
    }
    return started?.exitCode;
  }

  async stop(): Promise<void> {
    await this.interrupt();
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** A dead process whose parent has not collected it does not count. */
export function isRunning(pid: number): boolean {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}
