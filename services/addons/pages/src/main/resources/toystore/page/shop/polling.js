// Reads the products while the page has no stream. A front end has room for only so many streams,
// and whoever comes later must still be able to join a queue.

import {dataAt} from '../common/purchase.js';
import {jittered, restMs} from '../common/requests.js';

const TICK_MS = 500;
const PAUSE_MS = 30_000;
const PAGE = 1000;

/**
 * @param {() => {connected: boolean | null, loaded: boolean}} state
 * @param {(products: unknown[] | undefined) => void} receive gets the first page, or undefined if the store does not answer
 */
export function pollWithoutStream(state, receive) {
  let dueMs = 0;
  setInterval(async () => {
    const {connected, loaded} = state();
    const due = connected === false && !document.hidden && restMs() === 0 && performance.now() >= dueMs;
    // A stream that has only just broken usually returns.
    if (due || (connected && loaded)) {
      dueMs = performance.now() + jittered(PAUSE_MS);
    }
    if (due) {
      const products = await dataAt(`/products?limit=${PAGE}`);
      if (!state().connected) {
        receive(products);
      }
    }
  }, TICK_MS);
}
