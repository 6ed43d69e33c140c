// Calls an evening off. The store works out every amount: the page shows its dry run, and then repeats the request until it is done.

import {announce} from '../common/controls.js';
import {h} from '../common/elements.js';
import {counted, quantity, sentence} from '../common/format.js';
import {newKey} from '../common/purchase.js';
import {readCatalog} from '../common/doors.js';
import {restMs} from '../common/requests.js';
import {eveningsOf, labelOf} from '../common/season.js';
import {readRefunds} from './account.js';
import {Failure, forEach, ignoring, post, read, readAll} from '../common/api.js';
import {ZONE} from '../common/zone.js';
import {dayOf} from './dates.js';
import {csvButtons, saveCsv} from './csv.js';
import {drafted} from './draft.js';
import {beginList} from './guests.js';
import {readItem, readPools} from './items.js';
import {eveningLabel, productLines, productText} from './labels.js';
import {live} from './live.js';
import {AMOUNT, cents, decimal, isAmount, money, sum} from './money.js';
import {actionLink, Choice, empty, loaded, paged, progress, Submit, table, tiles, Title, userText} from './parts.js';
import {UNRECORDED} from './payment.js';
import {asking} from './question.js';
import {namesOf} from './show.js';
import {kept, linkTo, show} from './view.js';

const PAGE = 50;
const PAUSE_MS = 400;
/** How long a request without an answer is repeated. Then a person must decide. */
const PATIENCE_MS = 120_000;
const CHOICES = {fair_share: 'Refund this evening', cancel: 'Cancel the tickets', refund: 'Refund an amount'};

/**
 * @typedef {{choice?: keyof typeof CHOICES, each?: string}} Chosen `each` is the amount for a ticket
 * @typedef {Chosen & {name: string, title?: string, other_pools: string[], tickets: number, amount: string, refunded_orders: number, refunded_amount: string}} Row
 * @typedef {{done: boolean, orders: number, amount: string, owed: string, by_hand: string, free?: string, released: number, waiting: number, held: number,
 *     number?: number, products: Row[], warnings: string[]}} Answer
 * @typedef {{of?: number, answer?: Answer, failure?: Error}} Run it goes on while `of`, the expected number of orders, is set
 */

/** @type {(name: string, body: object) => Promise<Answer>} */
const send = (name, body) => post(`/pools/${encodeURIComponent(name)}/call-off`, body, newKey());

/** @type {(name: string, body: object, run: Run) => Promise<void>} goes on while the tab shows another view */
async function callOff(name, body, run) {
  for (let answeredMs = performance.now(); !run.answer?.done && !run.failure;) {
    show();
    try {
      run.answer = await send(name, {...body, number: run.answer?.number});
      answeredMs = performance.now();
    } catch (error) {
      run.failure = error instanceof Failure && error.passing && performance.now() - answeredMs < PATIENCE_MS ? undefined : /** @type {Error} */ (error);
    }
    await new Promise((wake) => setTimeout(wake, Math.max(PAUSE_MS, restMs())));
  }
  run.of = undefined;
  show();
}

/** @typedef {import('../common/api.js').Refund} Refund */

/** @param {Refund} refund */
const isOwed = (refund) => refund.paid_by === 'owed';

