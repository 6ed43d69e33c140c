// Decides when a message of the store's page has lost its cause.

/**
 * @typedef {object} Conditions what the page knows of a product's sale
 * @property {number} left
 * @property {boolean} isOpen
 * @property {boolean} isFree whether nobody waits for it in a queue
 */

/**
 * The page can get a refusal before it sees the cause, such as an empty stock. So a refusal ends only when the conditions improve.
 *
 * @param {Conditions} before
 * @param {Conditions} now
 * @return {string[]} the reasons of the refusals that no longer hold
 */
export const liftedReasons = (before, now) => [
  ...now.left > before.left ? ['out_of_stock'] : [],
  ...now.isOpen && !before.isOpen ? ['not_open', 'closed'] : [],
  ...now.isFree && !before.isFree ? ['others_waiting'] : [],
];

/** @param {import('./customer.js').Receipt | undefined} receipt undefined if the customer has removed it */
export const isUndone = (receipt) => !receipt || receipt.lines.every(({lost, cancelled, quantity}) => lost || cancelled === quantity);
