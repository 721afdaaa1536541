// Nodes as cards, with their usage and tasks.
import { h } from '../dom.js';
import { count, join } from '../format.js';
import { nodeUrl } from '../routes.js';
import { Badge } from './basics.js';
import { TaskGrid } from './tasks.js';
import { Meters } from './usage.js';

/** With more tasks on any node, all tiles lose their labels, so that the cards stay small and alike. */
const LABELED_TASKS = 24;

export const nodeRole = node => (node.leader ? 'manager, leader' : node.role);

export function capacity(nodes) {
  const sum = field => nodes.reduce((total, node) => total + (node.state === 'down' ? 0 : node[field]), 0);
  return { cpus: sum('cpus'), memory: sum('memory') };
}

export function NodeCards({ nodes, usage }) {
  const dense = nodes.some(node => node.tasks.length > LABELED_TASKS);
  return h('div.nodes', nodes.map(node => h('article.card.node', { key: node.id, 'aria-label': node.name },
    h('div.title', h('h3', h('a', { href: nodeUrl(node.id) }, node.name)), h(Badge, { health: node.health })),
    h('p.faint', join(nodeRole(node), node.address, count(node.tasks.length, 'task'))),
    h(Meters, { current: usage.of(`node/${node.id}`), cpus: node.cpus, memory: node.memory }),
    h(TaskGrid, { tasks: node.tasks, dense }))));
}
