// Writes money in the currency that the store's settings name.

/** The front end puts it into the document. It is empty if the settings name none. */
export const CURRENCY = globalThis.document?.querySelector('meta[name=currency]')?.getAttribute('content') ?? '';

/** @type {Intl.NumberFormatOptions} */
const style = CURRENCY ? {style: 'currency', currency: CURRENCY} : {};
const hasNoCents = CURRENCY !== '' && new Intl.NumberFormat('en', style).resolvedOptions().maximumFractionDigits === 0;
// The store has two decimals in every currency, and no page rounds them away.
const format = new Intl.NumberFormat('en', {
  ...style, minimumFractionDigits: 2, maximumFractionDigits: 2, trailingZeroDisplay: hasNoCents ? 'stripIfInteger' : 'auto',
});

/**
 * @param {string} decimal such as 1234.50. As a text, it is exact at any size
 * @return {string} such as €1,234.50
 */
export const inCurrency = (decimal) => format.format(/** @type {Intl.StringNumericLiteral} */ (decimal));
