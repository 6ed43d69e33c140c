import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const {gap, health, missedFact, recovery} = await load('console/sentences');

const NOON = Date.parse('2026-12-01T12:00:00+01:00');
const down = {node: 'order-1', state: 'unreachable'};

const lacking = (orders, fields) =>
  ({orders, missing: {from: orders, to: 7, sinceMs: NOON, exact: true, ...fields}, recovered: null});

function healthWithout(...stopped) {
  const nodes = ['order-1', 'order-2', 'order-3', 'catalog', 'frontend']
    .map((node) => ({node, group: node.split('-')[0], state: stopped.includes(node) ? 'unreachable' : 'ready'}));
  return health({verdict: {can_buy: true}, nodes}, nodes.slice(0, 3));
}

test('A store that sells says which failure would stop it, and does not seem to lack a node', () => {
  assert.equal(healthWithout(), '3 of 3 order replicas are ready. Purchases would stop if catalog or frontend failed.');
  assert.match(healthWithout('order-3'), / would stop if order-1, order-2, catalog or frontend failed\.$/);
});

test('The number of one missed order does not look like a count', () => {
  assert.match(recovery('order-1', {from: 1, to: 2, atMs: NOON}), /^order-1 had missed order 1, and caught up at 12:00/);
  assert.match(recovery('order-1', {from: 2, to: 7, atMs: NOON}), /^order-1 had missed 5 orders \(2 to 6\), and caught/);
  assert.match(gap(down, lacking(6), 7).detail, /^order-1 lacks order 6, placed after .+\. It catches up when it runs again\.$/);
});

test('A replica that catches up says which orders it had missed', () => {
  assert.equal(
    gap({node: 'order-1', state: 'starting'}, lacking(4, {from: 2}), 7).detail,
    'order-1 had missed 5 orders (2 to 6), and has received 2 of them.',
  );
});

test('The row of a replica has the numbers of the orders that it lacks or received late', () => {
  assert.deepEqual(missedFact(lacking(2), 7), ['lacks', 'orders 2 to 6']);
  assert.deepEqual(missedFact(lacking(6, {exact: false}), 7), ['may lack', 'order 6']);
  assert.deepEqual(missedFact({orders: 9, missing: null, recovered: {from: 2, to: 7}}, 9), ['received late', 'orders 2 to 6']);
  assert.equal(missedFact(lacking(7), 7), null);
  assert.equal(missedFact(lacking(null), 7), null);
});
