// Shows the basket, and its reservation with the countdown.

import {basket, finish, isFixed, removeFromBasket, reserve} from './checkout.js';
import {h, Panel} from './elements.js';
import {price, quantity, sentence} from './format.js';

const PROGRESS = {reserve: 'Reserving…', confirm: 'Paying…', release: 'Releasing…'};

/** @param {{products: Map<string, {price: number, quantity: number}>}} props */
export function Basket({products}) {
  const {lines, step, reservation, notice, problem} = basket();
  const cents = lines.map((line) => line.quantity * Math.round(100 * (line.unit_price ?? products.get(line.name)?.price ?? 0)));
  const total = reservation?.total ?? cents.reduce((sum, one) => sum + one, 0) / 100;
  const open = !isFixed();
  const loading = !reservation && products.size === 0;
  /** @type {(text: string, action: () => void, style?: string) => unknown} */
  const button = (text, action, style) => h('button', {
    type: 'button', class: style, disabled: Boolean(step) || loading,
    // Pay appears where Reserve was, so the second half of a double click must not count.
    onClick: (/** @type {MouseEvent} */ event) => event.detail < 2 && action(),
  }, text);

  return h(Panel, {title: 'Basket', id: 'basket'}, h('div', {class: 'basket'},
    lines.length === 0 ? h('p', {class: 'note'}, 'Your basket is empty.') : [
      h('ul', {}, lines.map(({name, quantity: wanted}, i) => h('li', {key: name, class: 'line'},
        h('span', {}, `${quantity(wanted)} × ${name} `,
          open && !loading && h('span', {class: 'problem'}, shortage(wanted, products.get(name)?.quantity))),
        open && h('button', {type: 'button', class: 'quiet', 'aria-label': `Remove ${name}`, onClick: () => removeFromBasket(name)}, 'Remove'),
        !loading && h('span', {class: 'number'}, price(cents[i] / 100))))),
      h('p', {class: 'line total'}, 'Total', !loading && h('span', {class: 'number'}, price(total))),
      reservation && h('p', {}, 'Reserved for ', h('strong', {role: 'timer', class: 'number'}, countdown(reservation.deadline))),
      h('div', {class: 'buttons'},
        reservation ? button('Pay', () => finish('confirm')) : button('Reserve', () => reserve(total)),
        reservation && button('Abandon', () => finish('release'), 'quiet'),
        h('span', {class: 'note', role: 'status'}, step && PROGRESS[step])),
      reservation && h('p', {class: 'note'}, 'Paying places the orders. This page takes no money.'),
    ],
    h('p', {role: 'status', class: problem ? 'problem' : ''}, problem ? sentence(problem) : notice)));
}

/**
 * @param {number} wanted
 * @param {number | undefined} left
 */
function shortage(wanted, left) {
  if (!left) {
    return left === 0 ? 'sold out' : 'not for sale';
  }
  return left < wanted ? `only ${quantity(left)} left` : '';
}

/** @param {number} deadline milliseconds since 1970 */
function countdown(deadline) {
  const seconds = Math.max(0, Math.round((deadline - Date.now()) / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
