import assert from 'node:assert/strict';
import {test} from 'node:test';
import {byName, load, pool, product} from './page.js';

const {Failure} = await load('common/api');
const {UNLIMITED} = await load('common/format');
const {admittedAt} = await load('office/review');
const {fewerForGuests, otherRules, recounted, showOf} = await load('office/show');
const {formOf, ShowPlan} = await load('office/show-plan');

const NOW_MS = Date.parse('2037-01-01T00:00:00Z');
const [FIRST, SECOND] = ['Hamlet, 2037-03-01 20:00', 'Hamlet, 2037-03-02 20:00'];

function evening(i, guests = '') {
  const day = new Date(Date.UTC(2037, 2, i + 1)).toISOString().slice(0, 10);
  return {[`starts-${i}`]: `${day}T20:00`, [`places-${i}`]: '200', [`guests-${i}`]: guests, [`closes-${i}`]: `${day}T19:00`};
}
const evenings = (count, guests) => Object.assign({}, ...Array.from({length: count}, (_, i) => evening(i, guests)));
const SMALLEST = {title: ' Hamlet ', ...evening(0), 'kind-0': 'Adult', 'price-0': '30,5'};
const WHOLE = {
  ...SMALLEST, ...evening(0, '20'), ...evening(1), 'kind-1': 'Family', 'price-1': '90', 'takes-1': '4',
  'pass-price': '50', passes: '25', limit: '6', queue: 'on', opens_at: '2037-02-01T10:00',
};

/** Plays the catalog. */
class Store extends Map {
  pools = () => [...this.values()].filter(({uses}) => !uses);
  products = () => [...this.values()].filter(({uses}) => uses);
  show = () => showOf(this.pools(), byName(...this.pools()), this.products());
  form = () => formOf(this.show(), undefined, NOW_MS);
  plan = (typed, first = this.form()) => new ShowPlan(this.show(), first, {...first, ...typed}, NOW_MS);
  save = (typed, first) => this.apply(this.plan(typed, first).parts);
  free = (name) => Math.min(this.get(name).own_quantity, ...this.get(name).uses.map((use) => Math.floor(this.get(use.name).quantity / use.quantity)));

  apply(parts) {
    for (const {action, name, quantity: sent, if_version: version, ...fields} of parts.flat()) {
      const quantity = sent === 'unlimited' ? UNLIMITED : sent;
      assert.ok(!(sent > 1e9), name);
      assert.ok(action !== 'count' || version === this.get(name).version, 'version_changed');
      assert.equal(this.has(name), !['add', 'add-pool'].includes(action), name);
      if (action === 'retire') {
        assert.ok(this.products().every(({uses}) => uses.every((use) => use.name !== name)), 'in_use');
        this.delete(name);
        continue;
      }
      const item = this.get(name) ?? (action === 'add' ? product({}, {name, own_quantity: 0}) : pool(name, {quantity: 0, ...sent === 'unlimited' && {door: false}}));
      this.set(name, Object.assign(item, fields, 'price' in fields && {price: fields.price.toFixed(2)}));
      const stock = item.uses ? 'own_quantity' : 'quantity';
      item[stock] = action === 'count' ? quantity : item[stock] + (quantity ?? 0);
      item.version = (item.version ?? 0) + (quantity ? 1 : 0);
    }
    return this;
  }

  sell(name, count, state = 'sold') {
    for (const used of this.get(name).uses.map((use) => this.get(use.name))) {
      used.quantity -= count;
      used.version++;
      used[state] = (used[state] ?? 0) + count;
    }
    return this;
  }
}

const made = (typed) => new Store().save(typed);
const said = (plan) => [...plan.effects].join(' ');

test('One evening with one kind is one pool and one product, and empty rows do not count', () => {
  assert.deepEqual(new Store().plan({...SMALLEST, 'starts-1': '', 'kind-1': ' '}).parts.flat(), [
    {action: 'add-pool', name: FIRST, group: 'Hamlet', quantity: 200, starts_at: '2037-03-01T19:00:00.000Z', closes_at: '2037-03-01T18:00:00.000Z'},
    {action: 'add', name: `${FIRST}: Adult`, group: 'Hamlet', title: 'Adult', price: 30.5, quantity: 'unlimited', uses: [{name: FIRST, quantity: 1}]},
  ]);
});

