// Reads what a scanner sends to the page, wherever the focus is: keys, inserted text or a paste.
// A scan is known only at its end, so a field first receives it, and then gets its old value back.

import {charactersOf, judge} from './strokes.js';

/** A scanner on a bad radio link pauses for less than this within a code. */
const PAUSE_MS = 1000;
/** The pause is counted in steps, so that a busy page does not cut a code in two. The door's first key starts its sound, for example. */
const PAUSE_STEPS = 10;
const FOCUS_CHECK_MS = 200;
const FIELDS = 'input:not([type=checkbox], [type=radio], .catcher), textarea, select';
const NUMBER_FIELDS = '[type=number], [inputmode=numeric], [inputmode=decimal]';

const focusedField = () => /** @type {HTMLInputElement | null} */ (document.activeElement?.closest(FIELDS) ?? null);

/** @type {(field: Element | null) => import('./strokes.js').FieldKind} */
const kindOf = (field) => (!field ? 'none' : field.matches('[data-scan]') ? 'code' : field.matches(NUMBER_FIELDS) ? 'number' : 'text');

export class Scanner {
  /** @type {(import('./strokes.js').Stroke & {field: HTMLInputElement | null, before: string})[]} */
  #strokes = [];
  /** @type {import('./strokes.js').Stroke | undefined} the one with which an input method began its unfinished text */
  #composing;
  /** Some scanners hold Alt, and type the number of each character on the keypad. */
  #altDigits = '';
  #scannedMs = -Infinity;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;
  #scanned;

  /** @param {(readings: string[]) => void} scanned gets what a scan can mean. A field for codes needs the attribute `data-scan` */
  constructor(scanned) {
    this.#scanned = scanned;
    // Filling in a form, a browser sends such events without a key.
    addEventListener('keydown', (event) => event.key && this.#press(event), true);
    addEventListener('keyup', (event) => event.key === 'Alt' && this.#releaseAlt(event), true);
    addEventListener('beforeinput', (event) => this.#insert(event), true);
    addEventListener('compositionend', () => { this.#composing = undefined; }, true);
    addEventListener('paste', (event) => this.#add(event, {inserted: event.clipboardData?.getData('text'), pasted: true}), true);
    addEventListener('pointerdown', () => this.#end(), true);
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const {key, code, ctrlKey, altKey, metaKey, repeat, timeStamp} = event;
    const characters = charactersOf(event);
    const hasBegun = this.#strokes.length > 0;
    // Ctrl+J is a line feed, and would open the browser's downloads.
    if (ctrlKey && code === 'KeyJ' && (hasBegun || timeStamp - this.#scannedMs < PAUSE_MS)) {
      event.preventDefault();
    } else if (hasBegun && (key === 'Enter' || code === 'Enter' || key === 'Tab')) {
      this.#add(event, {suffix: true});
      const {readings, mayPress} = this.#end();
      if (key === 'Tab' ? readings.length > 0 : !mayPress) {
        event.preventDefault();
      }
    } else if (altKey && /^Numpad\d$/.test(code)) {
      this.#altDigits += code.at(-1);
      this.#add(event, {});
      // Without Num Lock, Alt+4 would go back a page.
      if (!characters?.typed) {
        event.preventDefault();
      }
    } else if (key === 'Backspace' || (characters && repeat)) {
      this.#strokes = [];
    } else if (characters && !metaKey && (!ctrlKey || altKey) && (hasBegun || key !== ' ')) {
      this.#add(event, characters);
      // A blank would press a button, and an apostrophe would open Firefox's search.
      if (!focusedField() && !altKey && characters.typed) {
        event.preventDefault();
      }
    }
  }

  /** @param {KeyboardEvent} event */
  #releaseAlt(event) {
    if (this.#altDigits) {
      const character = String.fromCharCode(Number(this.#altDigits));
      this.#altDigits = '';
      const suffix = '\r\n\t'.includes(character);
      this.#add(event, {typed: character, us: character, suffix});
      if (suffix) {
        this.#end();
      }
    }
  }

  /** @param {InputEvent} event */
  #insert(event) {
    if (!event.data || event.inputType === 'insertFromPaste') {
      return;
    }
    this.#add(event, this.#composing ? {} : {inserted: event.data});
    // An input method repeats its whole text with each change.
    if (this.#composing) {
      this.#composing.inserted = event.data;
    } else if (event.inputType === 'insertCompositionText') {
      this.#composing = this.#strokes.at(-1);
    }
  }

  /**
   * @param {Event} event
   * @param {Partial<import('./strokes.js').Stroke>} stroke
   */
  #add(event, stroke) {
    const field = focusedField();
    // The text of one field never goes on in another.
    if (field && field !== this.#strokes.at(-1)?.field) {
      this.#strokes = [];
    }
    this.#strokes.push({...stroke, ms: event.timeStamp, field, before: field?.value ?? ''});
    clearInterval(this.#timer);
    let steps = 0;
    this.#timer = setInterval(() => ++steps === PAUSE_STEPS && this.#end(), PAUSE_MS / PAUSE_STEPS);
  }

  #end() {
    clearInterval(this.#timer);
    const strokes = this.#strokes.splice(0);
    const verdict = judge(strokes, kindOf(strokes[0]?.field));
    if (verdict.readings.length > 0) {
      // If the scanner sends no suffix, such as Enter, the strokes can contain several quick scans.
      const scans = [];
      for (let scan = verdict; scan.readings.length > 0; scan = judge(strokes.slice(0, scan.first), 'text')) {
        scans.unshift(scan);
      }
      const {field, before} = strokes[scans[0].first];
      // Removing the focus ends the work of an input method, and keeps a second Enter from pressing a button.
      /** @type {HTMLElement | null} */ (document.activeElement)?.blur();
      if (field) {
        field.value = before;
        ['input', 'change'].forEach((type) => field.dispatchEvent(new Event(type, {bubbles: true})));
      }
      this.#scannedMs = performance.now();
      scans.forEach(({readings}) => this.#scanned(readings));
    }
    return verdict;
  }
}

/** An Android handheld inserts its text only into a field. So a hidden field takes the focus while no other element needs it. */
export function catchInsertedText() {
  // On iOS, scanners send keys, and a field with the focus may bring up the keyboard's bar.
  if (/iPhone|iPad/.test(navigator.userAgent)) {
    return;
  }
  const catcher = Object.assign(document.createElement('input'), {className: 'catcher hidden', inputMode: 'none', tabIndex: -1, autocomplete: 'off'});
  catcher.setAttribute('aria-label', 'Scanner');
  catcher.addEventListener('blur', () => { catcher.value = ''; });
  const take = () => {
    if (document.activeElement !== catcher && !focusedField() && !getSelection()?.toString()) {
      (document.querySelector('dialog[open]') ?? document.body).prepend(catcher);
      catcher.focus({preventScroll: true});
    }
  };
  // A button that was tapped gives the focus up. One that was reached with Tab keeps it.
  addEventListener('click', ({detail}) => detail > 0 && setTimeout(take));
  setInterval(() => document.activeElement?.matches('body, [tabindex="-1"]') && take(), FOCUS_CHECK_MS);
  take();
}
