// The store's page: products with live stock, a basket, purchases with their receipts, and a look-up of orders.

import {h, render} from './preact.js';
import {addressOf} from './address.js';
import {Basket} from './basket.js';
import {addToBasket, basket, isFixed, watchBasket} from './checkout.js';
import {customer, keepReceipt, receipts} from './customer.js';
import {PageHead, Panel} from './elements.js';
import {listen} from './events.js';
import {counted, duration, price, quantity, sentence, timeOfDay} from './format.js';
import {buy, detailsOf, newKey, pendingPurchases, problem, readRestores} from './purchase.js';

const MAX_ROWS = 100;
const FILTER_FROM = 15;

const state = {
  connected: null,
  verdict: null,
  products: new Map(),
  /** The largest stock of any product that this page has seen: the full length of the bars. */
  fullStock: 1,
  filter: '',
  purchases: [],
  restores: [],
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
      h(Verdict),
      h(Products),
      h('aside', {'aria-label': 'Orders'}, h(Basket, {products: state.products}), h(Receipts), h(OrderSearch))),
    h('p', {class: 'hidden', 'aria-live': 'polite'}, state.announcement),
  ];
}

function Verdict() {
  const {verdict, connected} = state;
  const open = connected === false ? false : verdict?.can_buy;
  const text = connected === false ? 'You cannot buy now: the store does not answer.'
    : !verdict ? 'Asking the store…'
      : open ? 'You can buy.' : `Nobody can buy now: ${verdict.reason}.`;
  return h('p', {class: 'verdict', role: 'status', 'data-can-buy': open, title: text}, text);
}

