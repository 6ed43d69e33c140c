// Finds products by name, however people type it.

/**
 * Letters and signs that Unicode does not split into a plain letter and an accent.
 *
 * @type {Record<string, string>}
 */
const PLAIN = {ß: 'ss', æ: 'ae', œ: 'oe', þ: 'th', ø: 'o', ł: 'l', đ: 'd', ð: 'd', ħ: 'h', ı: 'i', ς: 'σ', '’': "'", '–': '-'};

/** @param {string} text */
const plain = (text) => text.normalize('NFKD').toLowerCase().replace(/\p{M}/gu, '').replace(/[^ -~]/gu, (sign) => PLAIN[sign] ?? sign);

/**
 * @template {{name: string}} Product
 * @param {Product[]} products
 * @param {string} typed
 * @return {Product[]} those whose names contain all words, apart from accents and letter case
 */
export function matching(products, typed) {
  const words = plain(typed).match(/\S+/g);
  return words ? products.filter(({name}) => words.every((word) => plain(name).includes(word))) : products;
}
