// Refuses what the types forbid and the store would never see, such as a misspelled option. Plain
// JavaScript can pass it. No message contains a value, because it may be a secret.

import type { WriteOptions } from './types.js';

/** Such as `Object`, `Map` or `Null`. Unlike `instanceof`, this also works in Jest's sandbox. */
export function kindOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** Returns an object whose content is in its fields, which that of a text or a `Map` is not. */
export function fields<T extends object>(what: string, value: T | undefined): T {
  if (value !== undefined && value !== null && kindOf(value) !== 'Object') {
    throw new TypeError(`${what} must be a plain object, not of the type ${kindOf(value)}`);
  }
  return value ?? ({} as T);
}

/** Returns the options with these names, and refuses any other. */
export function only<T extends object>(given: T | undefined, ...names: (keyof T & string)[]): T {
  const options = kindOf(given) === 'AbortController' ? (given as T) : fields('options', given);
  for (const [name, value] of Object.entries(options)) {
    if (value !== undefined && !(names as string[]).includes(name)) {
      throw new TypeError(`this call has no option ${name}; it takes ${names.join(', ')}`);
    }
  }
  const { signal } = options as WriteOptions;
  if (signal && typeof signal.addEventListener !== 'function') {
    throw new TypeError(`signal must be an AbortSignal, not of the type ${kindOf(signal)}`);
  }
  return Object.fromEntries(names.map((name) => [name, options[name]])) as T;
}

/** A read takes a key too, so that it can share its options with a write. */
export function callOptions(given: WriteOptions | undefined): WriteOptions {
  return only(given, 'key', 'signal', 'timeoutMs');
}

/** Refuses a value that is given and has another type. */
export function checkType(name: string, value: unknown, type: 'boolean' | 'function'): void {
  if (value !== undefined && typeof value !== type) {
    throw new TypeError(`${name} must be a ${type}, not of the type ${kindOf(value)}`);
  }
}
