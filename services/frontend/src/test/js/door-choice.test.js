import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load, pool, product} from './page.js';

const {choiceOf} = await load('door/choice');

const DAYS = ['Thu', 'Fri', 'Sat', 'Sun'];
const CATALOG = {
  pools: [...DAYS.map((day, index) => pool(day, {closes_at: `2099-03-0${5 + index}T19:00:00Z`})), pool('Sat public'), pool('Empty')],
  products: [product({}, {name: 'Poster'}), ...DAYS.map((day) => product({[day]: 1}, {name: `${day} guest`})), product({Sat: 1, 'Sat public': 1})],
};

function choice(at, more) {
  const {link, places} = choiceOf(at, {...CATALOG, ...more}, Date.parse('2099-03-07T19:30:00Z'));
  return [link, ...places.map(({name}) => name)].join(' ');
}

test('Tonight comes first, also after its sale has closed', () => {
  assert.equal(choice(''), 'none Sat Sun Poster Fri Thu');
});

test('A link opens the door only for a place', () => {
  assert.match(choice('Sat'), /^good/);
  assert.match(choice('Poster'), /^good/);
  assert.equal(choice('Sat public'), 'doubtful Sat');
  assert.equal(choice('Ticket'), 'doubtful Sat');
  assert.equal(choice('Empty'), 'doubtful');
  assert.equal(choice('Gone', {retired: true}), 'doubtful');
  assert.equal(choice('Gone'), 'unknown Sat Sun Poster Fri Thu');
});
