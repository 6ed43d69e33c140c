// Refuses what the types forbid and the store would never see, such as a text in place of options.
// Plain JavaScript can pass it. The types allow further fields in an object, so those are ignored.
// No message contains a value, because it may be a secret.

import type { CallOptions, OrderWriteOptions } from './types.ts';

/** Such as `Object`, `Map` or `Null`. Unlike `instanceof`, this also works in Jest's sandbox. */
export function kindOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** Returns an object whose content is in its fields, which that of a text or a `Map` is not. */
export function fields<T extends object>(what: string, value: T | undefined): T {
  const given = value ?? ({} as T);
  const isOpaque = ['AbortSignal', 'Date', 'Promise'].includes(kindOf(given));
  if (typeof given !== 'object' || Symbol.iterator in given || isOpaque) {
    throw new TypeError(`${what} must be a plain object, not of the type ${kindOf(value)}`);
  }
  return given;
}

export function checkedOptions<T extends CallOptions>(given: T | undefined): T {
  const options = fields('options', given);
  const { signal } = options;
  if (signal && typeof signal.addEventListener !== 'function') {
    throw new TypeError(`signal must be an AbortSignal, not of the type ${kindOf(signal)}`);
  }
  return options;
}

/** The options of a method, which sets the path itself. A getter gives its value too. */
export function callOptions(given: OrderWriteOptions | undefined): OrderWriteOptions {
  const { key, proof, signal, timeoutMs, ...others } = checkedOptions(given);
  return { ...others, path: undefined, key, proof, signal, timeoutMs } as OrderWriteOptions;
}

/** Refuses a value that is given and has another type. */
export function checkType(name: string, value: unknown, type: 'boolean' | 'function'): void {
  if (value !== undefined && typeof value !== type) {
    throw new TypeError(`${name} must be a ${type}, not of the type ${kindOf(value)}`);
  }
}
