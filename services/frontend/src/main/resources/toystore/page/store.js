// The store's page: products with live stock, purchases with their receipts, and a look-up of orders.

import {h, render} from './preact.js';
import {PageHead, Panel} from './elements.js';
import {listen} from './events.js';
import {counted, duration, price, quantity, timeOfDay} from './format.js';
import {buy, newKey, originOf, pendingPurchases, problem} from './purchase.js';

const MAX_ROWS = 100;
const FILTER_FROM = 15;

const state = {
  connected: null,
  products: new Map(),
  /** The largest stock of any product that this page has seen: the full length of the bars. */
  fullStock: 1,
  filter: '',
  purchases: [],
  found: null,
  announcement: '',
};

function show() {
  render(h(Page), document.getElementById('page'));
}

function Page() {
  return [
    h(PageHead, {current: '/', connected: state.connected}),
    h('main', {class: 'store'},
      h('h1', {class: 'hidden'}, 'Store'),
      h(Products),
      h('aside', {'aria-label': 'Orders'}, h(Receipts), h(OrderSearch))),
    h('p', {class: 'hidden', 'aria-live': 'polite'}, state.announcement),
  ];
}

function Products() {
  const wanted = state.filter.trim().toLowerCase();
  const products = [...state.products.values()].filter((p) => p.name.toLowerCase().includes(wanted));
  return h(Panel, {
    title: 'Products', id: 'products',
    note: state.products.size ? 'The stock is live.' : 'Loading…',
  },
  state.products.size >= FILTER_FROM && h('input', {
    type: 'search', 'aria-label': 'Find a product', placeholder: 'Find a product', value: state.filter,
    onInput: (event) => { state.filter = event.target.value; show(); },
  }),
  h('ul', {class: 'products'}, products.slice(0, MAX_ROWS).map((product) => h(Product, {key: product.name, product}))),
  products.length > MAX_ROWS && h('p', {class: 'note'},
    `${quantity(products.length - MAX_ROWS)} more products. Type a part of the name above.`));
}

function Product({product}) {
  const {name} = product;
  const latest = state.purchases.find((p) => p.name === name);
  return h('li', {'data-product': name},
    h('h3', {}, name),
    h('p', {class: 'price number'}, price(product.price)),
    h('div', {class: 'stock', 'data-empty': product.quantity === 0},
      h('span', {class: 'number'}, product.quantity === 0 ? 'Sold out' : `${quantity(product.quantity)} in stock`),
      h('svg', {viewBox: '0 0 100 4', preserveAspectRatio: 'none', 'aria-hidden': 'true'},
        h('rect', {class: 'full', width: 100, height: 4}),
        h('rect', {class: 'left', width: (100 * product.quantity) / state.fullStock, height: 4}))),
    h('form', {onSubmit: (event) => order(event, name)},
      h('input', {type: 'number', name: 'quantity', min: 1, max: 1000000, step: 1, defaultValue: 1, required: true, 'aria-label': `Quantity of ${name}`}),
      h('button', {type: 'submit', 'aria-label': `Buy ${name}`}, 'Buy')),
    latest?.error && h('p', {class: 'problem'}, sentence(latest.error)),
    // On a narrow screen, the receipts are far below.
    latest?.receipt && h('p', {class: 'bought'}, `You bought ${quantity(latest.quantity)}: order ${latest.receipt.number}.`));
}

const sentence = (text) => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

function order(event, name) {
  event.preventDefault();
  purchase({key: newKey(), name, quantity: Number(new FormData(event.target).get('quantity'))});
}

