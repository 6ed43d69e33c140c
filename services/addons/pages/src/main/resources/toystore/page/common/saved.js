// What the browser keeps for all tabs and beyond a restart. If the browser's
// storage is blocked or full, the values exist until the page is closed.

import {STORE_PATH} from './address.js';

const PREFIX = `${STORE_PATH}toystore.shop.`;

/** @type {Map<string, string>} */
const unsaved = new Map();

/**
 * @param {string} name
 * @return {unknown} a copy of the value, or null if there is none
 */
export function load(name) {
  try {
    return JSON.parse(unsaved.get(name) ?? localStorage.getItem(PREFIX + name) ?? 'null');
  } catch {
    return null;
  }
}

/**
 * @param {string} name
 * @param {unknown} value
 */
export function save(name, value) {
  const text = JSON.stringify(value);
  try {
    localStorage.setItem(PREFIX + name, text);
    unsaved.delete(name);
  } catch {
    // A reload must not find the older value.
    forget(name);
    unsaved.set(name, text);
  }
}

/** @param {string} name */
export const isOnlyInMemory = (name) => unsaved.has(name);

/** @param {string} name */
export function forget(name) {
  unsaved.delete(name);
  try {
    localStorage.removeItem(PREFIX + name);
  } catch {
    // The value was in memory only.
  }
}

/**
 * @param {string} start
 * @return {unknown[]} the values whose names begin with this text
 */
export function loadAll(start) {
  const names = [...unsaved.keys()];
  try {
    names.push(...Object.keys(localStorage).filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length)));
  } catch {
    // All values are in memory.
  }
  return names.filter((name) => name.startsWith(start)).map(load).filter(Boolean);
}
