// Turns the arguments of a call into a request. Each text arrives exactly, or is refused with a
// TypeError before anything is sent.

import { randomUUID } from 'node:crypto';
import { stringify } from './json.js';
import type { WriteOptions } from './types.js';

export interface Request {
  method: 'GET' | 'POST' | 'HEAD';
  /** The path with its query. */
  target: string;
  /** For messages. It has no values, because the id of a checkout is a secret. */
  name: string;
  headers: Record<string, string>;
  body?: string;
  /** Present for a write. */
  key?: string;
  /** Whether it can succeed after another front end has refused it, because stock has returned. */
  canOutliveRefusal?: boolean;
  /** Whether a front end gets all the time of the call, because the next would begin again. */
  isSlow?: boolean;
}

type Value = string | number | boolean | number[] | string[] | undefined;

export interface Parts extends WriteOptions {
  path?: Record<string, Value> | undefined;
  query?: Record<string, Value> | undefined;
  body?: unknown;
}

export function read(route: string, parts: Parts, headers: Record<string, string> = {}): Request {
  return {
    method: 'GET',
    target: target(route, parts),
    name: `GET ${route}`,
    headers: { Accept: 'application/json', ...headers },
    isSlow: route === '/reports/sales' || route === '/reports/days',
  };
}

export function write(route: string, parts: Parts): Request {
  const key = headerText('a key', parts.key ?? randomUUID());
  const buysAtOnce = (parts.body as { confirm?: unknown } | undefined)?.confirm === true;
  return {
    method: 'POST',
    target: target(route, parts),
    name: `POST ${route}`,
    headers: { 'Content-Type': 'application/json', 'Idempotency-Key': key },
    body: stringify(parts.body ?? {}),
    key,
    // A reservation that nobody knows of expires, and the other refusals are final.
    canOutliveRefusal: route === '/orders' || route === '/product-changes' || buysAtOnce,
  };
}

/** The message does not contain the text, because it may be a secret. */
export function headerText(what: string, text: string): string {
  if (typeof text !== 'string' || !/^[!-~]([ -~]*[!-~])?$/.test(text)) {
    throw new TypeError(
      `${what} must be printable ASCII, not empty, and without a space at either end, because HTTP changes other texts`,
    );
  }
  return text;
}

function target(route: string, { path, query }: Parts): string {
  const filled = route.replace(/\{(\w+)\}/g, (_, name: string) => {
    const segment = encode(name, path?.[name] ?? '');
    if (['', '.', '..'].includes(segment)) {
      throw new TypeError(
        `${name} must not be missing, empty, "." or "..", which name other paths`,
      );
    }
    return segment;
  });
  const parameters = Object.entries(query ?? {}).flatMap(([name, value]) =>
    valuesOf(name, value).map((one) => `${encode(name, name)}=${encode(name, one)}`),
  );
  return parameters.length === 0 ? filled : `${filled}?${parameters.join('&')}`;
}

/** Numbers share one parameter. A name can contain a comma, so each one has its own. */
function valuesOf(name: string, value: Value): NonNullable<Value>[] {
  if (!Array.isArray(value)) {
    return value === undefined ? [] : [value];
  }
  if (value.length === 0) {
    throw new TypeError(`${name} must not be an empty list`);
  }
  return typeof value[0] === 'string' ? value : [value];
}

function encode(name: string, value: NonNullable<Value>): string {
  if (value === null || /\p{Surrogate}/u.test(String(value))) {
    throw new TypeError(`${name} must not be null or contain half of a surrogate pair`);
  }
  return encodeURIComponent(String(value));
}
