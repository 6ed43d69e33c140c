// Saves tables as CSV files (RFC 4180) that spreadsheets open safely.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {decimal} from './money.js';

/**
 * @typedef {object} Form
 * @property {string} separator
 * @property {string} decimalMark
 * @property {RegExp} formula where a formula could begin. A spreadsheet that expects the other separator splits there, and ignores the quotes
 */

/** @type {Form} */
const COMMAS = {separator: ',', decimalMark: '.', formula: /(^|[;\t\r\n])(?=[\s"]*[=+\-@＝＋－＠])/g};
/** @type {Form} */
const SEMICOLONS = {separator: ';', decimalMark: ',', formula: /(^|[,;\t\r\n])(?=[\s"]*[=+\-@＝＋－＠])/g};
/** Without this mark, Excel does not take a file for UTF-8. */
const BYTE_ORDER_MARK = '\ufeff';
const KEEP_FILE_MS = 60_000;

/** @typedef {string | number | bigint | undefined} Cell a text, a count, cents, or nothing */

/**
 * @param {Cell} value
 * @param {Form} form
 */
function cell(value, {decimalMark, formula}) {
  if (typeof value === 'string') {
    return `"${value.replace(formula, "$1'").replaceAll('"', '""')}"`;
  }
  return typeof value === 'bigint' ? decimal(value).replace('.', decimalMark) : String(value ?? '');
}

/**
 * @param {string} name of the file, without its ending
 * @param {Cell[][]} rows
 * @param {Form} form
 */
export function saveCsv(name, rows, form) {
  const lines = rows.map((row) => `${row.map((value) => cell(value, form)).join(form.separator)}\r\n`);
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([BYTE_ORDER_MARK, lines.join('')], {type: 'text/csv'}));
  link.download = `${name.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')}.csv`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_FILE_MS);
}

/**
 * A button for each form. The browser's language does not tell which one the spreadsheet expects.
 *
 * @param {(form: Form) => unknown} save
 * @param {boolean} disabled
 */
export const csvButtons = (save, disabled = false) => [
  h(Button, {class: 'quiet', disabled, onPress: () => save(COMMAS)}, 'Save as CSV'),
  h(Button, {class: 'quiet', disabled, onPress: () => save(SEMICOLONS), title: 'For a spreadsheet that writes 1,50, as in German or French'}, 'CSV with semicolons'),
];
