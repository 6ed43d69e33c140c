// The store's page: products with live stock, a basket, purchases with their receipts, and a look-up of orders.

import {h} from '../preact.js';
import {Basket, totalOf} from './basket.js';
import {pendingPurchases, settle, watchPurchases} from './buying.js';
import {isUndone, liftedReasons} from './causes.js';
import {addToBasket, basket, endBasketMessage, isFixed, reserve, watchBasket} from './checkout.js';
import {announce, Button, draw} from '../common/controls.js';
import {customer, receipts} from './customer.js';
import {PageHead, Panel} from '../common/elements.js';
import {listen} from '../common/events.js';
import {cost, counted, price, quantity, sentence} from '../common/format.js';
import {isValid, wholeNumber} from '../common/numbers.js';
import {labels, MAX_ROWS, offerOf, readOffers, titleOf} from './offers.js';
import {OrderSearch, Receipts, reviewReceipts, watchOrders} from './orders.js';
import {headline, tellOfQueue} from './place.js';
import {pollWithoutStream} from './polling.js';
import {newKey} from '../common/purchase.js';
import {mustWait, queueOf} from './queue.js';
import {doubtOffers, rowsChanged, stockChanged, watchOffers} from './refresh.js';
import {explain} from '../common/refusals.js';
import {Sale} from './sale.js';
import {matcher} from '../common/search.js';
import {Stock} from './stock.js';
import {recall, remember} from '../common/storage.js';
import {ZONE_PHRASE} from '../common/zone.js';

const FILTER = 'toystore.shop-filter';
const FILTER_FROM = 15;
const FIXED = 'Your basket is reserved. Pay or abandon it first.';
const QUEUED = 'Your basket waits in a queue, so it cannot change.';

const state = {
  connected: null,
  /** Whether the store answers, although the page has no stream. */
  polled: false,
  verdict: null,
  loaded: false,
  products: new Map(),
  filter: recall(FILTER) ?? '',
  /** The names that match the filter. A search of a large store takes too long for each drawing. */
  matches: null,
  /** The last reading of the offers: {search, ok}. */
  reading: null,
  /** By product, what its row says about the last purchase or change: {kind, text}, and its `reason` or `receipt`. */
  news: new Map(),
  /** By product with news or in the basket, the conditions of its sale at the last drawing. */
  conditions: new Map(),
};

function conditionsOf(name) {
  const offer = offerOf(name);
  return {left: state.products.get(name)?.quantity ?? 0, isOpen: offer?.state === 'open', isFree: Boolean(offer) && !offer.queue?.waiting};
}

/** Ends the messages of the rows and of the basket that have lost their cause. */
function endMessages() {
  const [before, inBasket] = [state.conditions, basket().lines.map(({name}) => name)];
  const now = new Map([...state.news.keys(), ...inBasket].map((name) => [name, conditionsOf(name)]));
  const hasEnded = ({reason, receipt}, names) => (receipt ? isUndone(receipts().find(({id}) => id === receipt))
    : names.some((name) => before.has(name) && liftedReasons(before.get(name), now.get(name)).includes(reason)));
  state.conditions = now;
  state.news.forEach((news, name) => hasEnded(news, [name]) && state.news.delete(name));
  if (hasEnded(basket(), inBasket)) {
    endBasketMessage();
  }
}

function show() {
  endMessages();
  draw(Page);
  tellOfQueue();
}

/** Only its offer says whether a product is listed. If the store cannot tell, the stream's names must do. */
function matches() {
  const isMatch = matcher(state.filter);
  return state.matches ??= [...state.products.keys()].filter((name) => {
    const offer = offerOf(name);
    return offer ? offer.listed !== false && isMatch([name, offer.title, offer.group].join(' ')) : state.reading?.ok === false && isMatch(name);
  });
}

/** The page has all offers of a small store, and searches them itself. */
const storeSearch = () => (state.products.size > MAX_ROWS ? state.filter.trim() : '');

async function read() {
  const search = storeSearch();
  const others = [...basket().lines, ...receipts().flatMap(({lines}) => lines).filter(({name}) => !labels.has(name))];
  const ok = await readOffers(search, others.map(({name}) => name).filter((name) => state.products.has(name)));
  Object.assign(state, {reading: {search, ok}, matches: null});
  return ok;
}

function setFilter(filter) {
  remember(FILTER, filter);
  Object.assign(state, {filter, matches: null});
  show();
  if (state.products.size > MAX_ROWS || state.reading?.search) {
    rowsChanged();
  }
}

