// Turns the arguments of a call into a request. Each text either reaches the store unchanged, or is
// refused with a TypeError before anything is sent.

import { randomUUID } from 'node:crypto';
import { fields, kindOf } from './arguments.ts';
import { stringify } from './json.ts';
import type { OrderWriteOptions } from './types.ts';

export interface Request {
  method: 'GET' | 'POST' | 'HEAD';
  /** The path with its query. */
  target: string;
  /**
   * Names the request in error messages. It has no values, because the id of a checkout is a
   * secret.
   */
  name: string;
  headers: Record<string, string>;
  body?: string;
  /** Present for a write. */
  key?: string;
  /**
   * Whether a delayed attempt can still succeed after the store has refused another attempt. A
   * restock or an undone admission in between makes that possible.
   */
  canOutliveRefusal?: boolean;
  /**
   * Whether one attempt gets all the time of the call, because another attempt would have to begin
   * the work again. Such a request uses a new connection, because a firewall may have dropped an
   * idle one.
   */
  isSlow?: boolean;
}

type Value = string | number | boolean | number[] | string[] | undefined;

export interface Parts extends OrderWriteOptions {
  path?: Record<string, Value> | undefined;
  query?: Record<string, Value> | undefined;
  body?: unknown;
  /** Other libraries have this name for `key`. */
  idempotencyKey?: unknown;
}

export function read(route: string, parts: Parts, headers: Record<string, string> = {}): Request {
  return {
    method: 'GET',
    target: target(route, parts),
    name: `GET ${route}`,
    headers: {
      Accept: 'application/json',
      ...(route === '/orders/{number}/tickets' && proofHeader(parts)),
      ...headers,
    },
    isSlow: ['/reports/sales', '/reports/days', '/reports/takings'].includes(route),
  };
}

export function write(route: string, parts: Parts): Request & { key: string } {
  const needsKey = !/\/(confirm|release|call-off)$/.test(route);
  if (needsKey && parts.key === undefined && parts.idempotencyKey !== undefined) {
    throw new TypeError('this call has no option idempotencyKey; its name is key');
  }
  const key = headerText('a key', parts.key === undefined ? randomUUID() : parts.key);
  const buysAtOnce = (parts.body as { confirm?: unknown } | undefined)?.confirm === true;
  return {
    method: 'POST',
    target: target(route, parts),
    name: `POST ${route}`,
    headers: {
      'Content-Type': 'application/json',
      'Idempotency-Key': key,
      ...(route.startsWith('/orders/') && proofHeader(parts)),
    },
    body: stringify(fields('body', parts.body as object | undefined)),
    key,
    // A delayed attempt can also make a reservation, but that expires by itself. The refusals of
    // the other routes are final.
    canOutliveRefusal:
      ['/orders', '/product-changes', '/admissions'].includes(route) ||
      route.endsWith('/exchanges') ||
      buysAtOnce,
    isSlow: route.endsWith('/call-off'),
  };
}

function proofHeader({ proof }: Parts): Record<string, string> {
  return proof === undefined ? {} : { 'Order-Proof': headerText('a proof', proof) };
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

function target(route: string, parts: Parts): string {
  const [path, query] = [fields('path', parts.path), fields('query', parts.query)];
  if (!/^\/[!-~]*$/.test(route) || (route.includes('?') && Object.keys(query).length > 0)) {
    throw new TypeError('a route must be like /products/{name}, with its values in path and query');
  }
  const [unused] = route.includes('{') ? [] : Object.keys(path);
  if (unused !== undefined) {
    throw new TypeError(`the route has no placeholder {${unused}}`);
  }
  const filled = route.replace(/\{(\w+)\}/g, (_, name: string) => {
    const segment = encode(name, path[name] ?? '');
    if (['', '.', '..'].includes(segment)) {
      throw new TypeError(
        `${name} must not be missing, empty, "." or "..", which name other paths`,
      );
    }
    return segment;
  });
  const parameters = Object.entries(query).flatMap(([name, value]) =>
    valuesOf(name, value).map((one) => `${encode(name, name)}=${one}`),
  );
  return parameters.length === 0 ? filled : `${filled}?${parameters.join('&')}`;
}

/**
 * Encodes a list of numbers as one parameter with commas. A name can contain a comma, so each name
 * gets its own parameter.
 */
function valuesOf(name: string, value: Value): string[] {
  if (!Array.isArray(value)) {
    return value === undefined ? [] : [encode(name, value)];
  }
  if (value.length === 0) {
    throw new TypeError(`${name} must not be an empty list`);
  }
  const encoded = Array.from<unknown, string>(value, (one) => encode(name, one));
  return value.some((one) => typeof one === 'string') ? encoded : [encoded.join('%2C')];
}

function encode(name: string, value: unknown): string {
  if (!['string', 'number', 'bigint', 'boolean'].includes(typeof value)) {
    throw new TypeError(`${name} must be a text or a number, not of the type ${kindOf(value)}`);
  }
  if (typeof value === 'number' && !(Math.abs(value) <= Number.MAX_SAFE_INTEGER)) {
    throw new TypeError(`${name} must be an exact number, not ${value}`);
  }
  if (/\p{Surrogate}/u.test(String(value))) {
    throw new TypeError(`${name} must not contain half of a surrogate pair`);
  }
  return encodeURIComponent(String(value));
}