test('Only guests get the seats that are held back, only evenings have doors, and an untouched form changes nothing', () => {
  const store = made(WHOLE);
  assert.deepEqual(store.products().map(({name, title}) => `${title} ${store.free(name)}`), ['Guest 20', 'Adult 180', 'Family 45', 'Adult 200', 'Family 50', 'Pass 25']);
  assert.deepEqual(store.products().filter(({listed}) => listed === false).map(({title}) => title), ['Guest']);
  assert.deepEqual(store.pools().filter((one) => one.door ?? !one.part_of).map(({name}) => name), [FIRST, SECOND]);
  assert.deepEqual(store.plan({}).parts.flat(), []);
});

test('Seats that are added to a sold-out show go on sale, also while buyers hold some, and with a small pool for the queue', () => {
  const store = made(WHOLE).sell(`${FIRST}: Adult`, 177).sell(`${FIRST}: Adult`, 3, 'held');
  store.get('Hamlet, queue').quantity = 0;
  assert.doesNotMatch(said(store.plan({'places-0': '250'})), /only as far/);
  assert.equal(store.save({'places-0': '250'}).free(`${FIRST}: Adult`), 50);
  store.save({'guests-0': '5'});
  assert.deepEqual(['Adult', 'Guest'].map((kind) => store.free(`${FIRST}: ${kind}`)), [65, 5]);
  assert.throws(() => store.plan({'places-0': '184'}), {field: 'places-0'});
});

test('A cap of the seller’s own stays and is named, and its ticket is not copied to a new evening', () => {
  const store = made(SMALLEST);
  store.set('Balcony', pool('Balcony', {quantity: 30, part_of: FIRST})).set('Up', product({[FIRST]: 1, Balcony: 1}, {name: 'Up', title: 'Up'}));
  assert.match(said(store.plan({'places-0': '250', ...evening(1)})), /“Up” \(50 free\), “Balcony” \(30 free\).*does not get “Up”/);
  assert.equal(store.save({'share-0-0': '40'}).free('Up'), 40);
});

test('A postponement moves the times of the last day, and says that a closed sale opens', () => {
  const store = made(WHOLE);
  store.get(FIRST).state = 'closed';
  store.get(`${FIRST}, public`).closes_at = '2037-03-01T17:00:00.000Z';
  store.get(`${FIRST}: Family`).closes_at = '2037-02-10T00:00:00.000Z';
  assert.match(said(store.plan({'starts-0': '2037-04-05T20:00'})), /closes on 5 Apr 2037, 19:00. The sale opens now/);
  assert.match(said(store.plan({'starts-0': '2037-04-05T20:00', 'closes-0': '2037-04-04T12:00'})), /closes on 4 Apr 2037, 12:00/);
  store.save({'starts-0': '2037-04-05T20:00'});
  assert.deepEqual(['', ', public', ': Family'].map((end) => store.get(FIRST + end).closes_at.slice(5, 13)), ['04-05T17', '04-05T16', '02-10T00']);
  assert.equal(store.save({'starts-2': '2037-03-01T20:00', 'places-2': '9'}).free(`${FIRST} (2): Adult`), 9);
});

test('A colleague’s changes stay, and an evening that was called off is not opened', () => {
  const store = made(WHOLE);
  const first = store.form();
  store.save({'places-1': '210', 'price-0': '31', title: 'Hamlet II'}).save({'places-0': '190'}, first);
  assert.deepEqual(store.form(), {...first, 'places-0': '190', 'places-1': '210', 'price-0': '31.00', title: 'Hamlet II'});
  store.get(FIRST).called_off = 'done';
  assert.throws(() => store.plan({'starts-0': '2037-04-05T20:00'}, first), {field: 'starts-0'});
  assert.equal(store.form()['hall-0'], SECOND);
});

