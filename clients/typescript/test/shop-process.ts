import assert from 'node:assert/strict';
import { spawn, type ChildProcess } from 'node:child_process';
import { PACKAGE, until } from './support.ts';

/** The shop, which comes back after each kill. */
export class ShopProcess {
  isUp = false;
  kills = 0;
  errors = '';
  readonly otherExits: unknown[] = [];
  #child?: ChildProcess;
  #stopped = false;
  private readonly env: NodeJS.ProcessEnv;

  constructor(env: NodeJS.ProcessEnv) {
    this.env = env;
  }

  async start(): Promise<void> {
    this.#spawn();
    await until('the shop runs', () => this.isUp || this.otherExits.length > 0);
    assert.ok(this.isUp, this.errors);
  }

  #spawn(): void {
    const child = spawn(process.execPath, [`${PACKAGE}example/main.ts`], { env: this.env });
    this.#child = child;
    child.stdout.once('data', () => (this.isUp = !child.killed));
    child.stderr.on('data', (chunk) => (this.errors += String(chunk)));
    child.on('close', (code, signal) => {
      this.isUp = false;
      if (signal !== 'SIGKILL') {
        this.otherExits.push(code ?? signal);
      } else if (!this.#stopped) {
        this.kills++;
        this.#spawn();
      }
    });
  }

  kill(): void {
    this.isUp = false;
    this.#child?.kill('SIGKILL');
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    this.kill();
    await until(
      'the shop has ended',
      () => (this.#child?.exitCode ?? this.#child?.signalCode) !== null,
    );
  }
}
