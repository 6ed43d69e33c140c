// Draws the dashboard that draw.py has put into window.dashboard.
// @ts-nocheck: these packages and their types exist only where draw.py has installed them.
import '@fontsource-variable/inter';
import {
  createDataFrame, createTheme, dateTime, getDisplayProcessor, getDisplayValueAlignmentFactors,
  getFieldDisplayValues, ThemeContext,
} from '@grafana/data';
import {BigValue, GlobalStyles, PanelChrome, TimeSeries, VizRepeater} from '@grafana/ui';
import {createElement as h} from 'react';
import {createRoot} from 'react-dom/client';

const {title, panels, times, layout} = window.dashboard;
const GAP = 8;
const FONT = '"Inter Variable"';
const theme = createTheme({colors: {mode: 'dark'}, typography: {fontFamily: FONT}});
const range = {from: dateTime(times.start * 1000), to: dateTime(times.end * 1000)};
const steps = Array.from({length: (times.end - times.start) / times.step + 1},
  (_, index) => times.start + index * times.step);

/** The settings of one series: the defaults of its panel, and the overrides that match. */
function settings({fieldConfig}, {name, refId}) {
  const config = {...structuredClone(fieldConfig.defaults), displayNameFromDS: name};
  for (const {matcher, properties} of fieldConfig.overrides) {
    if (matcher.options === {byName: name, byFrameRefID: refId}[matcher.id]) {
      Object.assign(config, Object.fromEntries(properties.map(({id, value}) => [id, value])));
    }
  }
  if (config.thresholds) {
    config.thresholds.steps[0].value = -Infinity;
  }
  return config;
}

/** Each frame has a value for every step. It is null where a series has none, which draws a gap. */
function frames(panel) {
  return panel.series.map((series, frameIndex) => {
    const points = new Map(series.points);
    const values = steps.map(at => Number(points.get(at)?.replace('Inf', 'Infinity')));
    const frame = createDataFrame({
      fields: [
        {name: 'Time', type: 'time', values: steps.map(at => at * 1000)},
        {name: 'Value', type: 'number', config: settings(panel, series),
          values: values.map(value => Number.isNaN(value) ? null : value)},
      ],
    });
    frame.fields.forEach((field, fieldIndex) => {
      field.state = {seriesIndex: frameIndex, origin: {frameIndex, fieldIndex}};
      field.display = getDisplayProcessor({field, theme});
    });
    return frame;
  });
}

function stat(panel, width, height) {
  const {options, fieldConfig} = panel;
  const values = getFieldDisplayValues({
    data: frames(panel), fieldConfig, reduceOptions: options.reduceOptions, theme,
    replaceVariables: text => text,
  });
  return h(VizRepeater, {
    width, height, source: values, renderCounter: 0, itemSpacing: 3, autoGrid: true,
    orientation: options.orientation, getValues: () => values,
    getAlignmentFactors: getDisplayValueAlignmentFactors,
    renderValue: ({value, ...size}) =>
      h(BigValue, {...options, ...size, theme, value: value.display, disableWideLayout: !options.wideLayout}),
  });
}

function timeSeries(panel, width, height) {
  if (panel.series.length === 0) {
    const style = {lineHeight: `${height}px`, textAlign: 'center', color: theme.colors.text.secondary};
    return h('div', {style}, panel.fieldConfig.defaults.noValue ?? 'No data');
  }
  return h(TimeSeries, {
    width, height, frames: frames(panel), structureRev: 1, timeZone: 'utc',
    timeRange: {...range, raw: range}, legend: panel.options.legend, options: panel.options,
  });
}

/** One bar for each series, with the text and colour that the panel maps each value to. */
function timelineSketch(panel, width, height) {
  const rows = frames(panel).map(({fields: [, field]}) => {
    const states = [];
    for (const value of field.values) {
      const {text, color} = value === null ? {text: ''} : field.display(value);
      if (states.at(-1)?.text !== text) {
        states.push({text, color, length: 0});
      }
      states.at(-1).length++;
    }
    return h('div', {style: {display: 'flex', flex: 1, fontSize: 12}},
      h('div', {style: {width: 64}}, field.config.displayNameFromDS),
      ...states.map(({text, color, length}) =>
        h('div', {style: {flex: length, background: color, color: 'black', overflow: 'hidden'}}, text)));
  });
  return h('div', {style: {width, height, display: 'flex', flexDirection: 'column', gap: 4}}, ...rows);
}

function positionedPanel(panel) {
  const {x, y, w, h: rows} = panel.gridPos;
  const column = (layout.width - GAP) / 24;
  const content = {stat, 'timeseries': timeSeries, 'state-timeline': timelineSketch}[panel.type];
  return h('div', {style: {position: 'absolute', left: GAP + x * column, top: layout.heading + y * layout.row}},
    h(PanelChrome, {
      title: content === timelineSketch ? `${panel.title} (a sketch, not Grafana's panel)` : panel.title,
      width: w * column - GAP, height: rows * layout.row - GAP,
      padding: content === stat ? 'none' : 'md',
    }, (width, height) => content(panel, width, height)));
}

const heading = h('div',
  {style: {position: 'absolute', inset: '0 16px auto', display: 'flex', justifyContent: 'space-between',
    fontSize: 18, lineHeight: `${layout.heading}px`}},
  h('b', null, title),
  h('span', {style: {color: theme.colors.text.secondary}},
    'Drawn with @grafana/ui from a real Prometheus, not by a Grafana server'));

// The panels measure their texts, so they need the font first.
document.fonts.load(`12px ${FONT}`).then(() =>
  createRoot(document.getElementById('root')).render(
    h(ThemeContext.Provider, {value: theme}, h(GlobalStyles), heading, ...panels.map(positionedPanel))));
