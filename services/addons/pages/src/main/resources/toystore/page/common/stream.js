// A live stream of the store. The thread that opens it belongs to a page, or to all tabs together.

import {addressOf} from './address.js';

const RETRY_MS = 2000;
/** A front end that has too many streams must not be asked again and again by all the other pages. */
const MAX_RETRY_MS = 20_000;
/** The front end sends something every second, and a busy machine may delay it. */
const MAX_SILENCE_MS = 2300;
/** After this silence, the network may have lost the connection without telling the browser. */
const MAX_LOST_MS = 10_000;
const CHECK_MS = 200;
const TYPES = ['products', 'history', 'cluster', 'changes', 'orders', 'verdict'];
/** The topics that say whether people can buy. Each has an event with its name. */
const VERDICTS = ['cluster', 'verdict'];

/**
 * Opens a stream, and opens it again whenever it breaks.
 *
 * @param topics the topics of the stream, such as ['products']
 * @param receive receives {type, data} for each event, with the data as text. The type `live` has the
 *     data true while the front end sends, and false while it does not
 * @return a function that closes the stream
 */
export function openStream(topics, receive) {
  let source;
  let openedMs;
  let heardMs = performance.now();
  let live = null;
  let retryMs = RETRY_MS;
  /** Whether the page still has the verdict from before a break. A front end that starts needs time for a new one. */
  let isStale = false;

  const report = (now) => {
    if (now !== live) {
      live = now;
      receive({type: 'live', data: now});
    }
  };
  const hear = () => {
    heardMs = performance.now();
    retryMs = RETRY_MS;
    if (!isStale) {
      report(true);
    }
  };
  const open = () => {
    source?.close();
    openedMs = performance.now();
    source = new EventSource(addressOf(`/streams?topics=${topics.join(',')}`));
    source.onopen = () => {
      isStale = live === false && topics.some((topic) => VERDICTS.includes(topic));
      hear();
    };
    source.onerror = () => report(false);
    source.addEventListener('alive', hear);
    for (const type of TYPES) {
      source.addEventListener(type, ({data}) => {
        receive({type, data});
        isStale &&= !VERDICTS.includes(type);
        hear();
      });
    }
  };
  const check = () => {
    const now = performance.now();
    if (now - heardMs > MAX_SILENCE_MS) {
      report(false);
    }
    // After an error response, such as 503, the browser does not connect again by itself.
    const refused = source.readyState === EventSource.CLOSED;
    if (now - openedMs > retryMs && (refused || now - Math.max(heardMs, openedMs) > MAX_LOST_MS)) {
      retryMs = refused ? Math.min(retryMs, MAX_RETRY_MS / 2) * (1 + Math.random()) : RETRY_MS;
      open();
    }
  };

  open();
  const timer = setInterval(check, CHECK_MS);
  return () => {
    clearInterval(timer);
    source.close();
  };
}
