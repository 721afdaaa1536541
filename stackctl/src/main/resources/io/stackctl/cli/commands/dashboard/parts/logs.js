// A live log with search, pause and a filter by task.
import { useConnected } from '../connection.js';
import { h, useEffect, useLayoutEffect, useRef, useState } from '../dom.js';
import { clock, count, naturally, withoutColors } from '../format.js';
import { useCluster } from '../model.js';
import { useVisible } from '../server.js';

const KEPT_LINES = 2000;
const KEPT_WARNINGS = 3;
const RENDER_MILLIS = 150;
const SOURCE_COLORS = 5;

/** Follows a log. `received` counts all lines, including those that are no longer kept. */
function useLog(query, attempt) {
  const [log, setLog] = useState({ lines: [], warnings: [], received: 0 });
  const numbers = useRef(0);
  const visible = useVisible();
  useEffect(() => {
    if (!visible) return undefined;
    const state = { lines: [], warnings: [], ended: false };
    let timer;
    const publish = () => {
      timer = undefined;
      // The past lines of each task arrive as a block.
      state.lines = state.lines.sort((a, b) => a.at - b.at).slice(-KEPT_LINES);
      setLog({ ...state, lines: [...state.lines], received: numbers.current });
    };
    const source = new EventSource(`logs?${query}`);
    source.onmessage = event => {
      const line = JSON.parse(event.data);
      if (line.warning) state.warnings = [...new Set([...state.warnings, line.warning])].slice(-KEPT_WARNINGS);
      else state.lines.push({ ...line, text: withoutColors(line.text), number: ++numbers.current });
      timer ??= setTimeout(publish, RENDER_MILLIS);
    };
    // The browser would reconnect and receive the same lines again.
    source.onerror = () => {
      source.close();
      state.ended = true;
      timer ??= setTimeout(publish);
    };
    publish();
    return () => {
      source.close();
      clearTimeout(timer);
    };
  }, [query, attempt, visible]);
  return log;
}

const pattern = search => new RegExp(`(${search.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'i');

const colorOf = name => [...name].reduce((sum, letter) => sum + letter.codePointAt(0), 0) % SOURCE_COLORS;

const Line = ({ line, node, matcher }) => h('div.line',
  h('time', clock(line.at)),
  h('span.source', { class: `color-${colorOf(line.name)}` }, line.name, h('span.faint', ` ${node}`)),
  h('span.stream', { title: line.err ? 'Standard error' : undefined }, line.err && 'err'),
  h('span.text', matcher ? line.text.split(matcher).map((part, index) => (index % 2 ? h('mark', part) : part)) : line.text));

/** The tasks to filter by: the current tasks, and ended tasks that have lines in the log. */
function useChoices(tasks, lines, selected) {
  const kept = useRef();
  const choices = new Map(kept.current?.[0] === selected ? [kept.current] : []);
  for (const line of lines) choices.set(line.task, `${line.name} (ended, ${line.task.slice(0, 6)})`);
  for (const task of tasks) choices.set(task.id, task.name);
  kept.current = choices.has(selected) ? [selected, choices.get(selected)] : undefined;
  return [...choices].sort((a, b) => naturally(a[1], b[1]));
}

/** `source` is { stack } or { of }, with a service or task. Without `tasks`, there is no filter by task. */
export function Logs({ source, tasks }) {
  const cluster = useCluster();
  const [task, setTask] = useState('');
  // The browser keeps the state of a history entry across a reload.
  const [search, setSearch] = useState(history.state?.search ?? '');
  const [frozen, setFrozen] = useState();
  const [attempt, setAttempt] = useState(0);
  const live = useLog(String(new URLSearchParams(task ? { of: task } : source)), attempt);
  const log = frozen ?? live;
  const choices = useChoices(tasks ?? [], live.lines, task);
  const matcher = search && pattern(search);
  const lines = matcher ? log.lines.filter(line => matcher.test(line.text)) : log.lines;

  const pane = useRef();
  const following = useRef(true);
  useLayoutEffect(() => {
    if (following.current) pane.current.scrollTop = pane.current.scrollHeight;
  }, [log, search]);
  const onScroll = ({ target }) => {
    following.current = target.scrollHeight - target.scrollTop - target.clientHeight < 40;
  };
  const onSearch = ({ target }) => {
    setSearch(target.value);
    history.replaceState({ search: target.value }, '');
  };
  const choose = event => {
    setTask(event.target.value);
    setFrozen();
    following.current = true;
  };

  // An outage ends a stream too, so the log is opened again once the page is live.
  const connected = useConnected();
  const interrupted = useRef(false);
  useEffect(() => {
    if (!connected) interrupted.current = true;
    if (!connected || !live.ended || !interrupted.current) return;
    interrupted.current = false;
    setAttempt(before => before + 1);
  }, [connected, live.ended]);

  const activity = live.ended ? 'The log has ended' : 'Following';
  const progress = frozen ? `Paused, ${count(live.received - frozen.received, 'new line')}` : connected ? activity : 'Not live';
  return h('section.card.logs', { 'aria-label': 'Logs' },
    h('header',
      h('input', { type: 'search', 'aria-label': 'Search the log', placeholder: 'Search the log', value: search, onInput: onSearch }),
      tasks && h('select', { 'aria-label': 'Task', value: task, onChange: choose },
        h('option', { value: '' }, 'All tasks'),
        choices.map(([id, name]) => h('option', { key: id, value: id }, name))),
      live.ended && !frozen
        ? h('button', { onClick: () => setAttempt(attempt + 1) }, 'Reload')
        : h('button', { onClick: () => setFrozen(frozen ? undefined : live) }, frozen ? 'Resume' : 'Pause'),
      h('span.faint', `${progress} · ${matcher ? `${lines.length} of ` : ''}${count(log.lines.length, 'line')}`)),
    live.warnings.map(warning => h('p.footnote', warning)),
    matcher && h('p.footnote', `Only the latest ${count(log.lines.length, 'line')} on this page can be searched. For older lines, use stackctl logs.`),
    h('div.pane', { ref: pane, onScroll, tabIndex: 0, role: 'log', 'aria-live': 'off', 'aria-label': 'Log lines' },
      lines.map(line => h(Line, { key: line.number, line, matcher, node: cluster.node(line.node)?.name ?? line.node })),
      !lines.length && h('p.empty', log.lines.length ? 'None of these lines matches the search.' : 'No log lines.')));
}
