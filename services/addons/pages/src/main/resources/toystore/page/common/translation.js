// Keeps the texts of a page up to date while the browser translates it.
//
// A translator replaces text nodes, and Preact goes on changing the old ones, which nobody sees any
// more. So once a translator is at work, each text gets an element of its own. A change replaces that
// element, and the browser translates the new one.

import {Fragment, h, options, render} from './elements.js';

/** No rule of the styles applies to this element. */
const WRAPPER = 'page-text';
/** A name in quotes, or the code of a ticket. */
const VERBATIM = /(“[^”]*”|\b(?:[0-9A-Z]{4}-){2,}[0-9A-Z]+)/;

/** @typedef {(props: object) => unknown} Part */

/** @type {WeakMap<Part, Part>} */
const wrappingParts = new WeakMap();
let translated = false;
let redraw = () => {};

/** @param {unknown} child */
const isText = (child) => ['string', 'number', 'bigint'].includes(typeof child);

/** @param {{text: string, sentence: string}} props a translator moves words between the texts of a sentence, so they are replaced together */
const Text = ({text, sentence}) => text.split(VERBATIM)
  .map((part, i) => part !== '' && h(WRAPPER, {key: `${i} ${sentence}`, translate: i % 2 ? false : undefined}, part));

/** @param {unknown} children */
function wrapped(children) {
  const sentence = [children].flat(Infinity).filter(isText).join('\n');
  /** @type {(child: unknown) => unknown} */
  const wrap = (child) => (Array.isArray(child) ? child.map(wrap) : isText(child) ? h(Text, {text: String(child), sentence}) : child);
  return wrap(children);
}

/** @param {Part} part a function that draws, and that can return texts outside any element */
function wrapping(part) {
  if (!wrappingParts.has(part)) {
    wrappingParts.set(part, (props) => (translated ? wrapped(part(props)) : part(props)));
  }
  return wrappingParts.get(part);
}

// Preact calls this for everything that a page is about to draw.
options.vnode = (/** @type {{type: any, props: any, key?: string}} */ node) => {
  const {type, props} = node;
  if (typeof type === 'function' && type !== Fragment && !type.prototype?.render) {
    node.type = wrapping(type);
  } else if (type === 'bdi' || props?.class === 'code') {
    props.translate = false;
  }
  if (type === 'option') {
    // An option has no elements inside, so it is replaced itself.
    node.key = `${props.value} ${props.children}`;
  } else if (translated && typeof type === 'string' && type !== WRAPPER) {
    props.children = wrapped(props.children);
  }
};

// Preact must find its nodes where it has left them, so the translator's first changes are undone.
const observer = new MutationObserver((changes) => {
  if (changes.some(({target, removedNodes}) => [target, ...removedNodes].some((node) => node.nodeType === Node.TEXT_NODE))) {
    for (const {target, addedNodes, removedNodes, nextSibling} of changes.reverse()) {
      addedNodes.forEach((node) => node.parentNode === target && target.removeChild(node));
      removedNodes.forEach((node) => target.insertBefore(node, nextSibling?.parentNode === target ? nextSibling : null));
    }
    translated = true;
    redraw();
  }
});

/**
 * @param {unknown} content of the whole page
 * @param {() => void} drawAgain is called when a translation begins
 */
export function renderPage(content, drawAgain) {
  const page = /** @type {HTMLElement} */ (document.getElementById('page'));
  redraw = drawAgain;
  observer.disconnect();
  render(content, page);
  if (!translated) {
    observer.observe(page, {subtree: true, childList: true, characterData: true});
  }
}
