// The recent events of a stack, service, task or node.
import { h } from '../dom.js';
import { clock, dateTime, join } from '../format.js';
import { taskUrl } from '../routes.js';
import { useQuery } from '../server.js';
import { Badge, Loaded, Panel, ServiceLink, Table } from './basics.js';

const POLL_MILLIS = 3000;
const LEVELS = {
  failed: 'failed', rejected: 'failed', orphaned: 'failed', down: 'failed', paused: 'warning', waiting: 'warning',
  running: 'ok', settled: 'ok', ready: 'ok', deploy: 'busy',
};

function subject(event) {
  if (event.type === 'task') return h('a', { href: taskUrl(event.service, event.id) }, event.name);
  return event.type === 'service' ? h(ServiceLink, { name: event.name }) : `${event.type} ${event.name}`;
}

/** `filter` has one of the keys stack, service, node and id. */
export function Events({ filter }) {
  const query = useQuery('events', filter, { every: POLL_MILLIS });
  return h(Panel, { title: 'Events', aside: 'Newest first' }, h(Loaded, { query }, events => h(Table, {
    kind: 'events',
    rows: events,
    rowKey: event => event.key,
    empty: 'No recent events. Managers keep events for one hour.',
    columns: [
      { title: 'Object', kind: 'name', cell: subject },
      { title: 'Event', kind: 'state', cell: event => h(Badge, { health: { level: LEVELS[event.action] ?? 'idle', state: event.action } }) },
      { title: 'Time', kind: 'short', cell: event => h('time', { title: dateTime(event.at) }, clock(event.at)) },
      { title: 'Details', kind: 'wide', cell: event => join(event.message, event.caller && `caller: ${event.caller}`) },
    ],
  })));
}
