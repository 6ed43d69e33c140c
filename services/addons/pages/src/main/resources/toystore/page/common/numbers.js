// Whole numbers that people type. Their fields are text fields, because a browser's number field
// reads 1.000 as 1, and changes under the wheel and the arrow keys.

import {quantity} from './format.js';

/**
 * @param {string} text
 * @param {number} min
 * @param {number} max
 * @return {string} what is wrong, or nothing for an empty field and for a number that `Number` reads as it is meant
 */
export function numberProblem(text, min, max) {
  if (text !== '' && !/^\s*\d+\s*$/.test(text)) {
    return 'Please type a whole number with digits only, without points, commas or blanks: 1000 for a thousand.';
  }
  return text !== '' && (Number(text) < min || Number(text) > max) ? `Please type a number from ${quantity(min)} to ${quantity(max)}.` : '';
}

/**
 * @param {number} min
 * @param {number} max
 * @return {object} the attributes of a field that `isValid` checks
 */
export const wholeNumber = (min, max) => ({type: 'text', inputMode: 'numeric', autocomplete: 'off', 'data-min': min, 'data-max': max});

/**
 * Shows the first mistake of a form at its field.
 *
 * @param {HTMLFormElement} form
 */
export function isValid(form) {
  for (const field of /** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll('input, select'))) {
    const {min, max} = field.dataset;
    field.setCustomValidity(max ? numberProblem(field.value, Number(min), Number(max)) : '');
    field.oninput = () => field.setCustomValidity('');
  }
  return form.reportValidity();
}
