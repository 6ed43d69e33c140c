// The form that adds or changes a show, with its evenings and its kinds of ticket.

import {forEach, read} from '../common/api.js';
import {CURRENCY} from '../common/currency.js';
import {h} from '../common/elements.js';
import {wholeNumber} from '../common/numbers.js';
import {ZONE_PHRASE} from '../common/zone.js';
import {now} from './dates.js';
import {cancelLink, drafting} from './draft.js';
import {group, NOT_ALLOWED, text, TimeField} from './edit.js';
import {live, ONCE} from './live.js';
import {priceField} from './money.js';
import {Choice, empty, Field, loaded, Submit, Title} from './parts.js';
import {admittedAt, pastOf} from './review.js';
import {storedRisks} from './risks.js';
import {reviewing} from './save.js';
import {Mistake, nameIn} from './settings.js';
import {hasEnded, isUnsold, MAX_SEATS, namesOf, otherRules, readShow} from './show.js';
import {newsOf} from './show-news.js';
import {formOf, rowsOf, ShowPlan} from './show-plan.js';
import {kept, linkTo, showAndFocus} from './view.js';

const MAX_ROWS = {starts: 100, kind: 20};
const SEATS = wholeNumber(1, MAX_SEATS);

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {object} Draft
 * @property {Values} first what the form had before any typing
 * @property {Values} typed
 * @property {string} [claimed] a title that was free, and that a part of this draft may have taken
 */

/** @type {(evening: string | undefined, draft: Draft, values: Values) => Promise<import('./save.js').Reviewed>} */
async function review(evening, draft, values) {
  const {first, claimed} = draft;
  const title = nameIn(values.title);
  const exists = title !== first.title && title !== claimed && (await read('/pools', {group: title, dated: 'true', limit: 1})).length > 0;
  if (exists && !evening) {
    throw new Mistake('title', 'This show exists already. To add evenings to it, open one of its evenings and choose Change.');
  }
  draft.claimed = exists ? claimed : title;
  /** @type {string[]} */
  const taken = [];
  for (;;) {
    // A name can be taken because a colleague has just added the same evening, so each round reads the show.
    const show = await readShow(evening, [first.title, exists ? undefined : title]);
    const [{parts, effects, sizes, moved}, known] = [new ShowPlan(show, first, values, now(), taken), taken.length];
    // Adding a retired name would bring back its old rules and its sales.
    await forEach(parts.flat().filter(({action}) => ['add', 'add-pool'].includes(action)),
      async ({action, name}) => await pastOf(action === 'add' ? 'product' : 'pool', name) && taken.push(name));
    if (taken.length === known) {
      const news = evening ? newsOf(first, values, formOf(show, evening, now())) : [];
      return {
        parts, sizes, effects: [...news, ...effects, ...await admittedAt(moved), ...exists ? ['Another show has this title, so the two become one.'] : []],
        then: evening && !parts.flat().some(({action, name}) => action === 'retire' && name === evening) ? linkTo('pool', {name: evening}) : linkTo(''),
        what: evening ? `the change of “${title}”` : `the new show “${title}”`, done: evening ? 'Your changes are saved.' : `The show “${title}” is added.`,
      };
    }
  }
}

/** @param {(string | false | undefined)[]} texts say what the fields above them cannot show */
const notes = (...texts) => texts.map((note) => note && h('p', {class: 'note whole'}, note));

