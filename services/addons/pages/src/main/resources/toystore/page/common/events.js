// The live stream of a page.

import {openStream} from './stream.js';

/**
 * Listens to the stream until the page closes.
 *
 * @param topics the topics to listen to, such as ['products']
 * @param handlers a function for each type of event; it receives the data of the event
 * @param connected is called with true when the stream begins, and with false when it breaks
 */
export function listen(topics, handlers, connected) {
  const receive = ({type, data}) => (type === 'live' ? connected(data) : handlers[type]?.(JSON.parse(data)));
  try {
    const worker = new SharedWorker(new URL('./shared.js', import.meta.url), {type: 'module', name: topics.join(',')});
    worker.port.onmessage = ({data}) => receive(data);
    // The browser could not load the worker, for example because the front end has another version.
    worker.addEventListener('error', () => openStream(topics, receive), {once: true});
  } catch {
    // The browser has no shared workers, or it blocks them together with the storage of the site.
    openStream(topics, receive);
  }
}
