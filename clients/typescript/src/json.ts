// JSON in which money is a number on the wire and a text in the program. JSON.parse of Node.js 20
// rounds a number before a reviver sees it, so the quotes are added and removed in the JSON text.

import { kindOf } from './arguments.js';
import { fieldNames, moneyFields } from './generated.js';
import { fromCents, toCents, type Money } from './money.js';

// Both patterns consume every string whole, so that they never match inside one.
const NUMBER_FIELD = /"([^"\\]*(?:\\.[^"\\]*)*)"(?:\s*:\s*(-?\d[\d.eE+-]*))?/g;
const NUMERIC_TEXT_FIELD = /"([^"\\]*(?:\\.[^"\\]*)*)"(?::"(-?[\d.]+)")?/g;

const JSON_KINDS = ['Object', 'Array', 'String', 'Number', 'Boolean', 'Null', 'Undefined'];

export function parse(json: string): unknown {
  return JSON.parse(
    json.replace(NUMBER_FIELD, (all, name: string, amount?: string) =>
      amount && moneyFields.has(name) ? `"${name}":"${fromCents(toCents(amount))}"` : all,
    ),
  );
}

/** Throws a `TypeError` for a value that would arrive changed. */
export function stringify(body: unknown): string {
  return JSON.stringify(body, function (this: Record<string, unknown>, name, value: unknown) {
    // The caller's own fields, such as methods, may be left out.
    if (fieldNames.has(name) || Array.isArray(this)) {
      checkExact(name, this[name], value);
    }
    return value !== undefined && moneyFields.has(name)
      ? fromCents(toCents(value as Money))
      : value;
  }).replace(NUMERIC_TEXT_FIELD, (all, name: string, amount?: string) =>
    amount && moneyFields.has(name) ? `"${name}":${amount}` : all,
  );
}

/**
 * JSON.stringify would leave out a function, write a `Set` as {}, and make up a null.
 *
 * @param value what the method `toJSON` of the given value has returned, if it has one
 */
function checkExact(name: string, given: unknown, value: unknown): void {
  const kind = kindOf(value);
  if (!JSON_KINDS.includes(kind)) {
    throw new TypeError(`${name} must be a value of JSON, not of the type ${kind}`);
  }
  if (kind === 'Number' && !Number.isFinite(value)) {
    throw new TypeError(`${name} must be a finite number, not ${Number(value)}`);
  }
  if (kindOf(given) === 'Date' && value === null) {
    throw new TypeError(`${name} must not be an invalid date`);
  }
  if (Array.isArray(value) && value.includes(undefined)) {
    throw new TypeError(`the list ${name} must not contain undefined`);
  }
}
