import assert from 'node:assert/strict';
import {test} from 'node:test';
import {account, load, pool} from './page.js';

const {closing, earlierChoice, labelOf, planOf, refundFor, refundsAgain, stillIn, usualChoice} = await load('office/call-off-plan');

const CANCEL = {action: 'cancel', each: ''};
const TEN = {action: 'amount', each: '10'};
const COMMON = {restock: false, reason: 'called off', once: 'L'};

test('The label is that of toyctl: the beginning of the SHA-256 of the name', async () => {
  assert.equal(await labelOf('Café'), 'call-off:73473dcc12b763085904a5279d048c4d');
});

test('An order loses all its remaining tickets, or gets an amount for each of them', () => {
  const order = account({}, {units: [3], amount: '45.00'});
  assert.deepEqual(refundFor(order, CANCEL, 'L'), {amount: 4500n, body: {quantity: 2, ...COMMON, restock: true}});
  assert.deepEqual(refundFor(order, TEN, 'L'), {amount: 2000n, body: {quantity: 0, amount: '20.00', ...COMMON}});
  assert.equal(refundFor(order, {action: 'amount', each: '25,5'}, 'L').body.amount, '45.00');
});

test('An order gets nothing a second time, without tickets, without money, or without a choice', () => {
  for (const [order, choice] of [
    [account({}, {amount: '30.00', once: 'L'}), CANCEL], [account({}, {units: [1, 2, 3], amount: '0.00'}), TEN], [account({}, {amount: '90.00'}), TEN],
    ...[['keep', ''], ['', ''], ['amount', ''], ['amount', '0'], ['amount', '1.234']].map(([action, each]) => [account(), {action, each}]),
  ]) {
    assert.equal(refundFor(order, choice, 'L'), undefined, JSON.stringify([order, choice]));
  }
  assert.ok(refundFor(account({}, {amount: '30.00', once: 'another evening'}), TEN, 'L'));
});

test('The seller learns of an order that the call-off of another pool has refunded', () => {
  const after = (...labels) => [account(), account({}, ...labels.map((once) => ({amount: '10.00', once})))];
  assert.equal(refundsAgain(after('call-off:share'), TEN, 'call-off:evening'), true);
  assert.equal(refundsAgain(after('call-off:share'), {action: 'keep', each: ''}, 'call-off:evening'), false);
  assert.equal(refundsAgain(after('call-off:share', 'call-off:evening'), TEN, 'call-off:evening'), false);
  assert.equal(refundsAgain([account({}, {amount: '90.00', once: 'call-off:share'})], CANCEL, 'call-off:evening'), false);
  assert.equal(refundsAgain(after('goodwill'), TEN, 'call-off:evening'), false);
});

test('A free ticket is cancelled, and nobody is paid for it, also if its sale was interrupted', () => {
  assert.equal(refundFor(account({reference: 'counter:free'}, {amount: '90.00'}), CANCEL, 'L').amount, 0n);
  assert.equal(refundFor(account({reference: 'counter:free'}), CANCEL, 'L').body.pay_back, false);
});

test('The plan adds up what is due, what is done, and what the shop has no payment for', () => {
  const accounts = [
    account(), account({reference: 'counter:cash'}, {units: [1, 2, 3], amount: '90.00', once: 'L'}),
    account({name: 'Pass', reference: 'exchange:7'}), account({name: 'Poster'}),
  ];
  assert.deepEqual(planOf(accounts, (name) => ({Ticket: CANCEL, Pass: TEN, Poster: {action: 'keep'}})[name], 'L'), {
    open: {orders: 3, tickets: 9, amount: 27_000n}, due: {orders: 2, tickets: 6, amount: 12_000n}, done: {orders: 1, tickets: 3, amount: 9000n}, byHand: 12_000n,
  });
});

test('A colleague continues with the earlier choice, and a pass is never cancelled unless somebody says so', () => {
  const refunded = (amount) => account({}, {amount, once: 'L'});
  assert.deepEqual(earlierChoice([refunded('4.00'), refunded('30.00'), account()], 'L'), {action: 'amount', each: '10.00'});
  assert.deepEqual(earlierChoice([account({}, {units: [1, 2, 3], amount: '90.00', once: 'L'})], 'L'), CANCEL);
  assert.equal(earlierChoice([account()], 'L'), undefined);
  const days = ['Fri', 'Sat', 'Sun'];
  assert.deepEqual([usualChoice('30.00', ['Fri'], 'Fri', true), usualChoice('80.00', days, 'Fri', true)], [CANCEL, {action: 'amount', each: '26.66'}]);
  assert.deepEqual([usualChoice('80.00', days, 'Fri', false), usualChoice('80.00', days, 'Run', true), usualChoice(undefined, [], 'Fri', true)]
    .map(({action}) => action), ['', '', '']);
});

test('The close comes after the opening, and never opens a pool that is upcoming', () => {
  const nowMs = Date.parse('2037-01-02T10:00:00Z');
  assert.equal(closing(pool('Fri'), nowMs).closes_at, '2037-01-02T10:00:00.000Z');
  assert.equal(closing(pool('Fri', {opens_at: '2037-01-02T10:00:00Z'}), nowMs).closes_at, '2037-01-02T10:00:00.001Z');
  assert.deepEqual(closing(pool('Fri', {state: 'upcoming', opens_at: '2037-02-01T10:00:00Z'}), nowMs),
    {action: 'set', name: 'Fri', opens_at: 'none', closes_at: '2037-01-01T10:00:00.000Z'});
});

test('A product that has moved to another pool keeps its reservations, and a retired one does not', () => {
  const products = [{name: 'Stays', uses: [{name: 'Fri'}]}, {name: 'Moved', uses: [{name: 'Sun'}]}];
  assert.deepEqual(stillIn(['Stays', 'Moved', 'Retired'], products, 'Fri'), ['Stays', 'Retired']);
});
