// Shows the customer's receipts with their refunds, and finds any order by its number.

import {addressOf} from '../common/address.js';
import {announce} from '../common/controls.js';
import {keepReceipt, receipts} from './customer.js';
import {h, Panel} from '../common/elements.js';
import {counted, dateAndTime, duration, price, quantity, sentence} from '../common/format.js';
import {titleOf} from './offers.js';
import {dataAt, problem} from '../common/purchase.js';
import {orderNumberIn} from '../common/search.js';

const READ_MS = 10_000;
/** The most orders in one request for cancelled units. */
const MAX_ORDERS = 100;

/**
 * @typedef {import('./customer.js').Line} Line
 * @typedef {import('./customer.js').Receipt} Receipt
 * @typedef {{key: string, name: string, quantity: number, attempts: number, reason?: string}} Purchase
 */

/** @type {{first_order: number, time_ms: number}[]} */
let restores = [];
/** @type {{text: string, error?: boolean}} */
let found = {text: ''};
let changed = () => {};

/** @param {Receipt} receipt */
const isLost = ({lines, time}) => restores.some((restore) => Number(lines[0].order_number) >= restore.first_order && time < restore.time_ms);

/** @param {{quantity: number, cancelled?: number}} line */
const refund = ({quantity: bought, cancelled}) => (cancelled === bought ? 'Refunded' : `${quantity(cancelled)} of ${quantity(bought)} refunded`);

/** @param {{pending: Purchase[]}} props */
export function Receipts({pending}) {
  const items = [
    ...pending.map((purchase) => h('li', {key: purchase.key}, h(Pending, purchase))),
    ...receipts().map((receipt) => h('li', {key: receipt.id}, h(Bought, receipt))),
  ];
  return h(Panel, {title: 'Your orders', id: 'receipts'},
    items.length === 0 && h('p', {class: 'note'}, 'What you buy appears here.'),
    h('ol', {class: 'receipts'}, items));
}

/** @param {Receipt} receipt */
function Bought(receipt) {
  const {lines, total, time, origin, attempts, ms, replayed} = receipt;
  const first = lines[0].order_number;
  // A refund can have any amount, which only a seller may read.
  const refunded = lines.some((line) => line.cancelled);
  return [
    h('div', {class: 'line'},
      h('strong', {}, lines.length === 1 ? `Order ${first}` : `Orders ${first} to ${lines.at(-1)?.order_number}`),
      h('time', {class: 'note number', dateTime: new Date(time).toISOString()}, dateAndTime(time))),
    lines.map(BoughtLine),
    lines.length > 1 && h('div', {class: 'line total'}, refunded ? 'Total before refunds' : 'Total',
      h('span', {class: 'number'}, price(Number(total)))),
    attempts && h('dl', {class: 'facts'},
      origin?.leader && [h('dt', {}, 'placed by'), h('dd', {}, origin.leader)],
      origin?.log_index && [h('dt', {}, 'log index'), h('dd', {class: 'number'}, origin.log_index)],
      h('dt', {}, 'answered after'), h('dd', {class: 'number'}, duration(ms)),
      attempts > 1 && [h('dt', {}, 'attempts'), h('dd', {}, attempts)]),
    isLost(receipt) && h('p', {class: 'problem'}, 'The store was restored from an earlier backup, and no longer has this order.'),
    replayed && h('p', {class: 'note'}, 'An earlier attempt had already placed this order. You bought it once.'),
  ];
}

/** @param {Line} line */
function BoughtLine(line) {
  const {name, quantity: bought, unit_price: each, cancelled = 0} = line;
  const amount = each !== undefined && h('span', {class: 'number'}, price(each * bought));
  return [
    h('div', {class: 'line', 'data-refunded': cancelled === bought}, h('span', {translate: false}, `${quantity(bought)} × ${titleOf(name)}`), amount),
    cancelled > 0 && h('div', {class: 'line refund'}, refund(line)),
  ];
}

