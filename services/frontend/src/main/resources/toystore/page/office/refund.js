// Refunds units of an order, after a confirmation that says what will happen.

import {h} from '../elements.js';
import {counted, quantity} from '../format.js';
import {wholeNumber} from '../numbers.js';
import {unitsLeft} from './api.js';
import {worth} from './money.js';
import {Choice, empty, Field, REASON, Submit, userText} from './parts.js';
import {Question} from './question.js';
import {kept, show} from './view.js';
import {isWriting, write} from './writes.js';

/**
 * @typedef {{quantity: number, restock: boolean, reason: string | undefined}} Wish
 * @typedef {{order: import('./api.js').Order, user: import('./api.js').Access}} Props
 */

/** @param {Props & {wish: Wish, form: HTMLFormElement, close: () => void}} props */
function Confirmation({order, user, wish, form, close}) {
  const units = counted(wish.quantity, 'unit');
  const amount = worth(wish.quantity, order.unit_price);
  const left = unitsLeft(order) - wish.quantity;
  const confirm = async () => {
    const made = await write({
      path: `/orders/${order.number}/cancellations`, body: wish, order: {number: order.number, placedAt: order.placed_at},
      what: `the refund of ${units} of order ${order.number}`,
      done: `The refund of ${units} of order ${order.number} is recorded. Pay back ${amount} with your payment provider, unless your shop does that itself.`,
    }, user);
    if (made) {
      form.reset();
    }
  };
  return h(Question, {
    title: [`Refund ${units} of `, userText(order.name), '?'],
    effects: [
      left < 0 ? 'Another refund came first, so the order no longer has this many units.'
        : [`Order ${order.number}`, order.customer && [' of ', userText(order.customer)], ` will have ${quantity(left)} of ${counted(order.quantity, 'unit')} left.`],
      wish.restock ? 'The refunded units go back on sale. If people wait in a queue, they come first.' : 'The refunded units do not go back on sale.',
      [h('strong', {}, amount), ' counts as refunded. The store moves no money itself: you or your shop must pay it back.'],
      'This cannot be undone.',
    ],
    yes: `Refund ${amount}`, disabled: left < 0, onYes: confirm, onClose: close,
  });
}

/** @param {Props} props */
export function Refund({order, user}) {
  const state = kept('refund', () => /** @type {{asked?: {wish: Wish, form: HTMLFormElement}}} */ ({}));
  const left = unitsLeft(order);
  /** @param {typeof state.asked} asked */
  const ask = (asked) => {
    state.asked = asked;
    show();
  };
  /** @type {(values: import('./parts.js').Values, form: HTMLFormElement) => void} */
  const review = ({units, restock, reason}, form) =>
    ask({form, wish: {quantity: Number(units), restock: restock === 'yes', reason: reason.trim() || undefined}});
  return h('section', {class: 'card refund', tabIndex: -1, 'aria-labelledby': 'refund'},
    h('h2', {id: 'refund'}, 'Refund'),
    left === 0 ? empty('All units of this order are refunded.') : h('form', {class: 'form'},
      h(Field, {label: 'Units to refund', name: 'units', ...wholeNumber(1, left), required: true, defaultValue: '1', hint: `At most ${quantity(left)}`}),
      h('fieldset', {}, h('legend', {}, 'Where do the units go?'),
        h(Choice, {type: 'radio', name: 'restock', value: 'yes', label: 'Back on sale', defaultChecked: true}),
        h(Choice, {type: 'radio', name: 'restock', value: 'no', label: 'Nowhere: nobody can buy them again'})),
      h(Field, {...REASON, hint: 'It is kept for ever, so enter no personal details.'}),
      h('div', {class: 'actions'}, h(Submit, {onValues: review, disabled: isWriting()}, 'Review the refund'))),
    state.asked && h(Confirmation, {order, user, ...state.asked, close: () => ask(undefined)}));
}
