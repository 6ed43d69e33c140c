// Tells staff that the store was restored, until they acknowledge it.

import {Button} from './controls.js';
import {h} from './elements.js';
import {lostWork} from './lost-work.js';
import {load, save} from './saved.js';

export const LOST_PAUSE_MS = 15_000;

/** @param {{periods?: import('./lost-work.js').LostPeriod[], advice: string, changed: () => void}} props */
export function LostNotice({periods = [], advice, changed}) {
  const text = lostWork(periods, Number(load('lost-work')), Date.now());
  const acknowledge = () => {
    save('lost-work', Math.max(...periods.map(({until_ms}) => until_ms)));
    changed();
  };
  return text && h('div', {class: 'caution actions lost-work', role: 'status'},
    h('p', {}, `${text} ${advice}`), h(Button, {class: 'quiet', onPress: acknowledge}, 'Understood'));
}