/** @param {{user: import('../common/api.js').Access, evening?: string, show: import('./show.js').Show}} props */
function Form({user, evening, show}) {
  const present = kept('present form', () => ({'starts-0': '', 'kind-0': '', ...formOf(show, evening, now())}));
  const {draft, opened, onInput} = drafting(() => /** @type {Draft} */ ({first: present, typed: {...present}}));
  const {first, typed} = draft;
  const {save, busy, problem, question} = reviewing(user, (values) => review(evening, draft, values),
    evening ? {title: 'Change this show?', yes: 'Change it now'} : {title: 'Add this show?', yes: 'Add it now'});
  const differs = (/** @type {string} */ name) => first[`${name}-differs`];
  const passes = [...new Set(show.evenings.flatMap((one) => one.passes))].filter((pass) => pass !== show.pass);
  const [endedPasses, otherPasses] = [true, false].map((ended) => passes.filter((pass) => hasEnded(pass, show.pools) === ended));
  /** @type {(label: string, name: string) => unknown} */
  const choice = (label, name) => h('div', {class: 'whole'}, h(Choice, {label, name, defaultChecked: Boolean(opened[name])}));
  /** @param {number} i */
  const mayRemove = (i) => opened[`remove-${i}`] || show.evenings.some(({hall}) => hall.name === first[`hall-${i}`] && isUnsold(hall));
  /** @type {(label: string, name: string, input?: object) => unknown} */
  const field = (label, name, input) => h(Field, {label, name, defaultValue: opened[name], ...input, ...differs(name) && {placeholder: 'Differs', required: false}});
  /** @type {(label: string, name: string, input?: object) => unknown} */
  const time = (label, name, input) => h(TimeField, {label, name, first: opened, typed, ...input});
  /** @type {(key: 'starts' | 'kind', noun: string, cells: (i: number, required: boolean) => unknown[]) => unknown} */
  const rows = (key, noun, cells) => {
    const all = rowsOf(typed, key);
    const onClick = () => {
      typed[`${key}-${all.length}`] = '';
      showAndFocus(`#${key}-${all.length}`);
    };
    return [
      all.map((i) => h('div', {class: `row ${key}`, 'aria-current': Boolean(evening) && key === 'starts' && first[`hall-${i}`] === evening},
        cells(i, Boolean(first[`${key}-${i}`]) || (i === 0 && !evening)))),
      all.length < rowsOf(first, key).length - 1 + MAX_ROWS[key] && h('button', {type: 'button', class: 'quiet', onClick}, `One more ${noun}`),
    ];
  };

  return [h('form', {class: 'card form event', onInput},
    newsOf(first, typed, present).map((news) => h('p', {class: 'caution'}, news)),
    evening && storedRisks(show.products.map(({name}) => name)),
    h('div', {class: 'fields'}, field('Title', 'title', {...text(100), required: true})),
    group('Evenings', `Times are in ${ZONE_PHRASE}. Unless you type a close, a new evening sells until 24 hours after its beginning. The close also ends the sale at the counter${
      evening ? ', and moves with the beginning unless you change it' : ''}. The seats for guests are a part of all seats.`,
      rows('starts', 'evening', (i, required) => [
        time(`Evening ${i + 1} begins`, `starts-${i}`, {required}),
        time('Sale closes (optional)', `closes-${i}`),
        field('All seats', `places-${i}`, {...SEATS, required}),
        field('For guests', `guests-${i}`, wholeNumber(0, MAX_SEATS)),
        field('Note (optional)', `note-${i}`, {...text(200), placeholder: i || evening ? '' : 'Such as Premiere'}),
        rowsOf(first, `part-${i}`).map((k) =>
          field(`Seats of ${show.pools.get(first[`part-${i}-${k}`])?.title ?? first[`part-${i}-${k}`]}`, `share-${i}-${k}`, {...wholeNumber(0, MAX_SEATS), required})),
        mayRemove(i) && choice('Remove this evening', `remove-${i}`),
        notes(differs(`guests-${i}`) && `The guests have ${differs(`guests-${i}`)}. A number for guests sets both.`),
      ])),
    group('Kinds of ticket', 'Each kind, such as Adult, is sold for each evening above. A family ticket can take several seats.',
      rows('kind', 'kind', (i, required) => [
        field(`Kind ${i + 1}`, `kind-${i}`, {...text(200), required}),
        field(CURRENCY ? `Price in ${CURRENCY}` : 'Price', `price-${i}`, {...priceField(first[`price-${i}`]), required}),
        field('Seats it takes', `takes-${i}`, {...SEATS, placeholder: '1', readOnly: Boolean(first[`kind-${i}`])}),
        first[`kind-${i}`] && choice('Stop selling it', `stop-${i}`),
        notes(differs(`price-${i}`) && `The price is ${differs(`price-${i}`)}. Leave it empty to keep these, or type one for all evenings above.`,
          differs(`takes-${i}`) && `The seats that it takes are ${differs(`takes-${i}`)}. A new evening gets those of the last one.`,
          first[`kind-${i}-lacking`] && `It is not sold for ${first[`kind-${i}-lacking`]}.`),
      ])),
    group('Pass', first['pass-price'] ? '' : 'A pass takes one seat of every evening. Leave its price empty for no pass.',
      field('Price of a pass', 'pass-price', priceField(first['pass-price'])),
      field('Most passes', 'passes', {...wholeNumber(0, MAX_SEATS), hint: 'Leave it empty to sell them while seats are free.'}),
      first['pass-price'] && choice('Stop selling the pass', 'stop-pass'),
      notes(endedPasses.length > 0 && `The sale of ${namesOf(endedPasses, show.pools)} has ended.${show.pass ? '' : ' A price here adds a new pass for the coming evenings.'}`,
        otherPasses.length > 0 && `These fields ${show.pass ? `are those of ${namesOf([show.pass], show.pools)}, and ` : ''}do not change ${namesOf(otherPasses, show.pools)}.`)),
    group('Sale', 'These rules hold for all evenings together.',
      time('Opens', 'opens_at', {hint: 'Leave it empty to open at once.'}),
      field('Limit for each customer', 'limit', {...SEATS, hint: 'In seats. A pass counts as one.'}),
      h(Choice, {label: 'Buyers can wait in a queue', hint: 'All who come before the opening get their positions by a draw.', name: 'queue', defaultChecked: Boolean(opened.queue)}),
      notes(...otherRules(show, now()))),
    h('div', {class: 'actions'},
      h(Submit, {onValues: save, disabled: busy}, evening ? 'Save changes' : 'Add the show'), cancelLink(evening ? linkTo('pool', {name: evening}) : linkTo(''))),
    problem),
  question];
}

/** @param {import('./office.js').ViewProps} props */
export const ShowForm = ({user, mayChange, query: {evening}}) => [
  h(Title, {title: evening ? 'Change the show' : 'Add a show'}),
  mayChange ? loaded(live(`show ${evening}`, () => readShow(evening), ONCE), (show) => h(Form, {user, evening, show})) : empty(NOT_ALLOWED),
];
