// Values over time, drawn by uPlot (a global variable, because its compact build is no module).

import {Component, h} from '../preact.js';

const HEIGHT = 130;
/** The shortest time that a chart shows, in seconds. */
const MIN_SPAN_S = 30;
const dark = matchMedia('(prefers-color-scheme: dark)');

const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

/** The values without neighbours, which no line connects. They are drawn as points. */
const alone = ({data: [, values]}) =>
  values.flatMap((value, i) => (value != null && values[i - 1] == null && values[i + 1] == null ? [i] : []));

/**
 * Properties: `label`, `summary` (the newest value in words), `times` in seconds since 1970,
 * `values`, `format`, which writes a value, and `marks`: {timeMs, text} for each vertical line.
 */
export class Chart extends Component {
  #plot = null;
  #width = new ResizeObserver(() => this.#plot?.setSize(this.#size()));
  #redraw = () => { this.#remove(); this.#draw(); };

  componentWillUpdate({times, values}) {
    this.#plot?.setData([times, values]);
  }

  componentDidMount() {
    this.#draw();
    this.#width.observe(this.base.querySelector('.plot'));
    dark.addEventListener('change', this.#redraw);
  }

  componentWillUnmount() {
    dark.removeEventListener('change', this.#redraw);
    this.#width.disconnect();
    this.#remove();
  }

  #remove() {
    this.#plot?.destroy();
    this.#plot = null;
  }

  #size() {
    return {width: this.base.querySelector('.plot').clientWidth, height: HEIGHT};
  }

  #drawMarks(plot) {
    const {ctx, bbox} = plot;
    ctx.save();
    ctx.strokeStyle = ctx.fillStyle = colour('--soft');
    ctx.setLineDash([3 * devicePixelRatio, 3 * devicePixelRatio]);
    ctx.font = `${11 * devicePixelRatio}px ${getComputedStyle(document.body).fontFamily}`;
    ctx.textBaseline = 'top';
    // The marks begin with the newest one. An older one gets no text where it would cover a newer one.
    let free = bbox.left + bbox.width;
    for (const {timeMs, text} of this.props.marks) {
      const x = Math.round(plot.valToPos(timeMs / 1000, 'x', true));
      if (x >= bbox.left && x <= bbox.left + bbox.width) {
        ctx.beginPath();
        ctx.moveTo(x, bbox.top);
        ctx.lineTo(x, bbox.top + bbox.height);
        ctx.stroke();
        const gap = 4 * devicePixelRatio;
        const width = ctx.measureText(text).width + 2 * gap;
        const right = x + width <= free;
        if (right || free === bbox.left + bbox.width) {
          ctx.textAlign = right ? 'left' : 'right';
          ctx.fillText(text, right ? x + gap : x - gap, bbox.top);
        }
        free = right ? x : x - width;
      }
    }
    ctx.restore();
  }

  #draw() {
    const {times, values, format} = this.props;
    const axis = {stroke: colour('--soft'), grid: {stroke: colour('--line'), width: 1}, ticks: {show: false}, font: `11px ${getComputedStyle(document.body).fontFamily}`};
    this.#plot = new uPlot({
      ...this.#size(),
      legend: {show: false},
      cursor: {show: false},
      hooks: {draw: [(plot) => this.#drawMarks(plot)]},
      scales: {
        x: {range: ({data: [times]}) => [Math.min(times[0], times.at(-1) - MIN_SPAN_S), times.at(-1)]},
        y: {range: (plot, min, max) => [0, Math.max(max * 1.35, 1)]},
      },
      axes: [
        {...axis, grid: {show: false}, size: 24, space: 90, values: '{HH}:{mm}:{ss}'},
        {...axis, size: 52, space: 34, values: (plot, ticks) => ticks.map(format)},
      ],
      series: [{}, {stroke: colour('--accent'), width: 1.75, points: {show: true, size: 4, fill: colour('--accent'), filter: alone}}],
    }, [times, values], this.base.querySelector('.plot'));
  }

  render({label, summary}) {
    return h('figure', {class: 'chart'},
      h('figcaption', {}, h('span', {}, label), ' ', h('strong', {class: 'number'}, summary)),
      h('div', {class: 'plot', 'aria-hidden': 'true'}));
  }
}
