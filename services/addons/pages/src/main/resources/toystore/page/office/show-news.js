// Says what others have changed in a show since its form was first opened, which can be days ago.

import {rowsOf} from './show-plan.js';

/** @typedef {import('./parts.js').Values} Values */

const OF_SHOW = {title: 'title', limit: 'limit', queue: 'queue', opens_at: 'opening', 'pass-price': 'price of a pass', passes: 'number of passes'};
const OF_EVENING = {starts: 'beginning', closes: 'close', places: 'seats', guests: 'seats for guests', note: 'note'};

/** @param {string} value */
const quoted = (value) => (value ? `“${value.replace(/^([\d-]{10})T/, '$1 ')}”` : 'none');

/**
 * @param {Values} first what the form had at first
 * @param {Values} typed
 * @param {Values} present what a new form would have. Its rows can have other numbers
 * @return {string[]}
 */
export function newsOf(first, typed, present) {
  /** @type {(label: string, field: string, presentField: string) => string[]} */
  const compare = (label, field, presentField) => {
    const differs = first[`${field}-differs`];
    const [before, wanted, now] = [first[field] || differs, typed[field] || differs, present[presentField] || present[`${presentField}-differs`]].map((value = '') => value.trim());
    return now === before || now === wanted ? []
      : [`Since you opened this form, somebody has changed the ${label} to ${quoted(now)}. ${wanted === before ? 'That stays.' : `You now change that to ${quoted(wanted)}.`}`];
  };
  /** @type {(key: string, noun: string, labels: Record<string, string>) => string[]} */
  const compareRows = (key, noun, labels) => rowsOf(first, key).filter((i) => first[`${key}-${i}`]).flatMap((i) => {
    const row = rowsOf(present, key).find((k) => present[`${key}-${k}`] === first[`${key}-${i}`]);
    return row === undefined ? [`A new form would no longer have ${noun} ${i + 1}. It is past, renamed or gone, so its row may have no effect.`]
      : Object.entries(labels).flatMap(([field, label]) => compare(`${label} of ${noun} ${i + 1}`, `${field}-${i}`, `${field}-${row}`));
  });
  const shares = Object.keys(first).filter((field) => field.startsWith('part-')).flatMap((field) => {
    const same = Object.keys(present).find((other) => other.startsWith('part-') && present[other] === first[field]);
    return same ? compare(`seats of ${quoted(first[field])}`, field.replace('part', 'share'), same.replace('part', 'share')) : [];
  });
  return [
    ...Object.entries(OF_SHOW).flatMap(([field, label]) => compare(label, field, field)),
    ...compareRows('hall', 'evening', OF_EVENING), ...shares, ...compareRows('kind', 'kind', {price: 'price'}),
  ];
}
