// The page of a task, which may have ended.
import { Fragment, h } from '../dom.js';
import { useCluster } from '../model.js';
import { Facts, Heading, Loaded, Missing, NodeLink, Panel, ServiceLink, Time, withCode } from '../parts/basics.js';
import { Events } from '../parts/events.js';
import { Logs } from '../parts/logs.js';
import { Since } from '../parts/problems.js';
import { taskHealth } from '../parts/tasks.js';
import { UsageCharts, useUsage } from '../parts/usage.js';
import { serviceUrl, stackUrl } from '../routes.js';
import { useQuery } from '../server.js';

/** The cluster's stream reports the changes of a live task; polling notices when an ended task is removed. */
const POLL_MILLIS = 10_000;

const Usage = ({ task }) => h(UsageCharts, { usage: useUsage(`task/${task.id}`), tasks: [task] });

function Task({ task, service, alive }) {
  const health = taskHealth(task);
  const stackTrail = service.stack ? [[service.stack, stackUrl(service.stack)]] : [];
  return h(Fragment,
    h(Heading, { trail: [...stackTrail, [service.short, serviceUrl(service.name)]], kind: 'Task', title: task.name, health }),
    task.why && h('article.card.problem', { class: health.level === 'ok' ? 'warning' : health.level }, h('div.cause',
      h('p.reason', withCode(task.why)),
      h(Since, { at: task.since }),
      task.probe.length > 0 && h('pre.excerpt', task.probe.map(line => `health check: ${line}`).join('\n')))),
    h(Panel, { title: 'Details' }, h(Facts, {
      facts: [
        ['Service', h(ServiceLink, { name: service.name })],
        ['Node', task.node ? h(NodeLink, { id: task.node }) : 'not assigned'],
        ['Image', [h('code', task.image), task.outdated && h('span.tag', 'outdated')]],
        ['Addresses', task.addresses.join(', ')],
        ['Created', h(Time, { at: task.created })],
        [alive ? 'State changed' : 'Ended', h(Time, { at: task.since })],
        ['Restarts before it', task.restarts],
        ['Container', task.container && h('code', task.container.slice(0, 12))],
        ['ID', h('code', task.id)],
      ],
    })),
    alive && task.container && h(Usage, { task }),
    task.container && h(Logs, { source: { of: task.id } }),
    h(Events, { filter: { id: task.id } }));
}

export function TaskView({ serviceName, id }) {
  const service = useCluster().service(serviceName);
  const live = service?.tasks.find(task => task.id === id);
  const query = useQuery('task', { service: serviceName, of: id }, { every: POLL_MILLIS, version: JSON.stringify(live) });
  if (!service || query.missing) {
    return h(Missing, { title: 'This task no longer exists' },
      service ? ['It has left the task history of ', h(ServiceLink, { name: serviceName }), '.'] : `There is no service named ${serviceName}.`);
  }
  return h(Loaded, { query }, task => h(Task, { task, service, alive: Boolean(live) }));
}
