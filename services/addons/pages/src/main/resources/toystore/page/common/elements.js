// Parts that all pages use.

import {Component, Fragment, h, options, render} from '../preact.js';
import {addressOf} from './address.js';

// For the files with checked types: tsc cannot find Preact, which the front end serves from a jar.
export {Component, Fragment, h, options, render};

/** The head of a page: the name of the store, the links, and whether the page is up to date. */
export function PageHead({current, connected, polled, office, staff, cashier, signedOut}) {
  const link = (path, text) => h('a', {href: addressOf(path), 'aria-current': path === current ? 'page' : null}, text);
  return h('header', {class: 'head'},
    h('nav', {'aria-label': 'Pages'},
      h('span', {class: 'brand'}, 'toy store'),
      // The store's page buys without payment.
      current !== '/office' && !staff && link('/', 'Store'), !cashier && link('/console', 'Console'),
      office && link('/office', 'Box office')),
    h('p', {class: 'connection', role: 'status', 'data-connected': polled ? null : connected},
      signedOut ? 'Signed out' : connected === null ? 'Connecting…' : connected ? 'Live' : polled ? 'Not live' : 'No connection to the store. Trying again…'));
}

/** A titled part of a page. It takes over the focus from a control that disappears from it. */
export function Panel({title, id, note, children}) {
  return h('section', {class: 'panel', tabIndex: -1, 'aria-labelledby': id},
    h('div', {class: 'panel-head'}, h('h2', {id}, title), note && h('p', {class: 'note'}, note)),
    children);
}
