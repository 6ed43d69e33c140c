import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const {Scanner} = await load('common/scanner');

const CODE = 'AYZ3456789QWM1119';
const GERMAN = {Y: 'Z', Z: 'Y', ']': '+'};
const layoutOf = (from, to) => Object.fromEntries([...from].map((key, i) => [key, to[i]]));
const FRENCH = {...layoutOf('1234567890AQWZM', '&é"\'(-è_çàQAZW?'), ']': '$'};
const RUSSIAN = layoutOf('AYZQWM]', 'ФНЯЙЦЬъ');
const KINDS = {number: '[type=number]', code: '[data-scan]', text: '[type=text]'};

/** A page whose focus is in a field of this kind, or else on a button. */
function page(t, kind) {
  t.mock.timers.reset();
  t.mock.timers.enable({apis: ['setTimeout', 'setInterval', 'Date']});
  const listeners = {};
  const field = {value: '', closest: () => (kind ? field : null), matches: (selector) => selector.includes(KINDS[kind]), blur() {}, dispatchEvent() {}};
  Object.assign(globalThis, {document: {activeElement: field}, addEventListener: (type, listener) => { listeners[type] = listener; }});
  const scans = [];
  new Scanner((readings) => scans.push(readings));
  const pass = (ms) => t.mock.timers.tick(ms);
  /** Returns whether the browser may act on the event. */
  function send(type, event) {
    let acts = true;
    listeners[type]({...event, timeStamp: Date.now(), preventDefault() { acts = false; }});
    return acts;
  }
  function insert(data, inputType = 'insertText') {
    send('beforeinput', {data, inputType});
    field.value += data;
  }
  const press = (key, code = key, more = {}) => send('keydown', {key, code, ...more});
  function type(text, layout = {}, gapMs = 5) {
    for (const us of text) {
      const key = layout[us] ?? us;
      if (press(key, {']': 'BracketRight', ' ': 'Space', '-': 'Minus'}[us] ?? (/\d/.test(us) ? 'Digit' : 'Key') + us) && kind) {
        insert(key);
      }
      pass(gapMs);
    }
  }
  return {scans, field, pass, send, insert, press, type, paste: (text) => send('paste', {clipboardData: {getData: () => text}})};
}

const SCANNERS = {
  'US keys': ({type}) => type(CODE),
  'a German layout': ({type}) => type(CODE, GERMAN),
  'a German scanner and layout': ({type}) => type(CODE.replace('YZ', 'ZY'), GERMAN),
  'a French layout and an AIM prefix': ({type}) => type(`]Q1${CODE}`, FRENCH),
  'a Russian layout': ({type}) => type(CODE, RUSSIAN),
  'Caps Lock': ({type}) => type(CODE, layoutOf(CODE, CODE.toLowerCase())),
  'a Chinese input method': ({type}) => type(CODE, layoutOf(CODE, Array(CODE.length).fill('Process'))),
  'inserted text': ({insert}) => insert(`]Q1${CODE}\n`),
  'hidden keys': ({press, insert}) => [...CODE].forEach((character) => press('Unidentified', '') && insert(character)),
  'composed text': ({insert}) => [CODE.slice(0, 5), CODE].forEach((text) => insert(text, 'insertCompositionText')),
  'Alt and the keypad': ({press, send}) => [...CODE].forEach((character) => {
    [...`00${character.charCodeAt(0)}`].forEach((digit) => press(digit, `Numpad${digit}`, {altKey: true}));
    send('keyup', {key: 'Alt'});
  }),
};

for (const [name, scan] of Object.entries(SCANNERS)) {
  test(`A scan with ${name} is read once, wherever the focus is and however it ends`, (t) => {
    for (const kind of [undefined, ...Object.keys(KINDS)]) {
      for (const suffix of ['Enter', 'Tab', '']) {
        const at = page(t, kind);
        at.type('12', {}, 400);
        scan(at);
        assert.ok(!suffix || !at.press(suffix), `${suffix} has acted in ${kind}`);
        at.pass(1000);
        assert.deepEqual(at.scans.map((readings) => readings.some((text) => text.toUpperCase() === CODE)), [true], `${kind} ${suffix}`);
        assert.ok(!kind || at.field.value === '12');
      }
    }
  });
}

