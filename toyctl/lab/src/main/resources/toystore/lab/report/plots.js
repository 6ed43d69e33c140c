// Draws each Plot (see Plot.java) of a report with uPlot.

/** @typedef {{name: string, area: boolean, values: (number | null)[]}} Curve */
/** @typedef {{x: number[], labels: string[], logarithmic: boolean, marks: number[], curves: Curve[]}} Plot */

const uPlot = Reflect.get(window, 'uPlot');
// The bars below a plot have the same margins (the class "plot" in ReportPage.java).
const LEFT = 56;
const RIGHT = 24;
const LINES = [
  { stroke: colour('curve') },
  { stroke: colour('text'), dash: [9, 5] },
  { stroke: colour('fault'), dash: [2, 4] },
];

/** @param {string} name */
function colour(name) {
  return () => getComputedStyle(document.body).getPropertyValue(`--${name}`);
}

/** @param {number} ms */
function duration(ms) {
  return ms < 1000 ? `${ms} ms` : `${ms / 1000} s`;
}

/**
 * @param {(value: number) => string} format
 * @returns {(chart: unknown, ticks: (number | null)[]) => string[]}
 */
function labelled(format) {
  return (_, ticks) => ticks.map((tick) => (tick === null ? '' : format(tick)));
}

/** @param {Plot} plot */
function horizontal({ x, labels }) {
  if (labels.length > 0) {
    return { splits: () => x, values: () => labels };
  }
  const length = x[x.length - 1] - x[0];
  const [unit, ms] = length >= 600_000 ? ['min', 60_000] : length >= 10_000 ? ['s', 1000] : ['ms', 1];
  const incrs = [1, 10, 100, 1000, 10_000].flatMap((power) => [1, 2, 5].map((n) => n * power * ms));
  return { incrs, space: 70, values: labelled((time) => `${time / ms} ${unit}`) };
}

/**
 * @param {HTMLElement} container
 * @param {Plot} plot
 */
function draw(container, plot) {
  const overTime = plot.labels.length === 0;
  const largest = Math.max(0.1, ...plot.curves.flatMap((curve) => curve.values.map(Number)));
  const decades = Math.max(1, Math.ceil(Math.log10(largest)));
  const powers = Array.from({ length: decades + 1 }, (_, exponent) => 10 ** exponent);
  const axis = { stroke: colour('text'), grid: { stroke: colour('rule'), width: 0.5 }, ticks: { show: false } };
  const lines = plot.curves.filter((curve) => !curve.area);
  const size = () => ({ width: container.clientWidth, height: overTime ? 160 : 230 });
  const options = {
    ...size(),
    padding: [8, RIGHT, 0, 0],
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: { time: false, range: overTime ? undefined : [-0.5, plot.x.length - 0.5] },
      y: plot.logarithmic ? { distr: 3, range: [1, 10 ** decades] } : { range: [0, 1.05 * largest] },
    },
    axes: [
      { ...axis, size: 24, ...horizontal(plot) },
      {
        ...axis,
        size: LEFT,
        ...(plot.logarithmic && { splits: () => powers, filter: () => powers, values: labelled(duration) }),
      },
    ],
    series: [
      {},
      ...plot.curves.map((curve) => ({
        ...(curve.area ? { fill: colour('area'), width: 0 } : { ...LINES[lines.indexOf(curve)], width: 2 }),
        ...(overTime && { paths: uPlot.paths.stepped({ align: 1, alignGaps: 1 }) }),
        points: { show: !overTime },
      })),
    ],
  };
  const chart = new uPlot(options, [plot.x, ...plot.curves.map((curve) => curve.values)], container);
  for (const position of plot.marks) {
    const mark = chart.over.appendChild(document.createElement('i'));
    mark.className = 'mark';
    mark.style.left = `${100 * position}%`;
  }
  // A plot in a folded section gets its width when the reader opens the section.
  new ResizeObserver(() => requestAnimationFrame(() => chart.setSize(size()))).observe(container);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => chart.redraw());
}

for (const container of document.querySelectorAll('div')) {
  if (container.dataset.plot) {
    draw(container, JSON.parse(container.dataset.plot));
  }
}
