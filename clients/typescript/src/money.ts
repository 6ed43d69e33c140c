/**
 * An amount as a decimal text, such as `'15.99'`. Answers always have two decimals. A total
 * can have 19 digits, and a `number` keeps only 15. Calculate with {@link toCents}.
 */
export type Money = string;

const AMOUNT = /^(-?(?:0|[1-9]\d*))(?:\.(\d\d?))?$/;

/** Converts `'15.99'` to `1599n`. Throws a `TypeError` for anything that would need rounding. */
export function toCents(amount: Money): bigint {
  const parts = typeof amount === 'string' ? AMOUNT.exec(amount) : null;
  if (!parts) {
    throw new TypeError(
      `money must be a text with at most two decimal places, such as '15.99', not the ${typeof amount} ${amount}`,
    );
  }
  return BigInt(`${parts[1]}${(parts[2] ?? '').padEnd(2, '0')}`);
}

/** Converts `1599n` to `'15.99'`. */
export function fromCents(cents: bigint): Money {
  if (typeof cents !== 'bigint') {
    throw new TypeError(`cents must be a bigint, such as 1599n, not a ${typeof cents}`);
  }
  const digits = String(cents < 0n ? -cents : cents).padStart(3, '0');
  return `${cents < 0n ? '-' : ''}${digits.slice(0, -2)}.${digits.slice(-2)}`;
}
