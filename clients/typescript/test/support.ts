import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { connect, type AddressInfo, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import type { TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

/** The directory of package.json, with a slash at the end. */
export const PACKAGE = fileURLToPath(new URL('../', import.meta.url));
export const HOME = fileURLToPath(new URL('../../../', import.meta.url));

type Truthy<T> = Exclude<T, false | null | undefined | void>;

/** Polls until the result is truthy, and returns it. */
export async function until<T>(
  what: string,
  probe: () => T | Promise<T>,
  limitMs = 60_000,
): Promise<Truthy<T>> {
  for (const end = performance.now() + limitMs; performance.now() < end; await sleep(50)) {
    const result = await probe();
    if (result) return result as Truthy<T>;
  }
  assert.fail(`waited ${limitMs} ms until ${what}`);
}

/** The error of this class with which a call fails. */
export async function failure<E>(
  type: new (...args: never[]) => E,
  call: Promise<unknown>,
): Promise<E> {
  const error = await call.then(
    (value) => assert.fail(`the call returned ${JSON.stringify(value)}`),
    (thrown: unknown) => thrown,
  );
  assert.equal((error as object).constructor, type, String(error));
  return error as E;
}

export async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

/** Numbers from 0 to 1. Each actor has its own sequence, so that timing does not mix them. */
export function randomOf(seed: string, actor: string): () => number {
  let drawn = 0;
  return () =>
    createHash('sha256').update(`${seed} ${actor} ${drawn++}`).digest().readUInt32BE() / 2 ** 32;
}

/** Serves on a free port until the test ends, and returns the address. */
export async function serve(t: TestContext, listener: RequestListener): Promise<string> {
  const server = createServer({ keepAliveTimeout: 0 }, listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Undoes quoted-printable in a whole mail, which is good enough for its texts. */
export function readable(mail: string): string {
  return mail
    .replace(/=\r?\n/g, '')
    .replace(/(=[0-9A-F]{2})+/g, (hex) => Buffer.from(hex.replaceAll('=', ''), 'hex').toString());
}

export type Step = (response: ServerResponse, request: IncomingMessage) => void;

export const reply =
  (status: number, body: unknown, headers: Record<string, string> = {}): Step =>
  (response) =>
    response.writeHead(status, headers).end(typeof body === 'string' ? body : JSON.stringify(body));

export const ok = (data: unknown, headers?: Record<string, string>) =>
  reply(200, { data }, headers);

export const error = (code: number, fields: object = {}, headers?: Record<string, string>) =>
  reply(code, { error: { code, message: `error ${code}`, request_id: 'r', ...fields } }, headers);

export const hangUp: Step = (response) => response.destroy();
export const hang: Step = () => {};

/** A front end that takes one step for each request, and repeats the last one. */
export async function frontEnd(t: TestContext, ...steps: Step[]) {
  const requests: { url: string; key: unknown; proof: unknown; body: string; time: number }[] = [];
  const [open, dropped] = [new Set<Socket>(), new Set<Socket>()];
  /** Does what a firewall does that has forgotten the connections: it answers nothing on them. */
  const dropConnections = () => open.forEach((socket) => dropped.add(socket));
  const fake = { url: '', requests, silent: false, dropConnections };
  fake.url = await serve(t, (request, response) => {
    open.add(request.socket);
    if (dropped.has(request.socket)) return;
    if (request.method === 'HEAD') {
      return void (fake.silent || response.end());
    }
    text(request).then(
      (body) => {
        const key = request.headers['idempotency-key'];
        const proof = request.headers['order-proof'];
        requests.push({ url: request.url ?? '', key, proof, body, time: performance.now() });
        steps[Math.min(requests.length, steps.length) - 1]?.(response, request);
      },
      () => {},
    );
  });
  return fake;
}

/** An address that refuses connections. An outgoing connection keeps others off its port. */
export async function nobody(t: TestContext): Promise<string> {
  const { port } = new URL((await frontEnd(t)).url);
  const holder = connect(Number(port), '127.0.0.1').on('error', () => {});
  t.after(() => holder.destroy());
  await once(holder, 'connect');
  return `http://127.0.0.1:${holder.localPort}`;
}
