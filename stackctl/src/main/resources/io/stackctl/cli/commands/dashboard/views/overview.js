// The whole cluster: what needs attention, then the stacks, then the nodes.
import { Fragment, h, useState } from '../dom.js';
import { count, join } from '../format.js';
import { groupBy, needsAttention, useCluster } from '../model.js';
import { Badge, Empty, Heading } from '../parts/basics.js';
import { NodeCards } from '../parts/nodes.js';
import { Problems } from '../parts/problems.js';
import { HealthBar, ServiceTable, healthSummary } from '../parts/services.js';
import { useUsage } from '../parts/usage.js';
import { stackUrl } from '../routes.js';

function headline({ services, nodes, otherProblems }) {
  const others = [...groupBy(otherProblems, 'category')].map(([category, items]) => [items, category === 'workload' ? 'stack' : category]);
  const troubled = [[services, 'service'], [nodes, 'node'], ...others]
    .map(([items, noun]) => [items.filter(needsAttention).length, noun])
    .filter(([number]) => number);
  if (troubled.length) {
    const verb = troubled.length === 1 && troubled[0][0] === 1 ? 'needs' : 'need';
    return `${troubled.map(([number, noun]) => count(number, noun)).join(' and ')} ${verb} attention`;
  }
  const busy = services.filter(service => service.health.level === 'busy').length;
  if (busy) return `${count(busy, 'service')} ${busy === 1 ? 'is' : 'are'} changing`;
  return services.length ? 'All services have converged' : 'The cluster is ready';
}

const StackCard = ({ stack, services, usage }) => h('section.card.stack', { 'aria-label': stack.name || 'Standalone services' },
  h('header',
    h('div.title',
      h('h3', stack.name ? h('a', { href: stackUrl(stack.name) }, stack.name) : 'Standalone services'),
      h(Badge, { health: stack.health }),
      stack.revision && h('span.faint', `revision ${stack.revision}`)),
    h('div.summary', h('span.faint', healthSummary(stack.services)), h(HealthBar, { services: stack.services }))),
  h(ServiceTable, { services, usage }));

const NothingDeployed = () => h('section.card.blank',
  h('h2', 'No services yet'),
  h('p.faint', 'Deploy a stack, and it appears here.'),
  h('pre.excerpt', 'stackctl deploy -c app.yml app'));

export function Overview() {
  const cluster = useCluster();
  const usage = useUsage('cluster');
  const [filter, setFilter] = useState('');
  const needle = filter.trim().toLowerCase();
  const matches = (...texts) => texts.some(text => text.toLowerCase().includes(needle));
  const stacks = cluster.stacks
    .map(stack => ({ stack, services: stack.services.filter(service => matches(service.name, service.image, service.health.state)) }))
    .filter(({ services }) => services.length || !needle);
  const nodes = cluster.nodes
    .map(node => (matches(node.name) ? node : { ...node, tasks: node.tasks.filter(task => matches(task.name)) }))
    .filter(node => node.tasks.length || matches(node.name));
  const summary = join(
    count(cluster.stacks.filter(stack => stack.name).length, 'stack'),
    count(cluster.services.length, 'service'),
    count(cluster.tasks.length, 'task'),
    cluster.nodes.length > 0 && count(cluster.nodes.length, 'node'));
  return h(Fragment,
    h(Heading, { title: headline(cluster), summary },
      cluster.services.length > 0 && h('input', {
        type: 'search',
        'aria-label': 'Filter',
        placeholder: 'Filter services, tasks and nodes',
        value: filter,
        onInput: event => setFilter(event.target.value),
      })),
    h(Problems, {
      services: stacks.flatMap(({ services }) => services),
      nodes: cluster.nodes.filter(node => matches(node.name)),
      others: cluster.otherProblems.filter(problem => matches(problem.name)),
    }),
    !cluster.stacks.length && h(NothingDeployed),
    stacks.length > 0 && h('h2.section', 'Stacks'),
    stacks.map(({ stack, services }) => h(StackCard, { key: stack.name, stack, services, usage })),
    nodes.length > 0 && h(Fragment, h('h2.section', 'Nodes'), h(NodeCards, { nodes, usage })),
    needle && !stacks.length && !nodes.length && h(Empty, `Nothing matches “${filter.trim()}”.`));
}
