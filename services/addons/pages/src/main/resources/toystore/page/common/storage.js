// Short texts that a tab keeps when it is reloaded. Some browsers block the storage of sites: each
// access then throws an error. In this case, the texts exist until the page is closed.

import {STORE_PATH} from './address.js';

const texts = new Map();

export function recall(name) {
  try {
    return texts.get(name) ?? sessionStorage.getItem(STORE_PATH + name);
  } catch {
    return null;
  }
}

export function remember(name, text) {
  texts.set(name, text);
  try {
    sessionStorage.setItem(STORE_PATH + name, text);
  } catch {
    // The text is in memory.
  }
}
