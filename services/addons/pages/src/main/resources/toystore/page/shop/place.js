// Shows the customer's position in a queue and the turn: in the basket, above the page, and in the tab's title.

import {basket, finish, payBy, secondsLeft} from './checkout.js';
import {announce, Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {counted, duration, hourAndMinute, quantity} from '../common/format.js';
import {offerOf} from './offers.js';
import {Opening} from './sale.js';

const TITLE = document.title;

/** The id of the checkout whose customer is asked whether to leave. */
let leaving = '';
/** Identifies the news that the page last announced to a screen reader. */
let told = '';

/** @param {number} ahead */
const othersAhead = (ahead) => (ahead === 0 ? 'Nobody is ahead of you.' : `At most ${counted(ahead, 'person is', 'people are')} ahead of you.`);

export function Position() {
  const {key, lines, place: position, step} = basket();
  const offer = offerOf(lines[0].name);
  /** @type {(text: string, onPress: () => void, style?: string) => unknown} */
  const button = (text, onPress, style) => h(Button, {key: text, class: style, disabled: Boolean(step), onPress}, text);
  /** @type {(id: string, spoken: string) => void} */
  const ask = (id, spoken) => {
    leaving = id;
    announce(spoken);
  };
  return position && [
    h('div', {class: 'position'}, position.ahead === undefined
      ? [h('strong', {}, 'You are in the draw'),
        h('p', {}, offer?.state === 'upcoming' ? h(Opening, {offer}) : 'Your position will appear in a moment.'),
        h('p', {class: 'note'}, 'At the opening, a draw gives you your position. Coming early or reloading gives no advantage.')]
      : [h('strong', {class: 'number'}, `Your position: ${quantity(position.ahead + 1)}`),
        h('p', {}, othersAhead(position.ahead)),
        offer?.status === 'sold_out' && h('p', {class: 'note'}, 'All is sold. Your turn comes only if something is returned.')]),
    leaving === position.id && h('p', {class: 'problem'}, 'If you leave, your position is lost for good.'),
    h('div', {class: 'buttons'}, leaving === position.id
      ? [button('Stay', () => ask('', 'You stay in the queue.')), button('Give up my position', () => finish(key, 'release'), 'quiet')]
      : button('Leave the queue', () => ask(position.id, 'If you leave, your position is lost for good. Stay, or give up your position?'), 'quiet')),
  ];
}

/** @return {string | undefined} the customer's state in a few words, if it concerns a queue */
export function headline() {
  const {place: position, reservation} = basket();
  if (reservation?.turn) {
    return payBy() ? `Your turn! Pay by ${hourAndMinute(payBy())}` : 'Your turn!';
  }
  return position && (position.ahead === undefined ? 'In the draw' : `Position ${quantity(position.ahead + 1)} in the queue`);
}

/** Keeps the title up to date. Announces the first position and the turn, but not each step forward. */
export function tellOfQueue() {
  const {place: position, reservation} = basket();
  const title = headline() ? `${headline()} – ${TITLE}` : TITLE;
  if (document.title !== title) {
    document.title = title;
  }
  const seconds = secondsLeft();
  const [news, text] = reservation?.turn && seconds ? [`turn ${reservation.id}`, `It is your turn. Pay within ${duration(1000 * seconds)}.`]
    : position?.ahead !== undefined ? [`position ${position.id}`, `You have a position in the queue. ${othersAhead(position.ahead)}`] : [told, ''];
  // A screen reader ignores a hidden tab.
  if (news !== told && !document.hidden) {
    told = news;
    announce(text);
  }
}
