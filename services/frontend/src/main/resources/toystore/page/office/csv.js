// Saves tables as CSV files (RFC 4180) that spreadsheets open safely.

import {decimal} from './money.js';

/** Where a formula could begin. Some spreadsheets split cells at semicolons, and then ignore the quotes. */
const FORMULA = /(^|[;\t\r\n])(?=[\s"]*[=+\-@＝＋－＠])/g;
/** Without this mark, Excel does not take a file for UTF-8. */
const BYTE_ORDER_MARK = '\ufeff';
const KEEP_FILE_MS = 60_000;

/** @typedef {string | number | bigint | undefined} Cell a text, a count, cents, or nothing */

/** @param {Cell} value */
function cell(value) {
  if (typeof value === 'string') {
    return `"${value.replace(FORMULA, "$1'").replaceAll('"', '""')}"`;
  }
  return typeof value === 'bigint' ? decimal(value) : String(value ?? '');
}

/**
 * @param {string} name of the file, without its ending
 * @param {Cell[][]} rows
 */
export function saveCsv(name, rows) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([BYTE_ORDER_MARK, rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('')], {type: 'text/csv'}));
  link.download = `${name.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')}.csv`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_FILE_MS);
}
