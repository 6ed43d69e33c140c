// A worker that all tabs of a browser share. A browser opens at most six connections to a front end.
// If each tab had a stream of its own, the purchases in the seventh tab would wait forever.

import {openStream} from './stream.js';

const tabs = new Set();
let close = () => {};

self.onconnect = ({ports: [tab]}) => {
  tabs.add(tab);
  tab.onclose = () => tabs.delete(tab);
  // A new tab needs the complete state. Each stream begins with it, so all tabs get a new stream.
  close();
  close = openStream(self.name.split(','), (event) => tabs.forEach((each) => each.postMessage(event)));
};
