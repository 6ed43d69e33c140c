// Which view is shown. The address names it, so Back, reloading and bookmarks work.

import {draw} from '../common/controls.js';
import {queryOf} from '../common/api.js';

/** @type {() => unknown} */
let Page = () => null;
let drawn = () => {};
/** @type {Map<string, any>} */
const memory = new Map();
let shownAddress = location.hash;
let focusWanted = '';
let printing = false;

/** Paper has no pages to turn, so a view then shows all its rows. */
export const isPrinting = () => printing;

/** A longer list is not printed, because the browser would hang. */
export const MAX_PRINTED = 20_000;

export function show() {
  if (shownAddress !== location.hash) {
    shownAddress = location.hash;
    memory.clear();
    focusWanted ||= 'h1';
    scrollTo(0, 0);
  }
  draw(Page);
  drawn();
  document.title = `${document.querySelector('h1')?.textContent} – Box office`;
  const wanted = focusWanted && document.querySelector(focusWanted);
  focusWanted = '';
  if (wanted instanceof HTMLElement) {
    wanted.focus();
  }
}

/** @param {string} selector the element that gets the focus after the page is drawn */
export function showAndFocus(selector) {
  focusWanted = selector;
  show();
}

/** @type {(page: () => unknown, afterDrawing: () => void) => void} */
export function start(page, afterDrawing) {
  Page = page;
  drawn = afterDrawing;
  addEventListener('hashchange', show);
  for (const event of ['beforeprint', 'afterprint']) {
    addEventListener(event, () => {
      printing = event === 'beforeprint';
      show();
    });
  }
  show();
}

/** @return {{view: string, query: Record<string, string | undefined>}} */
export function route() {
  const [, view = '', query = ''] = shownAddress.match(/^#\/([^?]*)\??(.*)$/) ?? [];
  return {view, query: Object.fromEntries(new URLSearchParams(query))};
}

/**
 * @param {string} view
 * @param {import('../common/api.js').Query} query
 */
export const linkTo = (view, query = {}) => `#/${view}${queryOf(query)}`;

/**
 * @template T
 * @param {string} name
 * @param {() => T} create
 * @return {T} the same value until the user goes to another view
 */
export function kept(name, create) {
  if (!memory.has(name)) {
    memory.set(name, create());
  }
  return memory.get(name);
}