test('Wherever a save is interrupted, a second one ends as a whole one does', () => {
  const changes = {...WHOLE, title: 'Macbeth', 'starts-0': '2037-04-05T20:00', 'places-0': '250', 'kind-0': 'Full', 'price-0': '33', ...evening(2, '5')};
  for (const [before, typed] of [[() => new Store(), WHOLE], [() => made(SMALLEST), changes], [() => made(WHOLE), {...changes, passes: '30'}]]) {
    const {parts} = before().plan(typed);
    for (let done = 0; done <= parts.length; done++) {
      assert.deepEqual([...before().apply(parts.slice(0, done)).save(typed, before().form())], [...before().save(typed)], `after ${done} parts`);
    }
  }
});

test('A pass can use 32 pools, and long titles give distinct names that fit', () => {
  assert.equal(made({...WHOLE, ...evenings(31)}).get('Hamlet: Pass').uses.length, 32);
  const store = made({...WHOLE, title: '🎭'.repeat(100), 'kind-0': 'x'.repeat(200), 'kind-1': 'x'.repeat(199)});
  assert.equal(Math.max(...[...store.keys()].map((name) => [...name].length)), 64);
});

test('Each mistake is shown at its field', () => {
  for (const [field, typed] of [
    ['places-1', {'places-1': ''}], ['starts-1', {'starts-1': ''}], ['price-1', {'price-1': ''}], ['guests-0', {'guests-0': '200'}],
    ['starts-0', {'starts-1': WHOLE['starts-0']}], ['kind-0', {'kind-1': 'adult'}], ['limit', {limit: '3'}], ['takes-1', {'places-1': '3'}],
    ['closes-0', {'closes-0': '2036-03-01T20:00', opens_at: ''}], ['closes-0', {opens_at: '2037-03-01T20:00'}], ['closes-1', {'closes-1': '2037-03-29T02:30'}],
    ['pass-price', {'pass-price': ''}], ['pass-price', {'starts-1': '', 'places-1': '', 'closes-1': ''}], ['pass-price', evenings(16, '1')],
  ]) {
    assert.throws(() => made({...WHOLE, ...typed}), {field}, JSON.stringify(typed));
  }
  assert.throws(() => made(SMALLEST).sell(`${FIRST}: Adult`, 1).plan({'guests-0': '5'}), {field: 'guests-0'});
});

test('A show from a file keeps its pass and its rules when it gets a title, and their pool keeps its size', () => {
  for (const rules of [{queue: true}, {group: 'Festival'}]) {
    const store = new Store(byName(pool('Fri', {starts_at: '2037-03-06T19:00:00Z'}), pool('Sat', {starts_at: '2037-03-07T19:00:00Z'}),
      pool('Run', {door: false, limit: 6, ...rules}), product({Fri: 1, Run: 1}), product({Fri: 1, Sat: 1, Run: 1}, {name: 'Pass'})));
    store.save({title: 'Hamlet'}).save({'kind-1': 'Child', 'price-1': '5'});
    assert.deepEqual(store.get('Fri: Child').uses.map(({name}) => name), ['Fri', 'Run']);
    assert.deepEqual([store.form()['pass-price'], store.get('Run').quantity, store.get('Run').group], ['10.00', 100, rules.group ?? 'Hamlet']);
  }
});

test('A new kind leaves the guests their seats, also beside a press ticket or a guest ticket with a price', () => {
  for (const name of ['Press', `${FIRST}: Guest`]) {
    const store = made(WHOLE).set(name, product({[FIRST]: 1}, {name}));
    assert.equal(store.save({'kind-3': 'Child', 'price-3': '5'}).free(`${FIRST}: Child`), 180);
  }
});

test('Seats and passes that two people add at once count once', async () => {
  for (const typed of [{'places-0': '250'}, {'guests-0': '30'}, {passes: '40'}]) {
    const store = made(WHOLE);
    const {parts, sizes} = store.plan(typed);
    store.save(typed);
    assert.throws(() => store.apply(parts), /version_changed/);
    assert.equal(await recounted(parts.flat(), sizes, async (_, name) => store.get(name)), undefined);
  }
});

test('Sales during a save stay sold, and stop it only if they took the seats that it removes', async () => {
  const store = made(WHOLE);
  const [larger, smaller] = ['250', '25'].map((seats) => store.plan({'places-0': seats}));
  const again = ({parts, sizes}) => recounted(parts.flat(), sizes, async (_, name) => store.get(name));
  store.sell(`${FIRST}: Adult`, 7).sell(`${FIRST}: Adult`, 3, 'held');
  assert.equal(await again(smaller), undefined);
  assert.equal(store.apply(await again(larger)).free(`${FIRST}: Adult`), 220);
  assert.equal(store.form()['places-0'], '250');
});

