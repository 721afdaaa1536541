// Indexes a snapshot of the cluster, and derives the health of its nodes and stacks.
import { createContext, useContext } from './dom.js';
import { naturally } from './format.js';

/** The levels of health, most urgent first. They are also CSS classes. */
export const LEVELS = ['failed', 'warning', 'held', 'busy', 'ok', 'idle'];

const rank = item => LEVELS.indexOf(item.health.level);

export const needsAttention = item => rank(item) <= LEVELS.indexOf('held');

/** Only trouble changes the order, so that rows stay in place during an ordinary update. */
export function troubleFirst(a, b) {
  const order = item => (needsAttention(item) ? rank(item) : LEVELS.length);
  return order(a) - order(b) || naturally(a.name, b.name);
}

function nodeHealth(node) {
  const health = (level, state, reason = node.message) => ({ level, state, reason, since: node.since });
  if (node.state === 'down') return health('failed', 'down');
  if (node.state !== 'ready') return health('warning', node.state);
  if (node.outOfSync) return health('warning', 'out of sync');
  if (node.conditions.length) {
    const kinds = node.conditions.map(({ kind }) => kind);
    const reason = node.conditions.map(({ kind, message }) => `${kind}: ${message}.`).join(' ');
    return { ...health('warning', kinds.length > 1 ? `${kinds.length} conditions` : kinds[0], reason), since: node.conditions[0].since };
  }
  if (node.unreachable) return health('warning', 'unreachable', 'This manager does not respond to the leader.');
  if (node.availability !== 'active') return health('idle', node.availability === 'drain' ? 'drained' : 'paused');
  return health('ok', 'ready');
}

/** A stack is as healthy as its least healthy service. */
function stackHealth(services) {
  if (!services.length) return { level: 'idle', state: 'no services' };
  const { health } = services.reduce((worst, service) => (rank(service) < rank(worst) ? service : worst));
  return health.level === 'ok' ? { level: 'ok', state: 'healthy' } : health;
}

export function groupBy(items, field) {
  const groups = new Map();
  for (const item of items) {
    if (!groups.has(item[field])) groups.set(item[field], []);
    groups.get(item[field]).push(item);
  }
  return groups;
}

export function indexCluster(snapshot) {
  const tasksByNode = groupBy(snapshot.tasks, 'node');
  const tasksByService = groupBy(snapshot.tasks, 'service');
  const nodes = snapshot.nodes
    .map(node => ({ ...node, health: nodeHealth(node), tasks: tasksByNode.get(node.id) ?? [] }))
    .sort(troubleFirst);
  const services = snapshot.services
    .map(service => ({ ...service, tasks: tasksByService.get(service.name) ?? [] }))
    .sort(troubleFirst);
  const servicesByStack = groupBy(services, 'stack');
  const listed = new Map(snapshot.stacks.map(stack => [stack.name, stack]));
  // The stack with the empty name holds the standalone services.
  const stacks = [...new Set([...listed.keys(), ...servicesByStack.keys()])]
    .map(name => {
      const own = servicesByStack.get(name) ?? [];
      return { ...listed.get(name), name, services: own, health: stackHealth(own) };
    })
    .sort(troubleFirst);
  const lookup = (items, field) => {
    const index = new Map(items.map(item => [item[field], item]));
    return key => index.get(key);
  };
  return {
    nodes,
    services,
    stacks,
    tasks: snapshot.tasks,
    backupProblems: snapshot.backupProblems.map(backup => ({ ...backup, health: { level: 'warning', state: backup.state } })),
    volumeBackup: lookup(snapshot.volumeBackups, 'name'),
    readOnly: snapshot.readOnly,
    node: lookup(nodes, 'id'),
    service: lookup(services, 'name'),
    stack: lookup(stacks, 'name'),
  };
}

export const ClusterContext = createContext();

export const useCluster = () => useContext(ClusterContext);
