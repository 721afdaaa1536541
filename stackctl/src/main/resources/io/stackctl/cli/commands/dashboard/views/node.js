// The list of nodes, and the page of a node.
import { Fragment, h } from '../dom.js';
import { bytes, count, join } from '../format.js';
import { useCluster } from '../model.js';
import { Empty, Facts, Heading, Missing, Panel } from '../parts/basics.js';
import { Events } from '../parts/events.js';
import { NodeCards, capacity, nodeRole } from '../parts/nodes.js';
import { Problems } from '../parts/problems.js';
import { Volumes } from '../parts/resources.js';
import { TaskTable } from '../parts/tasks.js';
import { UsageCharts, useUsage } from '../parts/usage.js';
import { nodesUrl } from '../routes.js';

export function NodesView() {
  const { nodes, tasks } = useCluster();
  const usage = useUsage('cluster');
  const managers = nodes.filter(node => node.role === 'manager').length;
  return h(Fragment,
    h(Heading, { title: 'Nodes', summary: join(count(managers, 'manager'), count(nodes.length - managers, 'worker')) }),
    h(Problems, { nodes }),
    h(UsageCharts, { usage, tasks, ...capacity(nodes) }),
    nodes.length ? h(NodeCards, { nodes, usage }) : h(Empty, 'You do not have access to any node.'));
}

/** A replaced node can share its name with its successor, which is the one that is ready. */
function findNode(cluster, idOrName) {
  const named = cluster.nodes.filter(node => node.name === idOrName);
  return cluster.node(idOrName) ?? named.find(node => node.state === 'ready') ?? named[0];
}

export function NodeView({ idOrName }) {
  const node = findNode(useCluster(), idOrName);
  const id = node?.id ?? idOrName;
  const usage = useUsage(`node/${id}`);
  if (!node) return h(Missing, { title: 'This node is not in the cluster' }, 'It was removed, or you do not have access to it.');
  const { tasks, health } = node;
  return h(Fragment,
    h(Heading, { trail: [['Nodes', nodesUrl]], kind: 'Node', title: node.name, health, summary: join(nodeRole(node), node.address) }),
    h(Problems, { nodes: [node] }),
    h(UsageCharts, { usage, tasks, cpus: node.cpus, memory: node.memory }),
    h(Panel, { title: 'Tasks' }, h(TaskTable, { tasks, usage, withoutNode: true, empty: 'No task runs on this node.' })),
    h(Panel, { title: 'Details' }, h(Facts, {
      facts: [
        ['Availability', node.availability],
        ['Capacity', node.cpus > 0 && join(count(node.cpus, 'CPU'), bytes(node.memory))],
        ['Docker Engine', node.engine],
        ['Labels', Object.entries(node.labels).map(([key, value]) => `${key}=${value}`).join(', ')],
        ['ID', h('code', id)],
      ],
    })),
    h(Volumes, { belongs: volume => volume.copies.some(copy => copy.node === id) || volume.standby?.node === id }),
    h(Events, { filter: { node: node.name } }));
}
