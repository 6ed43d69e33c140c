// Offers to give titles and beginnings to the events of an upgraded store.

import {readAll} from '../common/api.js';
import {h} from '../common/elements.js';
import {counted, listed} from '../common/format.js';
import {load, save as saveChoice} from '../common/saved.js';
import {ZONE_PHRASE} from '../common/zone.js';
import {now} from './dates.js';
import {beginningIn, closedEarly, descriptionOf, oldEvents, oldHallOf} from './describe-plan.js';
import {cancelLink, drafting} from './draft.js';
import {group, NOT_ALLOWED, text, TimeField} from './edit.js';
import {live, liveAt, ONCE} from './live.js';
import {actionLink, empty, Field, loaded, Submit, Title} from './parts.js';
import {reviewing} from './save.js';
import {Mistake, nameIn, timeIn, timeValues} from './settings.js';
import {linkTo, showAndFocus} from './view.js';

const DECLINED = 'office-describe-declined';

/** @param {{always?: boolean}} props whether it appears also after the user has declined */
export function DescribeOffer({always}) {
  const onClick = () => {
    saveChoice(DECLINED, true);
    showAndFocus('h1');
  };
  /** @type {(dated: string) => import('./settings.js').Item[]} */
  const tickets = (dated) => liveAt('/products', {dated, search: ', :', view: 'full'}, ONCE).data ?? [];
  return (always || !load(DECLINED)) && [...tickets('false'), ...tickets('true').filter(({title}) => !title)].some(oldHallOf)
    && h('div', {class: 'caution task'},
      h('p', {}, 'Some events have their dates or kinds of ticket only in their names. Describe them once, so that the box office, the door and your shop know their evenings.'),
      h('div', {class: 'actions'}, actionLink(linkTo('describe'), 'Describe the events'), !always && h('button', {type: 'button', class: 'quiet', onClick}, 'Do not ask again')));
}

async function readOld() {
  const [pools, products] = [await readAll('/pools'), await readAll('/products', {view: 'full'})];
  return {events: oldEvents(pools, products), items: [...pools, ...products]};
}

/** @type {(kind: string, name: string) => string} a field that stays the same while other events come and go */
const fieldOf = (kind, name) => `${kind}-${encodeURIComponent(name)}`;

/** @param {import('./parts.js').Values} values */
async function review(values) {
  const {events, items} = await readOld();
  const chosen = events.filter(({title}) => values[fieldOf('title', title)]);
  const missing = chosen.flatMap(({halls}) => halls).find(({name}) => !values[fieldOf('starts', name)]);
  if (missing) {
    throw new Mistake(fieldOf('starts', missing.name), 'Please type when this evening begins, or empty the title to leave its event as it is.');
  }
  const closed = chosen.flatMap(({halls}) => halls).filter((hall) => closedEarly(hall, timeIn(values, fieldOf('starts', hall.name)), now())).map(({name}) => [
    `“${name}” is closed, but will look as if it takes place. If it does not, save this and then `,
    h('a', {href: linkTo('call-off', {pool: name}), target: '_blank'}, 'call it off (new tab)'), '. If you called it off before, no order is refunded twice.',
  ]);
  const parts = chosen.flatMap((event) =>
    descriptionOf(event, nameIn(values[fieldOf('title', event.title)]), event.halls.map(({name}) => timeIn(values, fieldOf('starts', name))), items));
  const lifted = parts.flat().some((change) => 'quantity' in change) ? ['The pool for all evenings no longer limits their places.'] : [];
  return {
    parts, effects: [...closed, 'Tickets, prices and sale times stay as they are.', 'A door admits only at an evening from now on.', ...lifted],
    then: linkTo(''), what: 'the description of the events', done: `The store now knows the evenings of ${counted(chosen.length, 'more show')}.`,
  };
}

/** @param {import('./settings.js').Item[]} halls gives the titles of shows that they have already */
const groupsOf = (halls) => [...new Set(halls.flatMap((hall) => hall.group ?? []))];

/** @param {{user: import('../common/api.js').Access, events: import('./describe-plan.js').OldEvent[]}} props */
function Form({user, events}) {
  const guesses = Object.fromEntries(events.flatMap(({title, halls}) =>
    [[fieldOf('title', title), groupsOf(halls).length > 1 ? '' : groupsOf(halls)[0] ?? title], ...halls.flatMap((hall) => (hall.starts_at ? Object.entries(timeValues(fieldOf('starts', hall.name), hall.starts_at))
      : [[fieldOf('starts', hall.name), beginningIn(hall.name.slice(title.length), hall.closes_at, now())]]))]));
  const {draft: {typed}, opened, onInput} = drafting(() => ({typed: guesses}), JSON.stringify(guesses));
  const {save, busy, problem, question} = reviewing(user, review, {title: 'Describe these events?', yes: 'Describe them now'});
  return [h('form', {class: 'card form event', onInput},
    h('p', {}, `Please check each beginning, because tickets will show it. It is a guess from the name and from the close of the sale, or else 20:00. Times are in ${ZONE_PHRASE}.`),
    events.map(({title, halls}) => h('div', {key: title}, group(title, '',
      h(Field, {
        label: 'Title', name: fieldOf('title', title), ...text(100), defaultValue: opened[fieldOf('title', title)],
        hint: groupsOf(halls).length > 1 ? `These evenings belong to ${listed(groupsOf(halls).map((name) => `“${name}”`))}. A title makes them one show.` : undefined,
      }),
      halls.map(({name}) => h(TimeField, {key: name, label: `“${name.slice(title.length + 2)}” begins`, name: fieldOf('starts', name), first: opened, typed}))))),
    h('div', {class: 'actions'}, h(Submit, {onValues: save, disabled: busy}, 'Save the descriptions'), cancelLink(linkTo(''))), problem),
  question];
}

/** @param {import('./office.js').ViewProps} props */
export const Describe = ({user, mayChange}) => [
  h(Title, {title: 'Describe the events'}),
  mayChange ? loaded(live('old events', readOld, ONCE), ({events}) => (events.length ? h(Form, {user, events}) : empty('All events are described.'))) : empty(NOT_ALLOWED),
];
