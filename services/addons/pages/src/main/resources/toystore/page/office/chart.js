// The chart of sales over time, with the same figures as a sentence and as a table.

import {h} from '../common/elements.js';
import {quantity} from '../common/format.js';
import {newestOrder} from '../common/api.js';
import {now} from './dates.js';
import {live, ONCE} from './live.js';
import {money} from './money.js';
import {loaded, table} from './parts.js';
import {PERIODS} from './periods.js';
import {show} from './view.js';

/** @typedef {import('./periods.js').Period} Period */

/** @type {Period | undefined} */
let chosen;

/** The shortest period that has a sale. */
async function fittingPeriod() {
  const newest = await newestOrder();
  return PERIODS.find(({spanMs}) => !newest || now() - Date.parse(newest.placed_at) < spanMs) ?? PERIODS[0];
}

/**
 * @param {number} most
 * @return {number} a round number that is not smaller, and whose half is whole
 */
function topOf(most) {
  const step = Math.max(2, 10 ** Math.floor(Math.log10(most)));
  return Math.max(2, Math.ceil(most / step) * step);
}

/**
 * @param {Period} period
 * @param {import('./periods.js').Series} series
 */
function plot({each}, {bars, gap}) {
  const best = bars.reduce((most, bar) => (bar.sold > most.sold ? bar : most));
  const top = topOf(best.sold);
  const sold = bars.reduce((sum, bar) => sum + bar.sold, 0);
  const revenue = bars.reduce((sum, bar) => sum + bar.revenue, 0n);
  return h('figure', {class: 'chart'},
    h('figcaption', {},
      sold ? `${quantity(sold)} ordered for ${money(revenue)}, before refunds. Best ${each}: ${best.label}, with ${quantity(best.sold)}.` : 'No sales in this time.',
      gap && h('strong', {}, ` ${gap}`)),
    h('div', {class: 'plot', 'aria-hidden': 'true'},
      h('div', {class: 'scale'}, [top, top / 2, 0].map((units) => h('span', {}, quantity(units)))),
      h('div', {class: 'bars'}, bars.map((bar) => h('div', {title: `${bar.label}: ${quantity(bar.sold)} ordered, ${money(bar.revenue)}`},
        bar.sold > 0 && h('div', {style: {height: `${100 * bar.sold / top}%`}})))),
      h('div', {class: 'times'}, [0, bars.length >> 1, bars.length - 1].map((i) => h('span', {}, bars[i].label)))),
    sold > 0 && h('details', {}, h('summary', {}, 'Show as a table'), table(`Sales in each ${each}`, [
      {title: 'Time', cell: (bar) => bar.label},
      {title: 'Ordered', number: true, cell: (bar) => quantity(bar.sold)},
      {title: 'Revenue', number: true, cell: (bar) => money(bar.revenue)},
    ], bars.filter((bar) => bar.sold > 0))));
}

export function SalesChart() {
  const fitting = chosen ? {data: chosen} : live('period', fittingPeriod, ONCE);
  const shown = fitting.data;
  return h('section', {class: 'card', 'aria-labelledby': 'sales'},
    h('div', {class: 'panel-head'},
      h('h2', {id: 'sales'}, shown ? `Ordered each ${shown.each}` : 'Ordered'),
      h('div', {class: 'switch', role: 'group', 'aria-label': 'Time shown'}, PERIODS.map((period) => h('button', {
        type: 'button', 'aria-pressed': period === shown,
        onClick: () => {
          chosen = period;
          show();
        },
      }, period.title)))),
    h('div', {class: 'room'}, loaded(fitting, (period) => loaded(period.series(), (series) => plot(period, series)))));
}
