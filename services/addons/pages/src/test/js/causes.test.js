import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const {isUndone, liftedReasons} = await load('shop/causes');

test('A refusal ends when its obstacle goes, and not when the page only learns of it late', () => {
  const sale = {left: 5, isOpen: true, isFree: true};
  for (const [before, now, reasons] of [
    [{}, {}, []], [{}, {left: 0}, []], [{}, {isOpen: false, isFree: false}, []], [{left: 0}, {}, ['out_of_stock']],
    [{isOpen: false}, {}, ['not_open', 'closed']], [{isFree: false}, {}, ['others_waiting']],
  ]) {
    assert.deepEqual(liftedReasons({...sale, ...before}, {...sale, ...now}), reasons, JSON.stringify([before, now]));
  }
});

test('A purchase is undone once its receipt is gone, or each line is lost or cancelled', () => {
  const [kept, lost, cancelled] = [{cancelled: 1}, {lost: true}, {cancelled: 2}].map((fields) => ({quantity: 2, ...fields}));
  assert.deepEqual([undefined, {lines: [lost, cancelled]}, {lines: [lost, kept]}].map(isUndone), [true, true, false]);
});