function Page() {
  return [
    h('a', {class: 'skip', href: '#basket'}, 'Go to the basket'),
    h(PageHead, {current: '/', connected: state.connected, polled: state.polled}),
    h('main', {class: 'store'},
      h('h1', {class: 'hidden'}, 'Store'),
      h(Verdict),
      headline() && h('a', {class: 'headline', href: '#basket', 'data-turn': Boolean(basket().reservation)}, headline()),
      h(Products),
      h('aside', {'aria-label': 'Orders'},
        h(Basket, {products: state.products, loaded: state.loaded}), h(Receipts), h(OrderSearch))),
  ];
}

function Verdict() {
  const {verdict, connected} = state;
  if (state.polled) {
    return h('p', {class: 'verdict', role: 'status'}, 'The store is busy, but you can try to buy.');
  }
  const open = connected === false ? false : verdict?.can_buy;
  const text = connected === false ? 'You cannot buy now: the store does not answer.'
    : !verdict ? 'Asking the store…'
      : open ? 'You can buy.' : `Nobody can buy now: ${verdict.reason}.`;
  return h('p', {class: 'verdict', role: 'status', 'data-can-buy': open, title: text}, text);
}

function Products() {
  const {filter} = state;
  const loaded = state.reading?.search === storeSearch();
  const products = matches();
  return h(Panel, {
    title: 'Products', id: 'products',
    note: !loaded ? 'Loading…' : !products.length && !filter ? 'Nothing is for sale.'
      : state.connected && state.verdict?.can_buy ? 'The stock is live.' : 'The stock may be out of date.',
  },
  (state.products.size >= FILTER_FROM || filter !== '') && h('div', {class: 'filter'},
    h('input', {
      type: 'search', 'aria-label': 'Find a product', placeholder: 'Find a product', value: filter, maxLength: 128,
      onInput: (event) => setFilter(event.target.value),
    }),
    h('p', {role: 'status'}, loaded && filter.trim() && (products.length === 0 ? `No product matches “${filter.trim()}”.`
      : `${products.length >= MAX_ROWS ? 'At least ' : ''}${counted(products.length, 'product matches', 'products match')}.`))),
  h('ul', {class: 'products'}, products.slice(0, MAX_ROWS).map((name) => h(Product, {key: name, product: state.products.get(name)}))),
  products.length >= MAX_ROWS && h('p', {class: 'note'}, `These are the first ${MAX_ROWS}. To find others, type a part of the title above.`),
  h('p', {class: 'note zone'}, `Times are in ${ZONE_PHRASE}.`));
}

function Product({product}) {
  const {name} = product;
  const pending = pendingPurchases().find(({body, stopped}) => body.lines[0].name === name && !stopped);
  const told = pending ? {kind: 'progress', text: pending.late ? 'No answer yet. Trying again…' : 'Buying…'} : state.news.get(name);
  const news = told?.text === (basket().place ? FIXED : QUEUED) || (!isFixed() && told?.text === FIXED) ? undefined : told;
  const inBasket = basket().lines.find((line) => line.name === name);
  const offer = offerOf(name);
  const closed = offer?.state === 'closed';
  const soldOut = product.quantity === 0;
  const queued = Boolean(mustWait([{name, quantity: 1}], () => product.quantity));
  const priceId = `price-${encodeURIComponent(name)}`;
  const withQuantity = (act) => ({form}) => isValid(form) && act(product, Number(form.elements.quantity.value));
  return h('li', {'data-product': name},
    h('h3', {translate: false}, Object.values(offer?.words ?? {name}).map((words, i) => words && (i ? h('small', {}, ' ', words) : words))),
    h('p', {class: 'price number', id: priceId}, price(product.price)),
    h(Stock, {name, left: product.quantity}),
    offer && !offer.plain && h(Sale, {name, offer}),
    h('form', {},
      h('input', {name: 'quantity', ...wholeNumber(1, 1_000_000), defaultValue: 1, required: true, 'aria-label': `Quantity of ${titleOf(name)}`}),
      // Enter in the field presses the submit button, which therefore must not buy.
      h(Button, {
        type: 'submit', disabled: closed || (soldOut && !queued), onPress: withQuantity(add),
        'aria-label': `Add ${titleOf(name)} to the basket`, 'aria-describedby': priceId,
      }, 'Add to basket'),
      h(Button, {class: 'quiet', terms: `${product.price} ${queued}`, 'aria-describedby': priceId, ...(queued
        ? {disabled: Boolean(inBasket) && isFixed(), onPress: withQuantity(join), 'aria-label': `Join the queue for ${titleOf(name)}`}
        : {
          disabled: soldOut || closed || offer?.state === 'upcoming' || Boolean(pending),
          onPress: withQuantity(buyNow), 'aria-label': `Buy ${titleOf(name)}`,
        }),
      }, queued ? 'Join the queue' : 'Buy now')),
    h('p', {class: 'news'},
      h('span', {class: news?.kind}, news?.text),
      pending?.late && h('a', {href: '#receipts'}, 'See your orders'),
      inBasket && h('a', {href: '#basket'}, `${quantity(inBasket.quantity)} in your basket`)));
}

