// Keeps a page that changes by itself safe to use: a button acts only if a person meant it, the
// keyboard keeps its focus, and a screen reader hears what happened.

import {Component, h} from './elements.js';
import {renderPage} from './translation.js';

/** A person needs about this long to notice a change, and a double click takes less. */
const REACTION_MS = 750;
const WARNING_MS = 3000;
/** The secret of an access token, as AccessToken.java makes it. */
const TOKEN = /toystore_[\w-]{43}/;

/**
 * The positions that buttons have left lately, in the coordinates of the document.
 *
 * @type {{name: string | null, box: DOMRect, ms: number}[]}
 */
let vacated = [];
let announcement = {number: 0, text: '', visible: false};
let redraw = () => {};

// A key that is held down would press a button, or submit a form, again and again.
addEventListener('keydown', (event) => event.repeat && event.key === 'Enter' && event.preventDefault());
// A person who types into a search expects the rows to move.
addEventListener('input', () => { vacated = []; });
// A person who follows a link has seen the page as it is now, and no longer aims at an earlier button.
addEventListener('click', ({target}) => { vacated = target instanceof Element && target.closest('a') ? [] : vacated; });
addEventListener('input', ({target}) => target instanceof HTMLInputElement && removeToken(target)
  && setTimeout(announce, 0, 'Your access token does not belong in this field, so the page has removed it.', true), true);
// Some programs that fill in forms report only the end of a change.
addEventListener('change', ({isTrusted, target}) => isTrusted || target?.dispatchEvent(new Event('input', {bubbles: true})));
// A page from the back-forward cache knows nothing of what the tab has done since, such as selling its basket.
addEventListener('pageshow', ({persisted}) => persisted && location.reload());

/**
 * A password manager can fill the token into any field. From there, it would reach an address, a draft or a public title.
 *
 * @param {HTMLInputElement} field
 * @return {boolean} whether it had one
 */
function removeToken(field) {
  const found = TOKEN.test(field.value);
  if (found) {
    field.value = field.value.replace(TOKEN, '');
  }
  return found;
}

/** @param {Element} button */
const nameOf = (button) => button.getAttribute('aria-label') ?? button.textContent;

/**
 * Shows the present state of the page.
 *
 * @param {() => unknown} Page
 */
export function draw(Page) {
  redraw = () => draw(Page);
  const before = [...document.querySelectorAll('button')].map((button) => ({button, name: nameOf(button), box: button.getBoundingClientRect()}));
  const focusable = focusedAndAround();
  const {number, text, visible} = announcement;
  // Each announcement gets a new element, so that a screen reader says it even if the text is the same.
  renderPage([h(Page), h('p', {class: visible ? 'warning' : 'hidden', 'aria-live': 'polite'}, h('span', {key: number}, text))], redraw);

  const ms = performance.now();
  vacated = vacated.filter((old) => ms - old.ms < WARNING_MS);
  for (const {button, name, box: {x, y, width, height}} of before) {
    const now = button.getBoundingClientRect();
    if (now.x !== x || now.y !== y) {
      vacated.push({name, box: new DOMRect(x + scrollX, y + scrollY, width, height), ms});
    }
  }
  if (document.activeElement === document.body) {
    focusable.find((element) => element.isConnected)?.focus({preventScroll: true});
  }
}

/** @return {HTMLElement[]} the element with the focus, and those around it that can take it over */
function focusedAndAround() {
  const found = [];
  for (let element = document.activeElement; element instanceof HTMLElement && element !== document.body;
    element = element.parentElement?.closest('[tabindex]') ?? null) {
    found.push(element);
  }
  return found;
}

/**
 * Lets a screen reader say a text.
 *
 * @param {string} text
 * @param {boolean} visible whether the page also shows it for a moment
 */
export function announce(text, visible = false) {
  const told = {number: announcement.number + 1, text, visible};
  announcement = told;
  redraw();
  if (visible) {
    setTimeout(() => announcement === told && announce(''), WARNING_MS);
  }
}

/**
 * @param {MouseEvent} click
 * @return {boolean} whether another button was at the position of the click a moment before. Clicks in a dialog are exempt, because the buttons that move are behind it
 */
const missedItsButton = ({detail, currentTarget, pageX, pageY, timeStamp}) =>
  detail > 0 && !(/** @type {Element} */ (currentTarget).closest('dialog')) && vacated.some(({name, box, ms}) => timeStamp - ms < REACTION_MS && name !== nameOf(/** @type {Element} */ (currentTarget))
    && pageX >= box.left && pageX <= box.right && pageY >= box.top && pageY <= box.bottom);

/**
 * A program can fill in a field without any event. If the page keeps that value itself, a drawing puts it back.
 *
 * @param {HTMLFormElement | null} form
 */
function showedOtherValues(form) {
  if (!form) {
    return false;
  }
  const fields = [.../** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll('input, select'))];
  const values = () => JSON.stringify(fields.map(({value, checked}) => [value, checked]));
  const before = values();
  fields.forEach(removeToken);
  redraw();
  return values() !== before;
}

/** @typedef {{onPress: (button: unknown) => void, disabled?: boolean, terms?: unknown}} Props */
const Base = /** @type {new () => {props: Props, forceUpdate: () => void}} */ (Component);

/**
 * A button that ignores presses for a moment after it was pressed, and after its `terms`, such as a
 * price, has changed. Unlike a plain button, it keeps the focus while it is `disabled`.
 */
export class Button extends Base {
  #timer = 0;

  #rest() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#timer = 0;
      this.forceUpdate();
    }, REACTION_MS);
  }

  /** @param {Props} next */
  componentWillReceiveProps({terms}) {
    if (terms !== this.props.terms) {
      this.#rest();
    }
  }

  /** @param {MouseEvent} click */
  #press = (click) => {
    click.preventDefault();
    if (this.props.disabled || this.#timer || click.detail > 1) {
      return;
    }
    if (missedItsButton(click)) {
      announce('The page moved as you clicked, so nothing was done. Please click again.', true);
      return;
    }
    // A drawing must not change what the user has pressed.
    const {onPress} = this.props;
    if (showedOtherValues(/** @type {HTMLButtonElement} */ (click.currentTarget).form)) {
      announce('Your browser had changed a field, so nothing was done. Please check the form.', true);
      return;
    }
    this.#rest();
    this.forceUpdate();
    onPress(click.currentTarget);
  };

  /** @param {Props} props */
  render(props) {
    return h('button', {
      type: 'button', ...props, terms: undefined, onPress: undefined, disabled: undefined,
      'aria-disabled': Boolean(props.disabled || this.#timer), onClick: this.#press,
    });
  }
}
