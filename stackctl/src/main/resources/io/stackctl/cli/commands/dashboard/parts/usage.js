// CPU and memory usage: charts, meters and table columns.
import { h } from '../dom.js';
import { bytes, count, percent } from '../format.js';
import { useCluster } from '../model.js';
import { useQuery } from '../server.js';

const POLL_MILLIS = 2000;

/** A longer pause between two samples is drawn as a gap. */
const GAP_MILLIS = 10_000;
const WIDTH = 300;
const HEIGHT = 60;

/** `key` selects the history, such as 'cluster' or 'service/shop_web'. `of` returns the current usage of any key. */
export function useUsage(key) {
  const { data, error } = useQuery('usage', { of: key }, { every: POLL_MILLIS });
  return { key, series: [], silent: {}, ...data, error, of: other => data?.current[other] };
}

export function usageColumns(usage, keyOf) {
  const cell = format => row => {
    const current = usage.of(keyOf(row));
    return current && format(current);
  };
  return [
    { title: 'CPU', kind: 'number', cell: cell(current => percent(current.cpu)) },
    { title: 'Memory', kind: 'number', cell: cell(current => bytes(current.memory)) },
  ];
}

const CPU = { name: 'CPU', field: 'cpu', format: percent, formatTotal: cpus => count(cpus, 'CPU'), least: 0.05 };
const MEMORY = { name: 'Memory', field: 'memory', format: bytes, formatTotal: bytes, least: 1 << 20 };

function Meter({ name, field, format, formatTotal, current, total }) {
  const value = current?.[field];
  const share = value && total ? Math.min(1, value / total) : 0;
  return h('div.meter',
    h('span.faint', name),
    h('span', value === undefined ? '–' : format(value), total > 0 && h('span.faint', ` of ${formatTotal(total)}`)),
    h('div.bar', h('i', { class: share > 0.9 ? 'warning' : 'busy', style: { width: `${100 * share}%` } })));
}

export const Meters = ({ current, cpus, memory }) => [
  h(Meter, { ...CPU, current, total: cpus }),
  h(Meter, { ...MEMORY, current, total: memory }),
];

/** Splits the series at its gaps. */
function segments(series) {
  const found = [];
  series.forEach((sample, index) => {
    if (!index || sample.at - series[index - 1].at > GAP_MILLIS) found.push([]);
    found.at(-1).push(sample);
  });
  return found;
}

function Chart({ name, field, format, formatTotal, least, total, usage }) {
  const { series, window: span } = usage;
  const current = usage.of(usage.key)?.[field];
  const at = current === undefined ? usage.at : series.at(-1).at;
  const peak = Math.max(0, ...series.map(sample => sample[field]));
  const top = Math.max(least, peak * 1.2);
  // The axis grows to the whole window, so that the first samples are visible.
  const shown = Math.min(span, Math.max(60_000, Math.ceil((at - (series[0]?.at ?? at)) / 60_000) * 60_000));
  const x = sample => (WIDTH * (1 - (at - sample.at) / shown)).toFixed(1);
  const y = sample => (HEIGHT * (1 - sample[field] / top)).toFixed(1);
  return h('figure.card.chart',
    h('figcaption',
      h('span.faint', name),
      h('strong', current === undefined ? '–' : format(current)),
      total > 0 && h('span.faint', `of ${formatTotal(total)}`)),
    h('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', role: 'img', 'aria-label': `${name}, peak ${format(peak)}` },
      segments(series).map(segment => {
        const line = segment.map(sample => `${x(sample)},${y(sample)}`).join(' ');
        return [
          h('polygon', { points: `${x(segment[0])},${HEIGHT} ${line} ${x(segment.at(-1))},${HEIGHT}` }),
          h('polyline', { points: line }),
        ];
      })),
    h('p.axis', series.length
      ? [h('span', `Last ${shown / 60_000} min`), h('span', `Peak ${format(peak)}`)]
      : h('span', 'No samples yet')));
}

/** `tasks` are the tasks that the charts cover; `cpus` and `memory` are the capacity, if there is one. */
export function UsageCharts({ usage, tasks, cpus, memory }) {
  const cluster = useCluster();
  const silent = Object.entries(usage.silent).filter(([id]) => tasks.some(task => task.node === id));
  const note = usage.error ?? (silent.length > 0
    && `No usage from ${silent.map(([id]) => cluster.node(id)?.name ?? id).join(', ')}: ${silent[0][1]}`);
  return h('section.charts', { 'aria-label': 'Usage' },
    h(Chart, { ...CPU, total: cpus, usage }),
    h(Chart, { ...MEMORY, total: memory, usage }),
    note && h('p.faint', note));
}
