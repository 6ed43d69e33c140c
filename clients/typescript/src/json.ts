// JSON in which money is a number on the wire and a text in the program.

import { kindOf } from './arguments.ts';
import { fieldNames, moneyFields } from './generated.ts';
import { fromCents, toCents, type Money } from './money.ts';

const JSON_KINDS = ['Object', 'Array', 'String', 'Number', 'Boolean', 'Null', 'Undefined'];

/**
 * Matches a money field with its number. It cannot match inside a JSON string, because each
 * quotation mark in a string follows a backslash.
 */
const MONEY_FIELD = new RegExp(
  `([{,]\\s*"(?:${[...moneyFields].join('|')})"\\s*:\\s*)(-?\\d[\\d.eE+-]*)`,
  'g',
);

/** Turns the amounts into texts first, because JSON.parse is several times slower with a reviver. */
export function parse(json: string): unknown {
  return JSON.parse(
    json.replace(
      MONEY_FIELD,
      (_, field: string, amount: string) => `${field}"${fromCents(toCents(amount))}"`,
    ),
  );
}

/** Throws a `TypeError` for a value that would arrive changed. */
export function stringify(body: unknown): string {
  return JSON.stringify(body, function (this: Record<string, unknown>, name, value: unknown) {
    // Only the API's fields are checked. JSON may drop the caller's own fields, such as methods.
    if (fieldNames.has(name) || Array.isArray(this)) {
      checkExact(name, this[name], value);
    }
    return value !== undefined && moneyFields.has(name)
      ? // eslint-disable-next-line @typescript-eslint/no-unsafe-call -- TypeScript 5 lacks rawJSON
        (JSON.rawJSON(fromCents(toCents(value as Money))) as unknown)
      : value;
  });
}

/**
 * Refuses a value that JSON.stringify would change silently. It would leave out a function, write a
 * `Set` as {}, and write null for NaN, an invalid date, or `undefined` in a list.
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
