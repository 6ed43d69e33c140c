// Shows the basket, and its reservation with the countdown.

import {STATUS_NAMES} from '../common/availability.js';
import {basket, finish, isFixed, removeFromBasket, reserve, secondsLeft, stopStep} from './checkout.js';
import {announce, Button} from '../common/controls.js';
import {h, Panel} from '../common/elements.js';
import {cost, countdown, listed, price, quantity, sentence} from '../common/format.js';
import {offerOf, titleOf} from './offers.js';
import {Position} from './place.js';
import {mustWait} from './queue.js';
import {isOnlyInMemory} from '../common/saved.js';
import {whyNone} from './stock.js';

/**
 * @typedef {import('./customer.js').Line} Line
 * @typedef {Map<string, {price: number, quantity: number}>} Products
 */

const PROGRESS = {reserve: 'Reserving…', confirm: 'Paying…', release: 'Releasing…'};
const waiting = () => 'You are in the queue. At your turn, this is reserved for ten minutes. '
  + (isOnlyInMemory('basket') ? 'Do not reload or close this page: your browser cannot save your position.'
    : 'Your position survives a reload, but only this page tells you of your turn.');

/**
 * @param {Line} line
 * @param {Products} products
 */
const centsOf = (line, products) => cost(line.quantity, line.unit_price ?? products.get(line.name)?.price ?? 0);

/**
 * @param {Line[]} lines
 * @param {Products} products
 */
export const totalOf = (lines, products) => lines.reduce((sum, line) => sum + centsOf(line, products), 0) / 100;

/** @param {Line[]} lines */
const named = (lines) => listed(lines.map((line) => `${quantity(line.quantity)} × ${titleOf(line.name)}`));

/** @param {{products: Products, loaded: boolean}} props */
export function Basket({products, loaded}) {
  const {key, lines, later = [], step, place: position, reservation, notice, problem} = basket();
  const total = (reservation ?? position)?.total ?? totalOf(lines, products);
  const open = !isFixed();
  const loading = !reservation && !position && !loaded;
  const entry = position || reservation ? undefined : mustWait(lines, (name) => products.get(name)?.quantity);
  const others = entry ? [...lines.filter((line) => !entry.lines.includes(line)), ...later] : later;
  const seconds = secondsLeft();
  // A checkout does not say that a call-off has ended it.
  const calledOff = open && lines.find(({name}) => offerOf(name)?.availability === 'called_off');
  /** @type {(text: string, onPress: () => void, style?: string) => unknown} */
  const button = (text, onPress, style) => h(Button, {key: text, class: style, disabled: Boolean(step) || loading, onPress}, text);

  // The basket takes the focus when the pressed button disappears, so a second Enter pays nothing.
  return h(Panel, {title: 'Basket', id: 'basket'}, h('div', {class: 'basket', tabIndex: -1},
    lines.length === 0 ? h('p', {class: 'note'}, 'Your basket is empty.') : [
      h('ul', {}, lines.map(({name, quantity: wanted}, i) => h('li', {key: name, class: 'line'},
        h('span', {}, h('span', {translate: false}, `${quantity(wanted)} × ${titleOf(name)} `),
          open && !loading && h('span', {class: 'problem'}, shortage(name, wanted, products.get(name)?.quantity))),
        open && h(Button, {class: 'quiet', 'aria-label': `Remove ${titleOf(name)}`, onPress: () => remove(name)}, 'Remove'),
        !loading && h('span', {class: 'number'}, price(totalOf([lines[i]], products)))))),
      h('p', {class: 'line total'}, 'Total', !loading && h('span', {class: 'number'}, price(total))),
      // The countdown replaces Reserve, so that Pay never appears under the pointer.
      reservation && h('p', {class: reservation.turn ? 'countdown position' : 'countdown'},
        reservation.turn && h('strong', {}, 'It is your turn'),
        'Reserved for ', h('b', {role: 'timer', class: 'number'}, seconds === undefined ? '…' : countdown(seconds))),
      position ? h(Position) : h('div', {class: 'buttons'},
        reservation ? button(`Pay ${price(total)}`, () => finish(key, 'confirm'))
          : entry ? button('Join the queue', () => reserve(key, totalOf(entry.lines, products), entry.lines))
            : button('Reserve', () => reserve(key, total, lines)),
        reservation && button('Abandon', () => finish(key, 'release'), 'quiet')),
      others.length > 0 && h('p', {class: 'note later'}, `Not part of this queue, and kept in your basket for afterwards: ${named(others)}.`),
    ],
    h('p', {key: 'status', role: 'status', class: problem ? 'problem' : open ? '' : 'note'},
      calledOff ? `“${titleOf(calledOff.name)}” is no longer sold, because of a call-off. This basket was not bought.`
        : problem ? sentence(problem) : step ? PROGRESS[step] : position ? waiting() : reservation ? advice(seconds) : notice),
    problem && step && step !== 'release' && h('div', {class: 'buttons'}, h(Button, {class: 'quiet', onPress: () => stopStep(key)}, 'Stop waiting'))));
}

/** @param {string} name */
function remove(name) {
  removeFromBasket(name);
  announce(`Removed ${titleOf(name)} from the basket.`);
}

/** @param {number | undefined} seconds */
const advice = (seconds = Infinity) => (seconds < 60 ? 'Your basket is reserved for less than a minute.'
  : 'Your basket is reserved. Paying places the orders; this page takes no money.');

/**
 * @param {string} name
 * @param {number} wanted
 * @param {number | undefined} left
 */
function shortage(name, wanted, left) {
  if (left === undefined) {
    return 'not for sale';
  }
  return whyNone(name, left)?.toLowerCase()
    ?? (left < wanted ? `only ${quantity(left)} left` : offerOf(name)?.state === 'upcoming' ? STATUS_NAMES.upcoming.toLowerCase() : '');
}
