import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {load} from './page.js';

const {matcher, orderNumberIn} = await load('common/search');

test('The browser finds the same names as the catalog', () => {
  const cases = readFileSync(new URL('../../../../../catalog/src/test/resources/toystore/catalog/product/searches.csv', import.meta.url), 'utf8')
    .match(/^[^#\n].*/gm).map((line) => line.split(','));
  assert.ok(cases.length > 10);
  for (const [typed, name, found] of cases) {
    assert.equal(String(matcher(typed)(name)), found, typed);
  }
});

test('The number of an order may have a sign, zeros and blanks before it', () => {
  assert.deepEqual([' #12 ', '012', '0', '1.000', '', '1'.repeat(16)].map(orderNumberIn), ['12', '12', '0', undefined, undefined, undefined]);
});

test('The number of an order may be typed as a ticket prints it', () => {
  assert.deepEqual(['Order 20', 'order #20', 'ORDER20', 'Order 20, ticket 3', 'Order 20 item 1', 'Order', 'Order 20 21', 'Border 20'].map(orderNumberIn),
    ['20', '20', '20', '20', '20', undefined, undefined, undefined]);
});