test('A postponement opens a sale that ended with its evening, but none that was stopped or ended early', () => {
  for (const [closes, opens] of [['2036-12-31T18:00:00.000Z', true], ['2036-12-31T10:41:07.250Z', false], ['2036-12-20T10:00:00.000Z', false]]) {
    const store = made(SMALLEST);
    Object.assign(store.get(FIRST), {starts_at: '2036-12-31T19:00:00.000Z', closes_at: closes, state: 'closed'});
    const typed = {'starts-0': '2037-04-05T20:00'};
    assert.match(said(store.plan(typed)), opens ? /The sale opens now/ : /stays closed/, closes);
    assert.match(said(store.plan({...typed, 'closes-0': '2037-04-05T19:00'})), /The sale opens now/);
    assert.equal(store.save(typed).get(FIRST).closes_at !== closes, opens);
  }
});

const priced = (store, ...prices) => prices.reduce((same, price, i) => same.apply([[{action: 'price', name: `${[FIRST, SECOND][i]}: Adult`, price}]]), store);

test('Prices that differ are all named, stay unless one is typed, and are then named again', () => {
  const store = priced(made(WHOLE), 30, 35);
  assert.equal(store.form()['price-0'], '');
  assert.match(store.form()['price-0-differs'], /^30.00 on Sun 1 Mar 2037, 20:00; 35.00 on Mon 2 Mar/);
  assert.deepEqual(store.plan({}).parts.flat(), []);
  assert.match(said(store.plan({'price-0': '40'})), /costs 40.00 in place of 30.00 on Sun 1 Mar.*; 35.00 on Mon 2 Mar/);
  assert.deepEqual(store.plan({'price-0': '35'}).parts.flat(), [{action: 'price', name: `${FIRST}: Adult`, price: 35}]);
});

test('A new evening gets what differs from the last evening of the form, also after an interrupted save', () => {
  const before = () => priced(made(WHOLE), 30, 35).apply([[{action: 'set', name: `${SECOND}: Family`, uses: [{name: SECOND, quantity: 5}, {name: 'Hamlet, queue', quantity: 5}]}]]);
  assert.deepEqual([before().form()['takes-1'], /^4 on .*; 5 on /.test(before().form()['takes-1-differs'])], ['', true]);
  const typed = {...evening(2), 'kind-0': 'Full'};
  const plan = before().plan(typed);
  assert.match(said(plan), /“Full” goes on sale for 35.00, as on Mon 2 Mar/);
  for (let done = 0; done <= plan.parts.length; done++) {
    const store = before().apply(plan.parts.slice(0, done)).save(typed, before().form());
    assert.deepEqual([store.get('Hamlet, 2037-03-03 20:00: Full').price, store.free('Hamlet, 2037-03-03 20:00: Family')], ['35.00', 40]);
  }
});

test('A kind that an evening lacks says so', () => {
  const store = made(WHOLE);
  store.delete(`${SECOND}: Family`);
  assert.deepEqual([store.form()['kind-0-lacking'], store.form()['kind-1-lacking']], [undefined, 'Mon 2 Mar 2037, 20:00']);
});

test('If the guests have other tickets than seats, the form names both, and a number sets both', () => {
  for (const [spoil, text] of [
    [(store) => store.delete(`${FIRST}: Guest`), '20 seats held back, but 0 tickets'],
    [(store) => store.apply([[{action: 'adjust', name: FIRST, quantity: -15}]]), '5 seats held back, but 20 tickets'],
    [(store) => store.delete(`${FIRST}, public`) && store.products().forEach((one) => Object.assign(one, {uses: one.uses.filter(({name}) => store.has(name))})),
      '0 seats held back, but 20 tickets'],
  ]) {
    const store = made(WHOLE);
    spoil(store);
    assert.deepEqual([store.form()['guests-0'], store.form()['guests-0-differs'], store.plan({}).parts.flat()], ['', text, []]);
    store.save({'guests-0': '20'});
    assert.deepEqual([store.form()['guests-0'], store.get(FIRST).quantity - store.free(`${FIRST}: Adult`)], ['20', 20]);
  }
});

