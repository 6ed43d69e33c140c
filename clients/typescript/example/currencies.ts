// How Stripe counts the money of each currency (https://docs.stripe.com/currencies).
//
// The store has two decimals in every currency. So the shop calculates in cents, by which it means
// hundredths, even of a yen. Only the amounts that go to Stripe, or come from it, are in Stripe's
// units.

import { fromCents, type Money } from 'toystore-client';

const WITHOUT_DECIMALS = 'BIF CLP DJF GNF JPY KMF KRW MGA PYG RWF VND VUV XAF XOF XPF'.split(' ');
const THREE_DECIMALS = ['BHD', 'JOD', 'KWD', 'OMR', 'TND'];
/** Stripe counts these in hundredths, but takes only whole amounts. */
const WHOLE_IN_HUNDREDTHS = ['ISK', 'UGX'];

/** The least and the largest payment in Stripe's units, where they differ from the usual ones. */
const LEAST: Record<string, number> = {
  ...{ AED: 200, CZK: 1_500, DKK: 250, GBP: 30, HKD: 400, HUF: 17_500, MXN: 1_000 },
  ...{ MYR: 200, NOK: 300, PLN: 200, RON: 200, SEK: 300, THB: 1_000 },
};
const MOST: Record<string, number> = { COP: 9_999_999_999, IDR: 999_999_999_999, INR: 999_999_999 };

export function unitsOf(currency: string | null) {
  const code = currency?.toUpperCase() ?? '';
  const inWhole = WITHOUT_DECIMALS.includes(code) ? 1 : THREE_DECIMALS.includes(code) ? 1_000 : 100;
  const fromStripe = (amount: number) => Math.round((amount * 100) / inWhole);
  return {
    toStripe: (cents: number) => (cents * inWhole) / 100,
    fromStripe,
    /** Stripe moves only multiples of this many cents. */
    step: inWhole === 1 || WHOLE_IN_HUNDREDTHS.includes(code) ? 100 : 1,
    /** In cents. */
    least: fromStripe(LEAST[code] ?? 50),
    most: fromStripe(MOST[code] ?? 99_999_999),
  };
}

/** Writes cents as the store does, such as 15.99. */
export const decimal = (cents: number): Money => fromCents(BigInt(cents));

/**
 * Returns a function that formats prices, as bare numbers if there is no currency. It never rounds,
 * so it also shows a fraction of a yen.
 */
export function pricesIn(currency: string | undefined): (amount: Money) => string {
  const cents = { minimumFractionDigits: 2 };
  const style = currency ? ({ style: 'currency', currency } as const) : cents;
  const usual = new Intl.NumberFormat('en-GB', style);
  const exact = new Intl.NumberFormat('en-GB', { ...style, ...cents });
  const isWhole = usual.resolvedOptions().maximumFractionDigits === 0;
  return (amount) => (isWhole && Number(amount) % 1 ? exact : usual).format(Number(amount));
}
