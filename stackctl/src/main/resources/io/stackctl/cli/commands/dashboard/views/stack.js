// The page of a stack.
import { Fragment, h } from '../dom.js';
import { join } from '../format.js';
import { useCluster } from '../model.js';
import { Heading, Missing, Panel, Tabs, Time } from '../parts/basics.js';
import { Events } from '../parts/events.js';
import { Logs } from '../parts/logs.js';
import { Problems } from '../parts/problems.js';
import { Networks, Schedules, Volumes } from '../parts/resources.js';
import { Revisions } from '../parts/revisions.js';
import { ServiceTable, healthSummary } from '../parts/services.js';
import { UsageCharts, useUsage } from '../parts/usage.js';
import { stackUrl } from '../routes.js';

const TABS = { '': 'Summary', logs: 'Logs', revisions: 'Revisions', events: 'Events' };

const tasksOf = stack => stack.services.flatMap(service => service.tasks);

function Summary({ stack }) {
  const { name, services } = stack;
  const usage = useUsage(`stack/${name}`);
  const names = new Set(services.map(service => service.name));
  const belongs = volume => volume.stack === name || volume.services.some(user => names.has(user));
  const others = useCluster().otherProblems.filter(problem => problem.stack === name);
  return h(Fragment,
    h(Problems, { services, others }),
    h(Panel, { title: 'Services', aside: healthSummary(services) }, h(ServiceTable, { services, usage })),
    h(UsageCharts, { usage, tasks: tasksOf(stack) }),
    h(Schedules, { services }),
    h('div.pair', h(Volumes, { belongs }), h(Networks, { services })));
}

export function StackView({ name, tab }) {
  const stack = useCluster().stack(name);
  if (!stack) return h(Missing, { title: `No stack named ${name}` }, 'It was removed, or you do not have access to it.');
  const current = Object.hasOwn(TABS, tab) ? tab : '';
  const summary = stack.revision && [join(`Revision ${stack.revision}`, stack.message, stack.author), ' · ', h(Time, { at: stack.at })];
  return h(Fragment,
    h(Heading, { kind: 'Stack', title: name, health: stack.health, summary }),
    h(Tabs, { tabs: TABS, current, url: other => stackUrl(name, other) }),
    current === '' && h(Summary, { stack }),
    current === 'logs' && h(Logs, { source: { stack: name }, tasks: tasksOf(stack) }),
    current === 'revisions' && h(Revisions, { stack }),
    current === 'events' && h(Events, { filter: { stack: name } }));
}
