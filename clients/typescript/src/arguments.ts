// Checks the arguments that the store never sees and so cannot refuse, such as a text instead of
// options. The types forbid such arguments, but plain JavaScript can pass them. The types allow
// further fields in an object, so the checks ignore those. No error message contains a value,
// because the value may be a secret.

import type { CallOptions, OrderWriteOptions } from './types.ts';

/**
 * Returns the kind of a value, such as `Object`, `Map` or `Null`. Unlike `instanceof`, this also
 * works in Jest's sandbox.
 */
export function kindOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/**
 * Returns the value, or an empty object if it is missing. Refuses a value that does not keep its
 * content in fields, such as a text or a `Map`.
 */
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

/**
 * Copies a caller's options without `path`, which each method sets itself. The known options are
 * read by name, because spreading would miss a getter of a class.
 */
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
