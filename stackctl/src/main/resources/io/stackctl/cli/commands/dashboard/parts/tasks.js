// Tasks as a table and as a grid of tiles.
import { h, useState } from '../dom.js';
import { join } from '../format.js';
import { taskUrl } from '../routes.js';
import { Badge, NodeLink, Table, Time, withCode } from './basics.js';
import { usageColumns } from './usage.js';

const LEVELS = { running: 'ok', starting: 'busy', waiting: 'warning', stopping: 'idle', unknown: 'failed', failed: 'failed', ended: 'idle' };
const STEPS = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

export const taskHealth = task => ({ level: LEVELS[task.look], state: task.state });

const troubled = task => Number(task.look !== 'running' || Boolean(task.why));

/** Without `usage`, the table lists tasks that have ended, in the given order. */
export function TaskTable({ tasks, usage, empty, withoutNode }) {
  return h(Table, {
    kind: 'tasks',
    rows: usage ? [...tasks].sort((a, b) => troubled(b) - troubled(a)) : tasks,
    rowKey: task => task.id,
    empty,
    columns: [
      { title: 'Task', kind: 'name', cell: task => [h('a', { href: taskUrl(task.service, task.id) }, task.name), task.outdated && h('span.tag', 'outdated')] },
      { title: 'State', kind: 'state', cell: task => h(Badge, { health: taskHealth(task) }) },
      ...(withoutNode ? [] : [{ title: 'Node', kind: 'short', cell: task => task.node && h(NodeLink, { id: task.node }) }]),
      { title: 'Changed', kind: 'short', cell: task => h(Time, { at: task.since }) },
      { title: 'Details', kind: 'wide', cell: task => withCode(task.why) },
      ...(usage ? usageColumns(usage, task => `task/${task.id}`) : []),
    ],
  });
}

/** The grid is one stop for the Tab key; the arrow keys move within it. */
export function TaskGrid({ tasks, dense }) {
  const [focused, setFocused] = useState();
  const stop = tasks.some(task => task.id === focused) ? focused : tasks[0]?.id;
  function move(event) {
    if (!STEPS[event.key] || event.altKey || event.metaKey) return;
    event.preventDefault();
    const next = event.target[STEPS[event.key] > 0 ? 'nextElementSibling' : 'previousElementSibling'];
    next?.focus();
    if (next) setFocused(next.dataset.id);
  }
  return h('div.tiles', { class: dense && 'dense', role: 'group', 'aria-label': 'Tasks', onKeyDown: move },
    tasks.map(task => h('a.task', {
      key: task.id,
      class: `${task.look} ${LEVELS[task.look]}`,
      href: taskUrl(task.service, task.id),
      title: join(task.name, task.state, task.why),
      'aria-label': `${task.name}, ${task.state}`,
      'data-id': task.id,
      tabIndex: task.id === stop ? 0 : -1,
    }, !dense && task.name)));
}
