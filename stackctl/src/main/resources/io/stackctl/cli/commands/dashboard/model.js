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

/** The health that the most severe of the problems stands for. */
function problemHealth(problems) {
  const critical = problems.find(problem => problem.severity === 'critical');
  const { kind, id } = critical ?? problems[0];
  const state = kind === 'node-condition' ? id.split('/')[1] : kind.replace(/^(node|service|backup)-/, '').replaceAll('-', ' ');
  return { level: critical ? 'failed' : 'warning', state };
}

function nodeHealth(node, problems) {
  const health = (level, state, reason = node.message) => ({ level, state, reason, since: node.since });
  if (problems.length) {
    const since = problems[0].kind === 'node-condition' ? node.conditions[0]?.since : node.since;
    return { ...problemHealth(problems), since };
  }
  if (node.state !== 'ready') return health('warning', node.state);
  if (node.unreachable) return health('warning', 'unreachable', 'This manager does not respond to the leader.');
  if (node.availability !== 'active') return health('idle', node.availability === 'drain' ? 'drained' : 'paused');
  return health('ok', 'ready');
}

/** A stack has the state of its worst service. It is never called healthy, because a service may have no health check. */
function stackHealth(services) {
  if (!services.length) return { level: 'idle', state: 'no services' };
  const { health } = services.reduce((worst, service) => (rank(service) < rank(worst) ? service : worst));
  return health.level === 'ok' ? { level: 'ok', state: 'converged' } : health;
}

export function groupBy(items, field) {
  const groups = new Map();
  for (const item of items) {
    if (!groups.has(item[field])) groups.set(item[field], []);
    groups.get(item[field]).push(item);
  }
  return groups;
}

/** Groups problems by the ID of the node or service whose card shows them. Those under '' get cards of their own. */
function assignProblems({ problems, nodes, services }) {
  const ids = new Set([...nodes, ...services].map(({ id }) => id));
  const troubled = groupBy(services.filter(needsAttention).sort(troubleFirst), 'stack');
  const cardOf = ({ id, category, stack }) => {
    const [object] = id.split('/');
    if (ids.has(object)) return object;
    // A stack's problem appears with its least healthy service.
    return (category === 'workload' && troubled.get(stack)?.[0].id) || '';
  };
  return groupBy(problems.map(problem => ({ ...problem, card: cardOf(problem) })), 'card');
}

/** A service's own state is more specific than its problems, so it stays unless it would hide them. */
function serviceHealth(service, problems) {
  return problems.length && !needsAttention(service) ? { ...service.health, ...problemHealth(problems), fromProblems: true } : service.health;
}

function otherProblem(problem, backup) {
  const health = problemHealth([problem]);
  if (backup && problem.kind === 'backup') health.state = backup.failed ? 'failed' : 'overdue';
  return { ...problem, name: backup?.name ?? problem.subject, backup, health };
}

export function indexCluster(snapshot) {
  const problemsByCard = assignProblems(snapshot);
  const withHealth = (item, healthOf) => {
    const problems = problemsByCard.get(item.id) ?? [];
    return { ...item, problems, health: healthOf(item, problems) };
  };
  const tasksByNode = groupBy(snapshot.tasks, 'node');
  const tasksByService = groupBy(snapshot.tasks, 'service');
  const nodes = snapshot.nodes
    .map(node => ({ ...withHealth(node, nodeHealth), tasks: tasksByNode.get(node.id) ?? [] }))
    .sort(troubleFirst);
  const services = snapshot.services
    .map(service => ({ ...withHealth(service, serviceHealth), tasks: tasksByService.get(service.name) ?? [] }))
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
  const backups = groupBy(snapshot.backups, 'id');
  return {
    nodes,
    services,
    stacks,
    tasks: snapshot.tasks,
    otherProblems: (problemsByCard.get('') ?? []).map(problem => otherProblem(problem, backups.get(problem.id)?.[0])),
    volumeBackup: lookup(snapshot.volumeBackups, 'name'),
    readOnly: snapshot.readOnly,
    node: lookup(nodes, 'id'),
    service: lookup(services, 'name'),
    stack: lookup(stacks, 'name'),
  };
}

export const ClusterContext = createContext();

export const useCluster = () => useContext(ClusterContext);
