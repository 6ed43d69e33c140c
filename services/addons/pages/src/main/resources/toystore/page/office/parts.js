// Parts that several views use.

import {Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {quantity, sentence, timeOfDay} from '../common/format.js';
import {isValid} from '../common/numbers.js';
import {Mistake} from './settings.js';
import {isPrinting, kept, linkTo, MAX_PRINTED, show} from './view.js';

const TYPING_MS = 250;

/** @param {{title: unknown, note?: unknown, children?: unknown}} props the children are the view's actions */
export const Title = ({title, note, children}) => h('div', {class: 'title'},
  h('div', {}, h('h1', {tabIndex: -1}, title), note && h('p', {class: 'note'}, note)),
  children && h('div', {class: 'actions'}, children));

/** @param {string | undefined} text a user's text, whose direction of writing must not affect its neighbours */
export const userText = (text) => text && h('bdi', {}, text);

/**
 * @param {'product' | 'pool'} kind
 * @param {string} name
 */
export const nameLink = (kind, name, label = name) => h('a', {href: linkTo(kind, {name})}, userText(label));

/** @param {number} number */
export const orderLink = (number) => h('a', {href: linkTo('order', {number}), 'aria-label': `Order ${number}`}, number);

/**
 * @param {string} href
 * @param {string} text
 */
export const actionLink = (href, text) => h('a', {class: 'action', href}, text);

/** @param {unknown} text */
export const empty = (text) => h('p', {class: 'empty'}, text);

/**
 * @param {string} kind selects the colour
 * @param {string} text
 */
export const badge = (kind, text) => h('span', {class: 'badge', 'data-kind': kind}, text);

/**
 * Shows data, or why there are none yet.
 *
 * @template T
 * @param {import('./live.js').Live<T>} live
 * @param {(data: T) => unknown} present
 * @param {Record<number, unknown>} refusals what to say for a status
 */
export function loaded({data, failure, readMs}, present, refusals = {}) {
  if (data !== undefined) {
    return [failure && h('p', {class: 'caution'}, `The store is busy or does not answer. This is how it was at ${timeOfDay(readMs)}.`), present(data)];
  }
  if (!failure) {
    return h('p', {class: 'empty', 'data-loading': true}, 'Loading…');
  }
  return h('p', {class: 'caution', role: 'alert'},
    failure.passing ? 'The store is busy or does not answer. This page keeps trying.' : refusals[failure.status] ?? sentence(failure.message));
}

/** @type {(label: string, value: number, max: number) => unknown} */
export const progress = (label, value, max) => h('div', {class: 'card', 'data-loading': true},
  h('label', {for: 'progress'}, label), h('progress', {id: 'progress', value, max: max || 1}));

/** @param {[string, unknown, unknown?][]} figures each has a label, a value, and perhaps a note */
export const tiles = (figures) => h('dl', {class: 'tiles'}, figures.map(([label, value, note]) =>
  h('div', {}, h('dt', {}, label), h('dd', {class: 'number'}, value), note && h('dd', {class: 'note'}, note))));

/** @param {[string, unknown][]} pairs those without a value are left out */
export const facts = (pairs) => h('dl', {class: 'facts'}, pairs.map(([label, value]) => value && h('div', {}, h('dt', {}, label), h('dd', {}, value))));

/**
 * @template Row
 * @typedef {{title: string, cell: (row: Row) => unknown, number?: boolean}} Column
 */

/**
 * A table whose rows become cards on a phone. The first column names the row.
 *
 * @template Row
 * @param {string} label
 * @param {Column<Row>[]} columns
 * @param {Row[]} rows
 * @param {(row: Row) => unknown} [keyOf] lets a row keep the focus while others come and go
 */
export const table = (label, columns, rows, keyOf) => h('table', {'aria-label': label},
  h('thead', {}, h('tr', {}, columns.map(({title, number}) => h('th', {scope: 'col', class: number && 'number'}, title)))),
  h('tbody', {}, rows.map((row) => h('tr', {key: keyOf?.(row)}, columns.map(({title, cell, number}, i) =>
    h(i ? 'td' : 'th', {scope: i ? undefined : 'row', class: number && 'number', 'data-label': title}, cell(row)))))));

/**
 * @param {string} label what is paged
 * @param {string} position such as "Page 2"
 * @param {(() => void) | false} back
 * @param {(() => void) | false} forth
 */
function pager(label, position, back, forth) {
  /** @type {(text: string, turn: (() => void) | false) => unknown} */
  const button = (text, turn) => h('button', {
    type: 'button', class: 'quiet', 'aria-disabled': !turn,
    onClick: () => {
      if (turn) {
        turn();
        show();
      }
    },
  }, text);
  return (back || forth) && h('nav', {class: 'pager', 'aria-label': `Pages of ${label}`},
    button('Previous', back), h('span', {class: 'note', role: 'status'}, position), button('Next', forth));
}

/**
 * Pages through a list of the store.
 *
 * @param {string} label
 * @param {string[]} cursors where each page begins, from the second to the shown one
 * @param {string | undefined} next where the next page begins
 */
export const storePager = (label, cursors, next) =>
  pager(label, `Page ${cursors.length + 1}`, cursors.length > 0 && (() => cursors.pop()), next !== undefined && (() => cursors.push(next)));

/**
 * Pages through rows that the browser has. Paper gets all of them.
 *
 * @template Row
 * @param {string} label
 * @param {Row[]} rows
 * @param {number} size
 * @return {[Row[], unknown]} the rows of the page, and the buttons
 */
export function paged(label, rows, size) {
  const cursor = kept(`page of ${label}`, () => ({first: 0}));
  if (cursor.first >= rows.length) {
    cursor.first = 0;
  }
  if (isPrinting()) {
    return rows.length > MAX_PRINTED ? [[], empty('This list is too long to print. Save it as CSV.')] : [rows, null];
  }
  const end = Math.min(cursor.first + size, rows.length);
  return [rows.slice(cursor.first, end), pager(label, `${quantity(cursor.first + 1)} to ${quantity(end)} of ${quantity(rows.length)}`,
    cursor.first > 0 && (() => { cursor.first -= size; }), end < rows.length && (() => { cursor.first += size; }))];
}

/** @param {{label: string, name: string, hint?: unknown, options?: [string, string][], defaultValue?: unknown}} props the others are those of the input */
export function Field({label, name, hint, options, ...input}) {
  const attributes = {id: name, name, autocomplete: 'off', 'aria-describedby': hint && `${name}-hint`};
  return h('div', {class: 'field'},
    h('label', {for: name}, label),
    options
      ? h('select', attributes, options.map(([value, text]) => h('option', {value, defaultSelected: value === input.defaultValue}, text)))
      : h('input', {...attributes, ...input}),
    hint && h('p', {class: 'note', id: `${name}-hint`}, hint));
}

/** The field for a reason. With `maxLength`, a browser would cut a pasted text without a word. */
export const REASON = {label: 'Reason (optional)', name: 'reason', pattern: '.{0,500}', title: 'At most 500 characters'};

/** @param {{label: string, hint?: string}} props the others are those of the checkbox or radio button */
export const Choice = ({label, hint, ...input}) => h('label', {class: 'choice'},
  h('input', {type: 'checkbox', autocomplete: 'off', ...input}), h('span', {}, label, hint && h('span', {class: 'note'}, hint)));

/** @typedef {Record<string, string>} Values */

/** @param {{onValues: (values: Values, form: HTMLFormElement) => void}} props the others are those of the button */
export const Submit = ({onValues, ...button}) => h(Button, {
  ...button, type: 'submit',
  onPress: (/** @type {{form: HTMLFormElement}} */ {form}) =>
    isValid(form) && onValues(/** @type {Values} */ (Object.fromEntries(new FormData(form))), form),
});

/**
 * Shows a mistake at its field, and throws any other error again.
 *
 * @param {HTMLFormElement} form
 * @param {unknown} error
 */
export function pointAt(form, error) {
  if (!(error instanceof Mistake)) {
    throw error;
  }
  const field = /** @type {HTMLInputElement | null} */ (form.querySelector(`[name="${error.field}"]`));
  field?.setCustomValidity(error.message);
  field?.reportValidity();
}

/** The state of a view's `searchField`. Back and a reload find it again, but a link begins without it. */
export const searching = () => kept('search', () => {
  const search = String(history.state?.search ?? '');
  return {typed: search, search};
});

/**
 * A field that searches when the user pauses.
 *
 * @param {string} label
 * @param {{typed: string, search: string, timer?: number}} state
 */
export const searchField = (label, state) => h('input', {
  type: 'search', class: 'filter', 'aria-label': label, placeholder: label, maxLength: 64, value: state.typed,
  onInput: (/** @type {{target: HTMLInputElement}} */ {target}) => {
    state.typed = target.value;
    clearTimeout(state.timer);
    state.timer = setTimeout(() => {
      state.search = state.typed.trim();
      if (target.isConnected) {
        history.replaceState({search: state.search}, '');
      }
      show();
    }, TYPING_MS);
  },
  // A scan takes its text back, and leaves the view before the timer ends.
  onChange: () => history.replaceState({search: state.typed.trim()}, ''),
});