function Products() {
  const wanted = state.filter.trim().toLowerCase();
  const products = [...state.products.values()].filter((p) => p.name.toLowerCase().includes(wanted));
  return h(Panel, {
    title: 'Products', id: 'products',
    note: !state.products.size ? 'Loading…'
      : state.connected && state.verdict?.can_buy ? 'The stock is live.' : 'The stock may be out of date.',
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
  const inBasket = basket().lines.find((line) => line.name === name);
  const soldOut = product.quantity === 0;
  return h('li', {'data-product': name},
    h('h3', {}, name),
    h('p', {class: 'price number'}, price(product.price)),
    h('div', {class: 'stock', 'data-empty': soldOut},
      h('span', {class: 'number'}, soldOut ? 'Sold out' : `${quantity(product.quantity)} in stock`),
      h('svg', {viewBox: '0 0 100 4', preserveAspectRatio: 'none', 'aria-hidden': 'true'},
        h('rect', {class: 'full', width: 100, height: 4}),
        h('rect', {class: 'left', width: (100 * product.quantity) / state.fullStock, height: 4}))),
    h('form', {onSubmit: (event) => order(event, name)},
      h('input', {type: 'number', name: 'quantity', min: 1, max: 1000000, step: 1, defaultValue: 1, required: true, 'aria-label': `Quantity of ${name}`}),
      h('button', {type: 'submit', class: 'quiet', disabled: soldOut, 'aria-label': `Buy ${name}`}, 'Buy'),
      h('button', {type: 'submit', name: 'add', disabled: soldOut || isFixed(), 'aria-label': `Add ${name} to the basket`}, 'Add')),
    inBasket && h('p', {class: 'progress'}, h('a', {href: '#basket'}, `${quantity(inBasket.quantity)} in your basket`)),
    latest && isPending(latest) && h('p', {class: 'progress'}, latest.reason ? 'No answer yet. Trying again…' : 'Buying…'),
    latest?.error && h('p', {class: 'problem'}, sentence(latest.error)),
    // On a narrow screen, the receipts are far below.
    latest?.receipt && h('p', {class: 'bought'}, `You bought ${quantity(latest.quantity)}: order ${latest.receipt.number}.`));
}

const isPending = ({receipt, error}) => !receipt && !error;

function order(event, name) {
  event.preventDefault();
  const wanted = Number(new FormData(event.target).get('quantity'));
  if (event.submitter?.name === 'add') {
    state.announcement = `Added ${wanted} ${name} to the basket`;
    addToBasket(name, wanted);
  } else {
    purchase({key: newKey(), name, quantity: wanted, customer: customer()});
  }
}

async function purchase(request) {
  const {key, name, quantity: wanted} = request;
  const entry = {...request};
  state.purchases = [entry, ...state.purchases.filter((p) => !(p.name === name && p.error))];
  show();
  const outcome = await buy(request, (attempts, reason) => {
    Object.assign(entry, {attempts, reason});
    state.announcement = `The purchase of ${name} has no answer yet. Trying again.`;
    show();
  });
  Object.assign(entry, outcome, {reason: null});
  state.announcement = outcome.error
    ? `${name} was not bought: ${outcome.error}`
    : `Bought ${wanted} ${name}: order ${outcome.receipt.number}`;
  if (outcome.receipt) {
    const line = {name, quantity: wanted, order_number: outcome.receipt.number};
    const receipt = {...outcome.receipt, id: key, lines: [line]};
    keepReceipt(receipt);
    show();
    const {unit_price, leader, log_index} = await detailsOf(line.order_number);
    keepReceipt({...receipt, lines: [{...line, unit_price}], origin: {leader, log_index}});
  }
  show();
}

function Receipts() {
  const items = [
    ...state.purchases.filter(isPending).map((p) => h('li', {key: p.key}, h(Pending, p))),
    ...receipts().map((receipt) => h('li', {key: receipt.id}, h(Receipt, receipt))),
  ];
  return h(Panel, {title: 'Your orders', id: 'receipts'},
    items.length === 0 && h('p', {class: 'note'}, 'What you buy appears here.'),
    h('ol', {class: 'receipts'}, items));
}

function Receipt({lines, total, time, origin, attempts, ms, replayed}) {
  const first = lines[0].order_number;
  const day = new Date(time).toDateString();
  const lost = state.restores.some((restore) => first >= restore.first_order && time < restore.time_ms);
  return [
    h('div', {class: 'line'},
      h('strong', {}, lines.length === 1 ? `Order ${first}` : `Orders ${first} to ${lines.at(-1).order_number}`),
      h('span', {class: 'note number'}, day === new Date().toDateString() ? timeOfDay(time) : day)),
    lines.map((line) => h('div', {class: 'line'}, `${quantity(line.quantity)} × ${line.name}`,
      line.unit_price !== undefined && h('span', {class: 'number'}, price(line.unit_price * line.quantity)))),
    lines.length > 1 && h('div', {class: 'line total'}, 'Total', h('span', {class: 'number'}, price(total))),
    attempts && h('dl', {class: 'facts'},
      origin?.leader && [h('dt', {}, 'placed by'), h('dd', {}, origin.leader)],
      origin?.log_index && [h('dt', {}, 'log index'), h('dd', {class: 'number'}, origin.log_index)],
      h('dt', {}, 'answered after'), h('dd', {class: 'number'}, duration(ms)),
      attempts > 1 && [h('dt', {}, 'attempts'), h('dd', {}, attempts)]),
    lost && h('p', {class: 'problem'}, 'The store was restored from an earlier backup, and no longer has this order.'),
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
    const response = await fetch(addressOf(`/orders/${number}`));
    if (response.ok) {
      const {data} = await response.json();
      return {text: `Order ${data.number}: ${quantity(data.quantity)} × ${data.name}`};
    }
    return {error: true, text: response.status === 404 ? `There is no order ${number}.` : sentence(await problem(response))};
  } catch {
    return {error: true, text: 'The front end does not answer. Try again.'};
  }
}

/** @param {boolean} connected */
async function setConnected(connected) {
  const returned = connected && !state.connected;
  state.connected = connected;
  show();
  if (returned) {
    state.restores = await readRestores();
    show();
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
listen(['products', 'verdict'], {products: updateProducts, verdict: (verdict) => { state.verdict = verdict; show(); }},
  setConnected);
watchBasket(show);
pendingPurchases().forEach(purchase);
