// Shows the basket, and its reservation with the countdown.

import {basket, finish, isFixed, removeFromBasket, reserve, secondsLeft} from './checkout.js';
import {announce, Button} from './controls.js';
import {h, Panel} from './elements.js';
import {cost, price, quantity, sentence} from './format.js';

const PROGRESS = {reserve: 'Reserving…', confirm: 'Paying…', release: 'Releasing…'};

/** @param {{products: Map<string, {price: number, quantity: number}>, loaded: boolean}} props */
export function Basket({products, loaded}) {
  const {key, lines, step, reservation, notice, problem} = basket();
  const cents = lines.map((line) => cost(line.quantity, line.unit_price ?? products.get(line.name)?.price ?? 0));
  const total = reservation?.total ?? cents.reduce((sum, one) => sum + one, 0) / 100;
  const open = !isFixed();
  const loading = !reservation && !loaded;
  const seconds = secondsLeft();
  /** @type {(text: string, onPress: () => void, style?: string) => unknown} */
  const button = (text, onPress, style) => h(Button, {key: text, class: style, disabled: Boolean(step) || loading, onPress}, text);

  // The basket takes the focus when the pressed button disappears, so a second Enter pays nothing.
  return h(Panel, {title: 'Basket', id: 'basket'}, h('div', {class: 'basket', tabIndex: -1},
    lines.length === 0 ? h('p', {class: 'note'}, 'Your basket is empty.') : [
      h('ul', {}, lines.map(({name, quantity: wanted}, i) => h('li', {key: name, class: 'line'},
        h('span', {}, `${quantity(wanted)} × ${name} `,
          open && !loading && h('span', {class: 'problem'}, shortage(wanted, products.get(name)?.quantity))),
        open && h(Button, {class: 'quiet', 'aria-label': `Remove ${name}`, onPress: () => remove(name)}, 'Remove'),
        !loading && h('span', {class: 'number'}, price(cents[i] / 100))))),
      h('p', {class: 'line total'}, 'Total', !loading && h('span', {class: 'number'}, price(total))),
      // The countdown takes the place of Reserve, so that Pay never appears under the pointer.
      reservation && h('p', {class: 'countdown'}, 'Reserved for ', h('strong', {role: 'timer', class: 'number'}, countdown(seconds))),
      h('div', {class: 'buttons'},
        reservation ? button(`Pay ${price(total)}`, () => finish(key, 'confirm')) : button('Reserve', () => reserve(key, total)),
        reservation && button('Abandon', () => finish(key, 'release'), 'quiet')),
    ],
    h('p', {role: 'status', class: problem ? 'problem' : reservation || step ? 'note' : ''},
      problem ? sentence(problem) : step ? PROGRESS[step] : reservation ? advice(seconds) : notice)));
}

/** @param {string} name */
function remove(name) {
  removeFromBasket(name);
  announce(`Removed ${name} from the basket.`);
}

/** @param {number | undefined} seconds */
const advice = (seconds = Infinity) => (seconds < 60 ? 'Your basket is reserved for less than a minute.'
  : 'Your basket is reserved. Paying places the orders; this page takes no money.');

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

/** @param {number | undefined} seconds */
const countdown = (seconds) =>
  (seconds === undefined ? '…' : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`);
