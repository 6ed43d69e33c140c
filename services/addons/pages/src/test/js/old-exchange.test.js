import assert from 'node:assert/strict';
import {test} from 'node:test';
import {account, load} from './page.js';

const {restOf, termsOf, unsettledExchange} = await load('office/old-exchange');

const ID = '01234567-89ab-cdef-0123-456789abcdef';
const TERMS = {order: 41, units: [2, 3], credit: 6000n, used: false};
const CANCELLED = {units: [2, 3], amount: '0.00', once: `exchange:${ID}`};
const SETTLED = {amount: '60.00', once: `exchange-amount:${ID}`};

const rest = (state, ...refunds) => restOf({id: ID, state}, TERMS, account({}, ...refunds));
const kinds = (steps) => steps.map(({path, body}) => (body.units ? 'cancel' : body.amount ?? path.split('/').at(-1))).join(' ');

test('Only a reference of release 1.2.0 has terms', () => {
  assert.deepEqual(termsOf({reference: 'exchange:41:2-3:60.00'}), TERMS);
  assert.equal(termsOf({reference: 'exchange:41:2-3:60.00:used'}).used, true);
  assert.equal(termsOf({reference: 'exchange:41:2-3:60.00', exchange_of: 0}), undefined);
  for (const reference of [undefined, 'exchange:41', 'exchange:41:shop', 'exchange:41:3-2:1.00', 'counter:cash']) {
    assert.equal(termsOf({reference}), undefined);
  }
});

test('Each step that names the old order has its proof', () => {
  const {finish} = restOf({id: ID, state: 'reserved'}, TERMS, account({proof: 'of 41'}));
  assert.deepEqual(finish.map(({proof}) => proof), ['of 41', undefined, 'of 41']);
});

test('Wherever an exchange has stopped, it can be finished or given up', () => {
  for (const [state, refunds, ways] of [
    ['reserved', [], ['cancel confirm 60.00', 'release']],
    ['reserved', [CANCELLED], ['confirm 60.00', 'release 60.00']],
    ['reserved', [CANCELLED, {amount: '50.00'}], ['confirm 40.00', 'release 40.00']],
    ['reserved', [{units: [3], amount: '30.00'}], ['', 'release']],
    ['reserved', [{units: [1], amount: '30.00'}], ['cancel confirm 60.00', 'release']],
    ['confirmed', [], ['cancel confirm 60.00', '']],
    ['confirmed', [CANCELLED], ['confirm 60.00', '']],
    ['expired', [CANCELLED], ['confirm 60.00', 'release 60.00']],
    ['released', [CANCELLED], ['', 'release 60.00']],
    ['confirmed', [CANCELLED, SETTLED]], ['expired', [CANCELLED, SETTLED]], ['expired', [CANCELLED, {amount: '90.00'}]], ['expired', []], ['released', []],
  ]) {
    const found = rest(state, ...refunds);
    assert.deepEqual(found && [found.finish, found.giveUp('cash')].map(kinds), ways, `${state} ${JSON.stringify(refunds)}`);
  }
});

test('Finishing never makes the shop pay, and its label excludes a repayment', () => {
  const [cancel, , credit] = rest('reserved').finish;
  assert.deepEqual([cancel, credit, rest('expired', CANCELLED).giveUp('')[1]].map(({body}) => [body.amount, body.pay_back, body.once]),
    [['0.00', false, CANCELLED.once], ['60.00', false, SETTLED.once], ['60.00', true, SETTLED.once]]);
});

test('An order shows an exchange until its credit is settled', () => {
  assert.deepEqual([account(), account({}, CANCELLED), account({}, CANCELLED, SETTLED)].map(unsettledExchange), [undefined, ID, undefined]);
});