async function purchase({key, name, quantity: wanted}) {
  const entry = {key, name, quantity: wanted, unitPrice: () => state.products.get(name)?.price};
  state.purchases = [entry, ...state.purchases.filter((p) => !(p.name === name && p.error))];
  show();
  const outcome = await buy({key, name, quantity: wanted}, (attempts, reason) => {
    Object.assign(entry, {attempts, reason});
    state.announcement = `The purchase of ${name} has no answer yet. Trying again.`;
    show();
  });
  Object.assign(entry, outcome, {reason: null});
  state.announcement = outcome.error
    ? `${name} was not bought: ${outcome.error}`
    : `Bought ${wanted} ${name}: order ${outcome.receipt.number}`;
  show();
  if (outcome.receipt) {
    entry.origin = await originOf(outcome.receipt.number);
    show();
  }
}

function Receipts() {
  const listed = state.purchases.filter((p) => !p.error);
  return h(Panel, {title: 'Your orders', id: 'receipts'},
    listed.length === 0 && h('p', {class: 'note'}, 'What you buy appears here.'),
    h('ol', {class: 'receipts'}, listed.map((p) => h('li', {key: p.key}, p.receipt ? h(Receipt, p) : h(Pending, p)))));
}

function Receipt({receipt, origin, unitPrice}) {
  const {number, name, attempts, ms, replayed, time} = receipt;
  const unit = unitPrice();
  return [
    h('div', {class: 'line'}, h('strong', {}, `Order ${number}`), h('span', {class: 'note number'}, timeOfDay(time))),
    h('div', {class: 'line'}, `${quantity(receipt.quantity)} × ${name}`,
      unit !== undefined && h('span', {class: 'number'}, price(unit * receipt.quantity))),
    h('dl', {class: 'facts'},
      origin?.leader && [h('dt', {}, 'placed by'), h('dd', {}, origin.leader)],
      origin?.log_index && [h('dt', {}, 'log index'), h('dd', {class: 'number'}, origin.log_index)],
      h('dt', {}, 'answered after'), h('dd', {class: 'number'}, duration(ms)),
      attempts > 1 && [h('dt', {}, 'attempts'), h('dd', {}, attempts)]),
    replayed && h('p', {class: 'note'}, 'An earlier attempt had already placed this order. You bought it once.'),
  ];
}

function Pending({name, quantity: wanted, attempts, reason}) {
  return [
    h('div', {class: 'line'}, `${quantity(wanted)} × ${name}`, h('span', {class: 'note'}, reason ? 'no answer yet' : 'buying…')),
    reason && h('p', {class: 'problem'},
      `${sentence(reason)} The page tries again (${counted(attempts, 'attempt')} so far) with the same key, so you buy at most once.`),
  ];
}

function OrderSearch() {
  return h(Panel, {title: 'Find an order', id: 'search'},
    h('form', {class: 'search', onSubmit: search},
      h('input', {type: 'text', inputMode: 'numeric', name: 'number', required: true, pattern: ' *[0-9]+ *', title: 'the number of an order, such as 12', 'aria-label': 'Order number', placeholder: 'Order number'}),
      h('button', {type: 'submit'}, 'Find')),
    h('p', {role: 'status', class: state.found?.error ? 'problem' : ''}, state.found?.text));
}

async function search(event) {
  event.preventDefault();
  const number = new FormData(event.target).get('number').trim();
  state.found = {text: `Looking for order ${number}…`};
  show();
  state.found = await find(number);
  show();
}

async function find(number) {
  try {
    const response = await fetch(`/orders/${number}`);
    if (response.ok) {
      const {data} = await response.json();
      return {text: `Order ${data.number}: ${quantity(data.quantity)} × ${data.name}`};
    }
    return {error: true, text: response.status === 404 ? `There is no order ${number}.` : sentence(await problem(response))};
  } catch {
    return {error: true, text: 'The front end does not answer. Try again.'};
  }
}

function updateProducts({all, products}) {
  if (all) {
    state.products.clear();
  }
  for (const product of products) {
    state.products.set(product.name, product);
    state.fullStock = Math.max(state.fullStock, product.quantity);
  }
  show();
}

show();
listen(['products'], {products: updateProducts}, (connected) => { state.connected = connected; show(); });
pendingPurchases().forEach(purchase);
