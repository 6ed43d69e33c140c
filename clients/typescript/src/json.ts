// JSON in which money is a number on the wire and a text in the program. JSON.parse of Node.js 20
// rounds a number before a reviver sees it, so the quotes are added and removed in the JSON text.

import { moneyFields } from './generated.js';
import { fromCents, toCents, type Money } from './money.js';

// Both patterns consume every string whole, so that they never match inside one.
const NUMBER_FIELD = /"([^"\\]*(?:\\.[^"\\]*)*)"(?:\s*:\s*(-?\d[\d.eE+-]*))?/g;
const NUMERIC_TEXT_FIELD = /"([^"\\]*(?:\\.[^"\\]*)*)"(?::"(-?[\d.]+)")?/g;

export function parse(json: string): unknown {
  return JSON.parse(
    json.replace(NUMBER_FIELD, (all, name: string, amount?: string) =>
      amount && moneyFields.has(name) ? `"${name}":"${fromCents(toCents(amount))}"` : all,
    ),
  );
}

/** Throws a `TypeError` for a value that would arrive changed. */
export function stringify(body: unknown): string {
  return JSON.stringify(body, (name, value: unknown) => {
    if (typeof value === 'number' && !Number.isFinite(value)) {
      throw new TypeError(`${name} must be a finite number, not ${value}`);
    }
    return value !== undefined && moneyFields.has(name)
      ? fromCents(toCents(value as Money))
      : value;
  }).replace(NUMERIC_TEXT_FIELD, (all, name: string, amount?: string) =>
    amount && moneyFields.has(name) ? `"${name}":${amount}` : all,
  );
}