/** @type {(pool: string, form: import('./csv.js').Form) => Promise<void>} */
async function saveRefunds(pool, form) {
  const {after, gap} = await beginList({pool});
  const orders = await readAll('/reports/orders', {pool, after});
  await forEach(orders, async (order) => {
    order.made = (await readRefunds(order.number)).filter((refund) => refund.called_off === pool);
    order.payouts = order.made.some(isOwed) ? (await read(`/orders/${order.number}/payouts`)).payouts : [];
  });
  const {products, pools} = await readCatalog();
  const label = (/** @type {string} */ name) => labelOf(products.get(name) ?? pools.get(name) ?? {name}, pools);
  saveCsv(`refunds of the call-off ${label(pool)} ${ZONE}${gap ? ' without archived orders' : ''}`, [
    ['order', 'product', 'customer', 'reference', 'cancelled', 'refunded', 'paid_by', 'day', 'paid_out'],
    ...orders.flatMap(({number, name, customer, reference, made, payouts}) => made.map((/** @type {Refund} */ part) => {
      const paid = isOwed(part) ? payouts.find((/** @type {{time: string}} */ {time}) => Date.parse(time) >= Date.parse(part.time ?? '')) : undefined;
      const ways = payouts.filter((/** @type {{time: string}} */ {time}) => time === paid?.time).map((/** @type {{paid_by: string}} */ each) => each.paid_by).join(' and ');
      return [number, label(name), customer, reference, part.quantity, cents(part.amount), ways || part.counts_under || part.paid_by, dayOf(Date.parse(part.time ?? '')), paid && dayOf(Date.parse(paid.time))];
    })),
  ], form);
}

/** @type {(row: Row, chosen: Map<string, Chosen>, usual: string) => unknown} */
function chooser({name, title = name}, chosen, usual) {
  const {choice = '', each = ''} = chosen.get(name) ?? {};
  /** @type {(field: keyof Chosen) => (event: {target: HTMLInputElement}) => void} */
  const set = (field) => ({target}) => chosen.set(name, {...chosen.get(name), [field]: target.value}) && show();
  return h('div', {class: 'chooser'},
    h('select', {'aria-label': `Choice for ${title}`, value: choice, onChange: set('choice')},
      [['', usual], ['cancel', CHOICES.cancel], ['refund', CHOICES.refund], ['keep', 'Leave as they are']].map(([value, text]) => h('option', {value}, text))),
    choice === 'refund' && h('input', {...AMOUNT, required: true, 'aria-label': `Amount for each ticket of ${title}`, placeholder: 'For each', value: each, onInput: set('each')}));
}

/** @param {Row} row */
const isKept = ({each}) => each !== undefined && cents(each) === 0n;

/** @param {Row[]} products */
const refundedOf = (products) => sum(products.map((row) => cents(row.refunded_amount)));

/** @param {string} pool gives a sentence about the passes whose sale ends with it, if there are any. A dry run lacks those without orders */
async function readEndingPasses(pool) {
  /** @type {import('./settings.js').Item[]} */
  const products = await readAll('/products', {pool, view: 'full'}).catch(ignoring(404, 410)) ?? [];
  const pools = await readPools(products);
  const passes = products.filter((product) => product.state !== 'closed' && eveningsOf(product, pools).length > 1);
  return passes.length > 0 && `This also ends the sale of ${namesOf(passes, pools)}. To sell a pass for the other evenings, change the show afterwards.`;
}

/** @type {(plan: Answer, isClosed: boolean, passes?: string | false) => unknown[]} the sums of a plan include what an earlier call-off has refunded */
function effectsOf({released, waiting, products, amount, orders, warnings}, isClosed, passes) {
  const [refunded, earlier] = [refundedOf(products), products.reduce((all, row) => all + row.refunded_orders, 0)];
  return [
    `The sale ${isClosed ? 'stays closed' : 'closes now'}. ${counted(released, 'reservation')} will be released${waiting ? `, and the queue of ${quantity(waiting)} ends` : ''}.`,
    passes,
    products.some((row) => row.choice === 'cancel' && row.other_pools.length > 0) && 'A cancelled ticket also loses any other evening that it has.',
    ...products.filter((row) => isKept(row) && row.tickets > 0)
      .map(({name, tickets}) => h('strong', {}, `The buyers of ${quantity(tickets)} × “${productText(name) || name}” get no refund, and keep their tickets.`)),
    earlier > 0 && `${money(refunded)} was refunded earlier for ${counted(earlier, 'order')}, and is not refunded again.`,
    [h('strong', {}, money(cents(amount) - refunded)), ` is refunded for ${counted(orders - earlier, earlier ? 'more order' : 'order')}`,
      !isClosed && ', and more if somebody buys before the close', '. The store moves no money itself.'],
    ...warnings.map((warning) => warningOf(warning, products)), 'This cannot be undone.',
  ].filter(Boolean);
}

