// Where the store is. A reverse proxy can offer it below any path, so the pages name no absolute one.

/** This file is page/VERSION/common/address.js. Unlike the address of the document, this also works in a worker. */
const ROOT = new URL('../../../', import.meta.url);
// After signing in through the address, fetch would refuse all paths. The browser keeps the password.
ROOT.username = '';
ROOT.password = '';

/**
 * @param {string} path a path of the API, such as /orders
 * @return {string} its address
 */
export const addressOf = (path) => ROOT.href + path.slice(1);

/** Separates what the browser keeps for two stores of one site. It is empty for a store at the root. */
export const STORE_PATH = ROOT.pathname.slice(1);