test('Rules that only a part of the show has are named, and so is a ticket that comes under those of the whole show', () => {
  const store = made(WHOLE);
  assert.deepEqual(otherRules(store.show(), NOW_MS), []);
  Object.assign(store.get(SECOND), {limit: 2, opens_at: '2037-02-05T09:00:00Z'});
  store.get(`${FIRST}, public`).closes_at = '2037-03-01T15:00:00Z';
  store.set('Press', product({[FIRST]: 1}, {name: 'Press'}));
  assert.deepEqual(otherRules(store.show(), NOW_MS), [
    '“Hamlet · Sun 1 Mar 2037, 20:00 · Public” has its own close (1 Mar 2037, 16:00).',
    '“Hamlet · Mon 2 Mar 2037, 20:00” has its own limit (2) and opening (5 Feb 2037, 10:00).',
    'The rules of the whole show do not hold for “Hamlet · Sun 1 Mar 2037, 20:00 · Press”.',
  ]);
  assert.match(said(store.plan({limit: '8'})), /now also hold for “Hamlet .* Press”.*own limit \(2\)/);
  assert.match(said(store.plan(evening(2))), /A new evening gets only the rules of the whole show/);
});

test('A change of one pool says what it takes from the guests', () => {
  const {evenings: both} = made(WHOLE).show();
  assert.match(fewerForGuests(FIRST, -15, both).join(), /holds 5 seats back for guests in place of 20/);
  assert.match(fewerForGuests(`${FIRST}, public`, 30, both).join(), /holds 0 seats back/);
  assert.deepEqual([fewerForGuests(FIRST, 15, both), fewerForGuests(SECOND, -15, both)], [[], []]);
});

test('A postponement names the admitted tickets of each door, also if the store cannot count them', async () => {
  const store = made(WHOLE).set('Box', pool('Box', {part_of: FIRST, door: true}));
  assert.deepEqual(store.plan({'places-0': '210'}).moved, []);
  const {moved} = store.plan({'starts-0': '2037-04-05T20:00'});
  const warned = async (count) => (await admittedAt(moved, async (_, {at}) => ({tickets: count(at)}))).join('\n');
  assert.match(await warned((at) => (at === FIRST ? 2 : 1)), /^.*20:00” has already admitted 2 tickets\.\n.*20:00 · Box” has already admitted 1 ticket\.\n.*“Already in”.*“Undo that admission”.*$/);
  assert.equal(await warned(() => 0), '');
  assert.match(await warned(() => {
    throw new Failure(503);
  }), /cannot tell.*Undo that admission/s);
});

test('A mistaken kind is retired where nobody has bought it, closed elsewhere, and left out of a new evening', () => {
  const store = made(WHOLE).sell(`${FIRST}: Family`, 1);
  store.get(`${FIRST}: Family`).sold = 1;
  const stopped = store.plan({'stop-1': 'on', ...evening(2)});
  assert.deepEqual(stopped.parts.flat().filter(({name}) => name.endsWith('Family')),
    [{action: 'set', name: `${FIRST}: Family`, closes_at: '2037-01-01T00:00:00.000Z'}, {action: 'retire', name: `${SECOND}: Family`}]);
  assert.match(said(stopped), /“Family” is no longer sold for Sun 1 Mar 2037, 20:00 and 1 other evening. Sold tickets stay valid/);
});

test('Warnings give a postponed evening its new date', () => {
  const store = made(WHOLE).save({'starts-1': '2037-04-02T20:00'});
  store.get(`${SECOND}: Adult`).limit = 2;
  assert.deepEqual(otherRules(store.show(), NOW_MS), ['“Hamlet · Thu 2 Apr 2037, 20:00 · Adult” has its own limit (2).']);
});