/** @param {Purchase} purchase */
function Pending({name, quantity: wanted, attempts, reason}) {
  return [
    h('div', {class: 'line'}, h('span', {translate: false}, `${quantity(wanted)} × ${titleOf(name)}`), h('span', {class: 'note'}, reason ? 'no answer yet' : 'buying…')),
    reason && h('p', {class: 'problem'},
      `${sentence(reason)} The page tries again (${counted(attempts, 'attempt')} so far) with the same key, so you buy at most once.`),
  ];
}

export function OrderSearch() {
  return h(Panel, {title: 'Find an order', id: 'search'},
    h('form', {class: 'search', onSubmit: search},
      h('input', {type: 'text', inputMode: 'numeric', name: 'number', autocomplete: 'off', required: true, 'aria-label': 'Order number', placeholder: 'Order number'}),
      h('button', {type: 'submit'}, 'Find')),
    h('p', {role: 'status', class: found.error ? 'problem' : ''}, found.text));
}

/** @param {SubmitEvent & {target: HTMLFormElement}} event */
async function search(event) {
  event.preventDefault();
  const number = orderNumberIn(String(new FormData(event.target).get('number')));
  if (!number) {
    found = {error: true, text: 'Please type the number of an order, such as 12.'};
    changed();
    return;
  }
  const looking = {text: `Looking for order ${number}…`};
  found = looking;
  changed();
  const answer = await find(number);
  // A later search may have been answered first.
  found = found === looking ? answer : found;
  changed();
}

/** @param {string} number */
async function find(number) {
  try {
    const response = await fetch(addressOf(`/orders/${number}`));
    if (response.ok) {
      const {data} = await response.json();
      const units = await cancelledUnits([data.number]);
      const cancelled = units?.get(data.number);
      const refunds = !units ? '. The store cannot say now whether it was refunded.' : cancelled ? `. ${refund({...data, cancelled})}.` : '';
      return {text: `Order ${data.number}: ${quantity(data.quantity)} × ${titleOf(data.name)}${refunds}`};
    }
    return {error: true, text: response.status === 404 ? `There is no order ${number}.` : sentence(await problem(response))};
  } catch {
    return {error: true, text: 'The front end does not answer. Try again.'};
  }
}

/**
 * @param {unknown[]} orders their numbers
 * @return {Promise<Map<unknown, number> | undefined>} undefined if the store does not answer
 */
async function cancelledUnits(orders) {
  const units = new Map();
  for (let from = 0; from < orders.length; from += MAX_ORDERS) {
    const page = await dataAt(`/cancelled-units?orders=${orders.slice(from, from + MAX_ORDERS)}`);
    if (!page) {
      return undefined;
    }
    for (const {order_number: number, quantity: cancelled} of page) {
      units.set(number, cancelled);
    }
  }
  return units;
}

/** Asks what became of the orders on the receipts. */
export async function updateReceipts() {
  if (document.hidden || receipts().length === 0) {
    return;
  }
  restores = await dataAt('/restores') ?? restores;
  // After a restore, the number of a lost order belongs to somebody else.
  const kept = () => receipts().filter((receipt) => !isLost(receipt));
  const units = await cancelledUnits(kept().flatMap(({lines}) => lines.map((line) => line.order_number)));
  const news = [];
  for (const receipt of units ? kept() : []) {
    const refunded = receipt.lines.filter((line) => line.cancelled !== units?.get(line.order_number));
    for (const line of refunded) {
      line.cancelled = units?.get(line.order_number);
      news.push(line.cancelled ? `Order ${line.order_number}, ${titleOf(line.name)}: ${refund(line)}. ` : '');
    }
    if (refunded.length > 0) {
      keepReceipt(receipt);
    }
  }
  if (news.length > 0) {
    announce(news.join(''));
  }
  changed();
}

/** @param {() => void} show is called after each change */
export async function watchOrders(show) {
  changed = show;
  document.addEventListener('visibilitychange', updateReceipts);
  for (;;) {
    await new Promise((resume) => setTimeout(resume, READ_MS));
    await updateReceipts();
  }
}
