import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const {numberProblem} = await load('common/numbers');

test('A number that could be read in another way is refused', () => {
  for (const text of ['1.000', '1,000', '1 000', "1'000", '1.0', '1e3', '0x10', '-5', '+5', '1²', ' ']) {
    assert.match(numberProblem(text, 0, 5000), /digits only/, text);
  }
});

test('Digits are accepted within the range of the field', () => {
  assert.deepEqual(['', '1', ' 5000 ', '007'].map((text) => numberProblem(text, 1, 5000)), ['', '', '', '']);
  for (const text of ['0', '5001', '9'.repeat(400)]) {
    assert.match(numberProblem(text, 1, 5000), /from 1 to 5,000/);
  }
});
