import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const {newsOf} = await load('office/show-news');

const FIRST = {
  title: 'Hamlet', 'hall-0': 'Friday', 'places-0': '100', 'hall-1': 'Saturday', 'places-1': '200', 'part-1-0': 'Balcony', 'share-1-0': '20',
  'kind-0': 'Adult', 'price-0': '30.00',
};
const news = (typed, others) => newsOf(FIRST, {...FIRST, ...typed}, {...FIRST, ...others}).join('\n');

test('The user’s own changes are no news, also after an interrupted save', () => {
  assert.equal(news({title: 'Macbeth', 'places-0': '150'}, {title: 'Macbeth'}), '');
});

test('A colleague’s change is named, and so is whether it stays', () => {
  assert.match(news({}, {'price-0': '35.00'}), /price of kind 1 to “35.00”\. That stays\.$/);
  assert.match(news({limit: '2'}, {limit: '4'}), /limit to “4”\. You now change that to “2”\.$/);
  assert.match(news({'price-0': '31'}, {'kind-0': 'Standard'}), /no longer have kind 1/);
});

test('An evening is compared with itself after an earlier one has passed', () => {
  const present = {title: 'Hamlet', 'hall-0': 'Saturday', 'places-0': '200', 'part-0-0': 'Balcony', 'share-0-0': '25', 'kind-0': 'Adult', 'price-0': '30.00'};
  assert.match(newsOf(FIRST, FIRST, present).join('\n'), /^.*no longer have evening 1.*\n.*“Balcony” to “25”\. That stays\.$/);
});

test('A price that has come to differ is named with its evenings', () => {
  const others = {'price-0': '', 'price-0-differs': '30.00 on Friday; 35.00 on Saturday'};
  assert.match(news({}, others), /to “30.00 on Friday; 35.00 on Saturday”\. That stays\.$/);
  assert.deepEqual(newsOf({...FIRST, ...others}, {...FIRST, 'price-0': ''}, {...FIRST, ...others}), []);
});