/** Says something in the row of a product, because the basket and the receipts can be far away. */
function tell(name, news, spoken = `${titleOf(name)}: ${news.text}`) {
  state.news.set(name, news);
  announce(spoken);
}

function add({name}, wanted) {
  if (isFixed()) {
    tell(name, {kind: 'problem', text: basket().place ? QUEUED : FIXED});
  } else {
    state.news.delete(name);
    addToBasket(name, wanted);
    announce(`Added ${quantity(wanted)} × ${titleOf(name)} to the basket.`);
  }
}

/** A customer has one position in a queue, so the basket's other products of this queue join too. */
function join(product, wanted) {
  const {name} = product;
  if (isFixed()) {
    add(product, wanted);
    return;
  }
  state.news.delete(name);
  const missing = wanted - (basket().lines.find((line) => line.name === name)?.quantity ?? 0);
  // Adding makes a new key, and after a lost answer the same basket needs its old one.
  if (missing > 0) {
    addToBasket(name, missing);
  }
  const lines = basket().lines.filter((line) => queueOf(line.name) === queueOf(name));
  reserve(basket().key, totalOf(lines, state.products), lines);
  document.querySelector('.basket').focus();
}

function buyNow({name, price: each}, wanted) {
  state.news.delete(name);
  settle(newKey(), {lines: [{name, quantity: wanted}], customer: customer(), expected_total: cost(wanted, each) / 100, confirm: true});
  announce(`${titleOf(name)}: Buying…`);
}

function tellOutcome({key, body}, {lines, refusal}) {
  const [{name, quantity: wanted}] = body.lines;
  if (lines) {
    tell(name, {kind: 'bought', text: `You bought ${quantity(wanted)}: order ${lines[0].order_number}.`, receipt: key});
  } else if (refusal) {
    const why = sentence(explain(refusal, body.lines));
    doubtOffers(refusal.reason);
    tell(name, {kind: 'problem', text: why, reason: refusal.reason}, `${titleOf(name)} was not bought. ${why}`);
  } else {
    tell(name, {kind: 'problem', text: `The store did not answer in time, so the purchase of ${quantity(wanted)} was not made.`});
  }
}

/** @param {boolean} connected */
function setConnected(connected) {
  if (connected && !state.connected) {
    reviewReceipts();
  }
  Object.assign(state, {connected, polled: false});
  show();
}

/** A screen reader hears of a new price if the customer is about to pay it. */
function notePrice({name, price: now}, before) {
  const change = `has changed from ${price(before)} to ${price(now)}.`;
  // A refusal matters more than its cause.
  if (state.news.get(name)?.kind !== 'problem') {
    state.news.set(name, {kind: 'changed', text: `The price ${change}`});
  }
  const isWanted = document.activeElement?.closest('[data-product]')?.dataset.product === name
    || (!isFixed() && basket().lines.some((line) => line.name === name));
  return isWanted ? `The price of ${titleOf(name)} ${change} ` : '';
}

function updateProducts({all, products}) {
  const before = state.products;
  const {size} = before;
  state.products = all ? new Map() : before;
  state.loaded = true;
  let spoken = '';
  for (const product of products) {
    const old = before.get(product.name);
    spoken += old && old.price !== product.price ? notePrice(product, old.price) : '';
    state.products.set(product.name, product);
  }
  if (all || state.products.size !== size) {
    state.matches = null;
  }
  if (spoken) {
    announce(spoken);
  }
  show();
  stockChanged();
}

show();
watchOffers({
  read,
  wanted: () => [...matches().slice(0, MAX_ROWS), ...basket().lines.map(({name}) => name)],
  isWaiting: () => Boolean(basket().place),
  show,
});
listen(['products', 'verdict'], {products: updateProducts, verdict: (verdict) => { state.verdict = verdict; show(); }},
  setConnected);
pollWithoutStream(() => state, (products) => {
  state.polled = Boolean(products);
  if (products) {
    updateProducts({all: false, products});
  }
  show();
});
watchBasket(show);
watchOrders(show);
watchPurchases({show, tell: tellOutcome});