/** @type {(warning: string, products: Row[]) => unknown} the store lists products by their names, after "of" or "for" */
function warningOf(warning, products) {
  const names = products.map(({name}) => name).sort((a, b) => b.length - a.length).map((name) => name.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  const listed = new RegExp(`(?<=(?: of| for|;) )(?:${names.join('|')})(?=[; ]|$)`, 'g');
  return userText(sentence(warning.replace(/\.$/, '').replace(listed, (name) => name && `“${productText(name) || name}”`)));
}

/** @param {{name: string, pool: Partial<import('../common/api.js').Pool>, run: Run}} props */
function Plan({name, pool, run}) {
  const state = drafted('choices', (saved) => /** @type {{chosen: Map<string, Chosen>, cancelOthers?: boolean}} */ ({...saved, chosen: new Map(saved?.chosen)}), pool.called_off);
  const last = kept('plan', () => /** @type {{plan?: Answer}} */ ({}));
  const fair = !pool.called_off && !run.answer?.done && Boolean(pool.starts_at);
  const products = [...state.chosen].filter(([, {choice, each = ''}]) => (choice === 'refund' ? isAmount(each) : choice))
    .map(([product, {choice, each = ''}]) => ({name: product, ...choice === 'cancel' ? {cancel: true} : {amount: decimal(choice === 'refund' ? cents(each) : 0n)}}));
  const body = {products, fair_share: fair, cancel_others: !fair && state.cancelOthers};
  const dryRun = run.answer?.done ? {data: run.answer}
    : live(`dry run ${name} ${pool.called_off} ${JSON.stringify(body)}`, () => send(name, {...body, dry_run: true}), {pause: (tookMs, {done}) => (done ? Infinity : PAUSE_MS)});
  const passes = live(`ending passes ${name}`, () => readEndingPasses(name));
  // The form stays while the store works out another choice.
  const isFresh = Boolean(dryRun.data?.done);
  const plan = isFresh ? dryRun.data : last.plan;
  last.plan = plan;
  const waiting = !isFresh && loaded({...dryRun, data: undefined}, () => null);
  if (!plan) {
    return waiting;
  }
  // After a restore of the catalog, a pool can be marked as done although later orders have no refund.
  const isOpen = plan.products.some((row) => (row.choice ? cents(row.amount) > cents(row.refunded_amount) : row.tickets > 0));
  const stage = run.answer?.done ? 'done' : pool.called_off && (isOpen ? 'running' : pool.called_off);
  const {ask, question} = asking('call-off');
  const review = () => (plan.products.some(({choice}) => !choice) ? announce('Please choose what happens to each kind of ticket.', true) : ask({
    title: ['Call off ', eveningLabel(name), '?'], effects: effectsOf(plan, pool.state === 'closed', passes.data), yes: 'Call it off now',
    onYes: () => callOff(name, body, Object.assign(run, {of: plan.orders, answer: undefined, failure: undefined})),
  }));
  /** @param {Row} row */
  const choiceOf = (row) => (!stage || !row.choice || (stage !== 'done' && state.chosen.has(row.name))
    ? chooser(row, state.chosen, fair ? CHOICES.fair_share : state.cancelOthers ? 'Like all others' : 'Please choose')
    : isKept(row) ? 'Left as they are' : row.each ? `Refund ${money(row.each)} for each` : CHOICES[row.choice]);
  const refunded = refundedOf(plan.products);
  const unrecorded = cents(plan.by_hand) - cents(plan.owed);
  const [rows, pager] = paged('tickets', plan.products, PAGE);
  return [
    stage === 'done' && isFresh && h('p', {class: 'outcome', 'data-kind': 'done', role: 'status'}, `The call-off is done. It has refunded ${money(refunded)} for ${counted(plan.orders, 'order')}.`),
    stage === 'running' && h('p', {class: 'caution'}, `This call-off has begun, and has refunded ${money(refunded)} so far. Please continue it.`),
    !stage && refunded > 0n && h('p', {class: 'caution'}, `These sums include ${money(refunded)} that an earlier call-off has refunded.`),
    pool.door === false && h('p', {class: 'caution'}, 'This is not an evening. To call off one evening with all its tickets, choose it in the overview.'),
    plan.warnings.map((warning) => h('p', {class: 'caution'}, warningOf(warning, plan.products))),
    tiles([
      ['All refunds', money(plan.amount), `${counted(plan.orders, 'order')}${plan.free ? `; ${money(plan.free)} of it was free` : ''}`],
      ['Through the shop', money(cents(plan.amount) - cents(plan.by_hand) - cents(plan.free ?? '0')), 'paid back online'],
      ['At the counter', money(plan.by_hand), unrecorded ? `${money(plan.owed)} of it is noted as owed` : 'paid back when the buyers come'],
    ]),
    stage && cents(plan.owed) > 0n && h('p', {}, h('a', {href: linkTo('owed')}, 'See who is still owed money')),
    unrecorded > 0n && h('p', {class: 'caution'}, `The store does not note ${money(unrecorded)} for buyers from the counter as owed. ${UNRECORDED}`),
    h('form', {class: 'card call-off', 'aria-labelledby': 'choices'},
      h('h2', {id: 'choices'}, 'What the buyers get'),
      fair && h('p', {class: 'note'}, `With “${CHOICES.fair_share}”, a ticket is cancelled and refunded. A pass with another evening stays valid, and gets this evening’s part of its price.`),
      rows.length === 0 ? empty('There are no tickets for this.') : table('Choices', [
        {title: 'Ticket', cell: (row) => productLines(row.name)},
        {title: 'Choice', cell: choiceOf},
        {title: 'Tickets', number: true, cell: (row) => (isKept(row) && row.tickets === 0 && stage ? '–' : quantity(row.tickets))},
        {title: 'Refund', number: true, cell: ({choice, amount}) => (choice ? money(amount) : '–')},
      ], rows, (row) => row.name),
      pager,
      !fair && !stage && h(Choice, {label: 'Cancel all tickets that have no other choice', checked: state.cancelOthers, onChange: () => Object.assign(state, {cancelOthers: !state.cancelOthers}) && show()}),
      h('div', {class: 'actions'}, stage === 'done' ? csvButtons((form) => saveRefunds(name, form).catch((error) => announce(sentence(error.message), true)))
        : h(Submit, {onValues: review, disabled: !isFresh || (passes.data === undefined && !passes.failure)}, stage ? 'Continue the call-off' : 'Review the call-off')),
      waiting),
    question,
  ];
}

/** @param {import('./office.js').ViewProps} props */
export function CallOff({query: {pool: name = ''}, mayChange}) {
  const run = kept('run', () => /** @type {Run} */ ({}));
  const {orders = 0, held} = run.answer ?? {};
  // A retired pool can be called off too.
  const pool = live(`pool to call off ${name}`, async () => await readItem('pool', name).catch(ignoring(410)) ?? {name});
  return [
    h(Title, {title: ['Call off ', eveningLabel(name)], note: 'No order is refunded twice. If this tab closes before the end, you or a colleague can continue here.'},
      actionLink(linkTo('pool', {name}), 'Back')),
    run.failure && h('p', {class: 'outcome', 'data-kind': 'refused', role: 'alert'}, `The call-off has stopped before its end. ${sentence(run.failure.message)}`),
    !mayChange ? h('p', {class: 'caution'}, 'A call-off needs a sign-in with the role “operate”.')
      : run.of !== undefined ? progress(held ? 'Waiting for the last purchases…' : `Refunding orders: ${quantity(orders)} of ${quantity(run.of)}…`, orders, run.of)
        : loaded(pool, (data) => h(Plan, {name: data.name, pool: data, run}), {404: 'There is no such evening.'}),
  ];
}
