// Decides for all pages what a search finds. Lists that the store searches follow the same rules, in RowFilter.java.

/**
 * Letters and signs that Unicode does not split into a plain letter and an accent.
 *
 * @type {Record<string, string>}
 */
const PLAIN = {ß: 'ss', æ: 'ae', œ: 'oe', þ: 'th', ø: 'o', ł: 'l', đ: 'd', ð: 'd', ħ: 'h', ı: 'i', ς: 'σ', '’': "'", '–': '-'};

/** @param {string} text */
const plain = (text) => text.normalize('NFKD').toLowerCase().replace(/\p{M}/gu, '').replace(/[^ -~]/gu, (sign) => PLAIN[sign] ?? sign);

/** A day with its month is one word. Otherwise "2 Apr" would find all of April, because the year has a 2. */
const WORDS = / \d\d? (?:jan|feb|mar|apr|may|jun|jul|aug|sept?|oct|nov|dec)\b|\S+/g;

/**
 * @param {string} typed
 * @return {(text: string) => boolean} whether a text contains all words, apart from accents and letter case
 */
export function matcher(typed) {
  const words = plain(` ${typed}`).match(WORDS);
  return (text) => !words || words.every((word) => plain(` ${text}`).includes(word));
}

/**
 * @param {string} typed such as 12 or #12, or "Order 12, ticket 1" as a ticket prints it
 * @return {string | undefined} the digits, if it can be the number of an order
 */
export const orderNumberIn = (typed) => typed.trim().match(/^(?:order\s*)?#?0*(\d{1,15})(?:[,\s]+(?:ticket|item)\s*\d+)?$/i)?.[1];