test('After a call-off, the price of a pass adds a new one for the other evenings', () => {
  const store = made({...WHOLE, ...evening(2)});
  store.get(FIRST).called_off = 'done';
  assert.equal(store.form()['pass-price'], undefined);
  store.save({'pass-price': '35'});
  assert.deepEqual([store.get('Hamlet: Pass').price, store.form()['pass-price'], store.get('Hamlet: Pass (2)').uses.length], ['50.00', '35.00', 3]);
});

test('A mistaken pass is retired, or closed if it has buyers, and then leaves the form', () => {
  assert.equal(made(WHOLE).save({'stop-pass': 'on'}).has('Hamlet: Pass'), false);
  const store = made(WHOLE);
  store.get('Hamlet: Pass').sold = 1;
  assert.deepEqual(store.plan({'stop-pass': 'on', 'pass-price': ''}).parts.flat(), [{action: 'set', name: 'Hamlet: Pass', closes_at: '2037-01-01T00:00:00.000Z'}]);
  store.save({'stop-pass': 'on'}).get('Hamlet: Pass').state = 'closed';
  assert.equal(store.form()['pass-price'], undefined);
});

test('An unsold evening is removed with all that uses it, and the last one with the pool of the queue', () => {
  const store = made(WHOLE);
  const [first, typed] = [store.form(), {'remove-0': 'on', 'places-0': '', 'price-0': '31'}];
  assert.match(said(store.plan(typed)), /Sun 1 Mar 2037, 20:00 is removed.*“Pass” covers it/);
  assert.deepEqual([...store.save(typed).keys()], ['Hamlet, queue', SECOND, `${SECOND}: Adult`, `${SECOND}: Family`]);
  assert.deepEqual(store.plan(typed, first).parts.flat(), []);
  assert.equal(store.save({'remove-0': 'on'}).size, 0);
  assert.equal(made(WHOLE).save({'remove-0': 'on', 'remove-1': 'on', 'stop-1': 'on', 'stop-pass': 'on'}).size, 0);
});

test('An evening with buyers is not removed, even if they come during the save', () => {
  for (const state of ['sold', 'reserved', 'held']) {
    const store = made(WHOLE);
    const {parts} = store.plan({'remove-1': 'on'});
    store.sell(`${SECOND}: Adult`, 1, state);
    assert.throws(() => store.plan({'remove-1': 'on'}), {field: 'remove-1'});
    assert.throws(() => store.apply(parts), /version_changed/);
  }
});

test('The rules of a show get an unlimited pool, which sold tickets join without consent, unless an earlier release has made it', () => {
  const store = made(SMALLEST).sell(`${FIRST}: Adult`, 1);
  assert.deepEqual(store.plan({limit: '4'}).parts.flat(), [
    {action: 'add-pool', name: 'Hamlet, queue', group: 'Hamlet', title: 'Queue', quantity: 'unlimited', limit: 4},
    {action: 'set', name: `${FIRST}: Adult`, uses: [{name: FIRST, quantity: 1}, {name: 'Hamlet, queue', quantity: 1}]},
  ]);
  store.set('Old', pool('Old', {title: 'Queue', group: 'Hamlet', door: false, quantity: 1e9}));
  assert.deepEqual(store.plan({limit: '4'}).parts.flat().map((change) => [change.name, change.allow_oversell]), [['Old', undefined], [`${FIRST}: Adult`, true]]);
});

test('The number of passes can become unlimited, and a number again', async () => {
  const store = made(WHOLE);
  const {parts, sizes} = store.plan({passes: ''});
  assert.equal(store.apply(await recounted(parts.flat(), sizes, async (_, name) => store.get(name))).form().passes, '');
  assert.equal(store.get('Hamlet: Pass').own_quantity, UNLIMITED);
  assert.equal(store.save({passes: '7'}).free('Hamlet: Pass'), 7);
});

test('A new or moved evening without a close says when it closes, and an emptied close is removed', () => {
  const typed = {...SMALLEST, 'closes-0': ''};
  assert.match(said(new Store().plan(typed)), /Its sale closes on 2 Mar 2037, 20:00/);
  assert.match(said(made(typed).plan({'starts-0': '2037-03-05T20:00'})), /closes on 6 Mar 2037, 20:00/);
  assert.equal(made(SMALLEST).save({'starts-0': '2037-03-05T20:00', 'closes-0': ''}).get(FIRST).closes_at, 'none');
});
