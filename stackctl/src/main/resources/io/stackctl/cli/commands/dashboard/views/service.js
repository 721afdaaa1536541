// The page of a service.
import { ActionButton, restart, rollBack, scale } from '../actions.js';
import { Fragment, h } from '../dom.js';
import { bytes, count, join } from '../format.js';
import { needsAttention, useCluster } from '../model.js';
import { Facts, Heading, Loaded, Missing, Panel, Tabs, Time } from '../parts/basics.js';
import { Events } from '../parts/events.js';
import { Logs } from '../parts/logs.js';
import { ServiceProblem, recommendsRollback, remedies } from '../parts/problems.js';
import { Networks, Schedules, Volumes } from '../parts/resources.js';
import { Revisions } from '../parts/revisions.js';
import { Ports, Replicas, betweenVersions } from '../parts/services.js';
import { TaskTable } from '../parts/tasks.js';
import { UsageCharts, useUsage } from '../parts/usage.js';
import { serviceUrl, stackUrl } from '../routes.js';
import { useQuery } from '../server.js';

const POLL_MILLIS = 3000;

const resources = (cpus, memory) => join(cpus > 0 && count(cpus, 'CPU'), memory > 0 && bytes(memory));

const Settings = ({ service, details }) => h(Facts, {
  facts: [
    ['Image', h('code', service.image)],
    ['Mode', service.mode],
    ['Ports', service.published.length > 0 && h(Ports, { service })],
    ['Updates', !service.job && `${details.parallelism || 'all'} at a time, ${details.order.replace('_', '-')}, ${details.onFailure} on failure`],
    ['Limits per task', resources(details.cpuLimit, details.memoryLimit)],
    ['Reservations per task', resources(details.cpuReservation, details.memoryReservation)],
    ['Constraints', details.constraints.join(', ')],
    ['Secrets', details.secrets.join(', ')],
    ['Configs', details.configs.join(', ')],
    ['Created', h(Time, { at: details.created })],
    ['Last changed', h(Time, { at: details.changed })],
    ['ID', h('code', service.id)],
  ],
});

function Summary({ service }) {
  const { name, tasks, health } = service;
  const usage = useUsage(`service/${name}`);
  const query = useQuery('service', { service: name }, { every: POLL_MILLIS });
  const ended = query.data?.ended ?? [];
  return h(Fragment,
    (needsAttention(service) || betweenVersions(service) || health.reason) && h(ServiceProblem, { service, own: true }),
    h(Panel, { title: 'Tasks' }, h(TaskTable, { tasks, usage, empty: 'No task is running.' })),
    (tasks.length > 0 || usage.series.length > 0) && h(UsageCharts, { usage, tasks }),
    h(Schedules, { services: [service] }),
    ended.length > 0 && h(Panel, { title: 'Ended tasks', aside: 'Newest first' }, h(TaskTable, { tasks: ended })),
    h(Panel, { title: 'Settings' }, h(Loaded, { query }, details => h(Settings, { service, details }))),
    h('div.pair', h(Volumes, { belongs: volume => volume.services.includes(name) }), h(Networks, { services: [service] })));
}

export function ServiceView({ name, tab }) {
  const cluster = useCluster();
  const service = cluster.service(name);
  if (!service) return h(Missing, { title: `No service named ${name}` }, 'It was removed, or you do not have access to it.');
  const stack = cluster.stack(service.stack);
  const tabs = { '': 'Summary', logs: 'Logs', ...(service.stack && { revisions: 'Revisions' }), events: 'Events' };
  const current = Object.hasOwn(tabs, tab) ? tab : '';
  // The summary shows the remedies next to the problem.
  const offered = current === '' && remedies(service, stack).length > 0;
  return h(Fragment,
    h(Heading, {
      trail: service.stack ? [[service.stack, stackUrl(service.stack)]] : [],
      kind: 'Service',
      title: name,
      health: service.health,
      summary: [service.image, ' · ', h(Replicas, { service })],
    },
    service.scales && h(ActionButton, { action: scale(service, stack) }),
    h(ActionButton, { action: restart(service, stack) }),
    service.undo && !offered && h(ActionButton, { action: rollBack(service, stack), primary: recommendsRollback(service) })),
    h(Tabs, { tabs, current, url: other => serviceUrl(name, other) }),
    current === '' && h(Summary, { service }),
    current === 'logs' && h(Logs, { source: { of: name }, tasks: service.tasks }),
    current === 'revisions' && h(Revisions, { stack }),
    current === 'events' && h(Events, { filter: { service: name } }));
}
