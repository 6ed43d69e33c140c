import assert from 'node:assert/strict';
import {test} from 'node:test';
import {account, load} from './page.js';

const {creditFor, exchangeIn, exchangeOf, repaymentOf, reservationOf, termsOf, UNFINISHED, unsettledExchange} = await load('office/exchange-state');

const ID = '01234567-89ab-cdef-0123-456789abcdef';
const TERMS = {order: 41, units: [2, 3], credit: 6000n, used: false};
const BASKET = {lines: [{name: 'Saturday', quantity: 2}], total: 7000n};
const CANCELLED = {units: [2, 3], amount: '0.00', once: `exchange:${ID}`};
const SETTLED = {amount: '60.00', once: `exchange-amount:${ID}`};

const exchange = (state, ...refunds) => exchangeOf({id: ID, state, total: '70.00'}, TERMS, account({}, ...refunds));
const kinds = (steps) => steps.map(({path, body}) => (body.units ? 'cancel' : body.amount ?? path.split('/').at(-1))).join(' ');

test('The reservation lasts a day, and its reference has all that a colleague needs', () => {
  const {body} = reservationOf(TERMS, BASKET, 'c');
  assert.deepEqual(body, {lines: BASKET.lines, customer: 'c', reference: 'exchange:41:2-3:60.00', expected_total: '70.00', expires_in: 86_400});
  assert.deepEqual(termsOf(body), TERMS);
  assert.equal(termsOf(reservationOf({...TERMS, used: true}, BASKET, 'c').body).used, true);
  assert.equal(reservationOf({...TERMS, units: Array.from({length: 50}, (_, i) => 2 * i + 1)}, BASKET, 'c'), undefined);
  for (const reference of [undefined, 'exchange:41', 'exchange:41:shop', 'exchange:41:3-2:1.00', 'counter:cash']) {
    assert.equal(termsOf({reference}), undefined);
  }
});

test('Each state of the store has its stage, and the requests that are still needed', () => {
  for (const [state, refunds, stage, steps] of [
    ['reserved', [], 'begun', 'cancel confirm 60.00'],
    ['reserved', [CANCELLED], 'halfway', 'confirm 60.00'],
    ['confirmed', [CANCELLED], 'halfway', 'confirm 60.00'],
    ['confirmed', [CANCELLED, SETTLED], 'finished', ''],
    ['confirmed', [], 'begun', 'cancel confirm 60.00'],
    ['reserved', [{units: [3], amount: '30.00'}], 'blocked', ''],
    ['reserved', [{units: [1], amount: '30.00'}], 'begun', 'cancel confirm 60.00'],
    ['expired', [], 'dropped', ''],
    ['released', [], 'dropped', ''],
    ['expired', [CANCELLED], 'owed', 'confirm 60.00'],
    ['released', [CANCELLED], 'owed', ''],
    ['expired', [CANCELLED, SETTLED], 'repaid', ''],
  ]) {
    const found = exchange(state, ...refunds);
    assert.deepEqual([found.stage, kinds(found.steps)], [stage, steps], `${state} ${JSON.stringify(refunds)}`);
    assert.ok(steps === '' || UNFINISHED.includes(stage));
  }
});

test('No step makes the shop pay, and the report grows by the difference', () => {
  const {steps, difference} = exchange('reserved');
  const refunds = steps.filter(({path}) => path === '/orders/41/cancellations').map(({body}) => body);
  assert.deepEqual(refunds.map((body) => [body.amount, body.pay_back, exchangeIn(body)]), [['0.00', false, ID], ['60.00', false, ID]]);
  assert.deepEqual([refunds[0].if_unused, difference], [true, 1000n]);
});

test('A repayment first ends the reservation for good, and excludes the credit', () => {
  const owed = exchange('expired', CANCELLED);
  const steps = repaymentOf(ID, owed, true);
  assert.equal(kinds(steps), 'release 60.00');
  assert.deepEqual([steps[1].body.once, steps[1].body.pay_back], [owed.steps[1].body.once, true]);
});

test('The credit is never more than the buyer has paid and not got back', () => {
  assert.deepEqual([account(), account({}, {amount: '50.00'}), account({reference: 'counter:free'})].map((one) => creditFor(one, 2)), [6000n, 2666n, 0n]);
  const lowered = exchange('reserved', CANCELLED, {amount: '50.00'});
  assert.deepEqual([lowered.difference, kinds(lowered.steps)], [3000n, 'confirm 40.00']);
  assert.equal(exchange('expired', CANCELLED, {amount: '90.00'}).stage, 'repaid');
  assert.equal(exchange('confirmed', {units: [2, 3], amount: '60.00'}).difference, 7000n);
});

test('An order shows an exchange until its credit is settled', () => {
  assert.deepEqual([account(), account({}, CANCELLED), account({}, CANCELLED, SETTLED)].map(unsettledExchange), [undefined, ID, undefined]);
});