test('A stray key is forgotten, but a slow scanner is not cut off', (t) => {
  const {scans, type, press} = page(t);
  type('X', {}, 1000);
  type(CODE, {}, 999);
  press('Enter');
  assert.deepEqual(scans, [[CODE]]);
});

test('The keys of a scan press no button, and all other keys work as usual', (t) => {
  const {scans, type, press} = page(t);
  assert.deepEqual([press(' '), press('r', 'KeyR', {ctrlKey: true}), press('Enter'), press('Tab')], [true, true, true, true]);
  type('NO');
  assert.equal(press(' '), false);
  type('TICKET');
  assert.deepEqual([press('Enter'), press('j', 'KeyJ', {ctrlKey: true}), press('Enter')], [false, false, true]);
  assert.deepEqual(scans, [['NO TICKET']]);
});

test('What a person types stays in its field, and Enter sends the form', (t) => {
  for (const [kind, text, gapMs] of [['code', CODE, 300], ['number', '10000000', 100], ['text', 'MAXIMILIAN SCHMIDT', 80]]) {
    const {scans, field, type, press} = page(t, kind);
    type(text, GERMAN, gapMs);
    assert.deepEqual([press('Enter'), scans, field.value], [true, [], text.replace('YZ', 'ZY')]);
  }
});

test('A person who types on a phone may pause before the last character', (t) => {
  const {scans, insert, pass} = page(t, 'code');
  for (let length = 1; length < CODE.length; length++) {
    insert(CODE.slice(0, length), 'insertCompositionText');
    pass(1500);
  }
  assert.deepEqual(scans, []);
});

test('A pasted code is a scan only if Enter follows at once', (t) => {
  for (const kind of [undefined, ...Object.keys(KINDS)]) {
    const {scans, paste, pass, press} = page(t, kind);
    paste(CODE);
    pass(1000);
    paste(CODE);
    press('Enter');
    assert.deepEqual(scans, [[CODE]]);
  }
});

test('An access token, and a word that a phone suggests, are no scan', (t) => {
  const nowhere = page(t);
  nowhere.paste(`toystore_${'a'.repeat(43)}`);
  nowhere.press('Enter');
  const title = page(t, 'text');
  title.insert('Theaterabende2027');
  title.pass(1000);
  assert.deepEqual([nowhere.scans, title.scans], [[], []]);
});

test('Of quick scans without a suffix, none is lost or stays in the field', (t) => {
  const codes = ['A', 'B', 'C'].map((letter) => letter + CODE.slice(1));
  for (const kind of [undefined, ...Object.keys(KINDS)]) {
    const {scans, field, type, pass} = page(t, kind);
    for (const code of codes) {
      type(code);
      pass(750);
    }
    pass(1000);
    assert.deepEqual([scans.flat(), field.value], [codes, '']);
  }
});

test('Another barcode becomes no amount and sends no form, but may be a reference', (t) => {
  for (const [kind, value] of [['number', ''], ['text', '40063813']]) {
    const {field, type, press} = page(t, kind);
    type('40063813');
    assert.deepEqual([press('Enter'), field.value], [false, value]);
  }
});

test('The time in which the page itself was busy does not end a scan', (t) => {
  const {scans, type, press} = page(t);
  const timers = [t.mock.method(globalThis, 'setTimeout'), t.mock.method(globalThis, 'setInterval')];
  type(CODE[0]);
  // After a long task, a browser runs each timer that is due once.
  timers.flatMap(({mock}) => mock.calls).forEach((call) => call.arguments[0]());
  timers.forEach(({mock}) => mock.restore());
  type(CODE.slice(1));
  press('Enter');
  assert.deepEqual(scans, [[CODE]]);
});
