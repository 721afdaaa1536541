// Cards for the services, nodes and backups that need attention: what is wrong, why, and what to do.
import { ActionButton, promote, resume, rollBack } from '../actions.js';
import { Fragment, h, useState } from '../dom.js';
import { count, duration, join, withoutColors } from '../format.js';
import { groupBy, needsAttention, troubleFirst, useCluster } from '../model.js';
import { nodeUrl, serviceUrl, taskUrl } from '../routes.js';
import { useQuery } from '../server.js';
import { Badge, NodeLink, Time, commaSeparated, withCode } from './basics.js';
import { Change } from './changes.js';
import { Replicas, Versions, betweenVersions } from './services.js';

/** Each card fetches a log, so a cluster-wide failure does not open all of them at once. */
const FIRST_CARDS = 5;
/** The number of reasons that a card lists, and of nodes for each reason. */
const MOST_LISTED = 8;
const PLACEMENT_MILLIS = 10_000;

/** The kinds of problem that one failing task raises together, the most specific first. */
const SYMPTOMS = ['deploy-failed', 'crash-loop', 'job-failed', 'service-down', 'service-degraded', 'unhealthy'];
/** The states of a service whose reason is also the text of a problem of this kind. */
const KIND_OF_STATE = { QUARANTINED: 'quarantined', CANNOT_START: 'volume-wait' };

const Fix = ({ remedy }) => remedy && h('p.faint', 'Fix: ', withCode(remedy));

/** Entries of the cluster's list of problems, which webhooks, doctor and the metrics report too. */
const Findings = ({ problems }) => problems.map(({ key, message, remedy }) => h('div.finding', { key },
  h('p', withCode(message)),
  h(Fix, { remedy })));

/** Symptoms usually repeat the card's reason. They are folded and not dropped, because one can have another cause. */
const Symptoms = ({ problems }) => problems.length > 0 && h('details.faint',
  h('summary', `Reported as ${problems.map(({ kind }) => kind).join(', ')}`),
  h(Findings, { problems }));

/** Divides what is known about a service so that its card states each failure once. */
function explain({ health, problems }) {
  const causes = problems.filter(({ kind }) => !SYMPTOMS.includes(kind));
  const symptoms = SYMPTOMS.flatMap(kind => problems.filter(problem => problem.kind === kind));
  const reason = causes.some(({ kind }) => kind === KIND_OF_STATE[health.code]) ? '' : health.reason;
  if (causes.length) return { reason, stated: causes, folded: symptoms };
  if (health.fromProblems) return { stated: symptoms.slice(0, 1), folded: symptoms.slice(1) };
  if (health.level === 'held') return { reason, stated: symptoms.slice(0, 1), folded: symptoms.slice(1) };
  return { reason, remedy: symptoms[0]?.remedy, stated: [], folded: symptoms };
}

export const Since = ({ at }) => at && h('span.faint.since', 'for ', h(Time, { at, format: duration }));

/** The nodes that cannot take the service's task, grouped by reason. */
function Rejections({ service }) {
  const { data = [] } = useQuery('placement', { service: service.name }, { every: PLACEMENT_MILLIS, version: service.health.reason });
  const groups = [...groupBy(data, 'reason')];
  const more = items => items.length > MOST_LISTED && ` and ${items.length - MOST_LISTED} more`;
  return groups.length > 0 && h('ul.rejections', { 'aria-label': 'Nodes that cannot run it' },
    groups.slice(0, MOST_LISTED).map(([reason, nodes]) => h('li', { key: reason },
      commaSeparated(nodes.slice(0, MOST_LISTED).map(({ node }) => h(NodeLink, { id: node }))), more(nodes), ': ', withCode(reason))),
    more(groups) && h('li.faint', more(groups)));
}

/** Who made the update that the problem belongs to, and what it changed. */
function LastUpdate({ service }) {
  const { data } = useQuery('update', { service: service.name }, { version: join(service.rollout, service.image, service.changed) });
  if (!data) return null;
  const { who, at, revision, message, changes = [] } = data;
  return h('div.cause.update',
    at && h('p.faint', revision ? `Revision ${revision}, deployed` : 'Updated', who && ` by ${who}`, ' ', h(Time, { at }), message && `: ${message}`),
    changes.length > 0 && h('pre.diff', changes.map(line => h(Change, { line: ` ${line}` }))));
}

function Excerpt({ id }) {
  const { data, error } = useQuery('excerpt', { of: id });
  if (data?.lines.length) return h('pre.excerpt', { tabIndex: 0, 'aria-label': 'Log excerpt' }, withoutColors(data.lines.join('\n')));
  const failure = error ?? data?.warnings[0];
  if (failure) return h('p.faint', `The task's log is not available: ${failure}`);
  return h('p.faint', data ? 'The task wrote no log.' : 'Loading the log…');
}

/** Undoing a restart only replaces the tasks once more. */
const undoesOnlyRestart = service => service.undo === 'service' && service.onlyRestarted;

/** Until an update has failed, the trouble may have another cause, such as a node that is down. */
export const recommendsRollback = service => service.rollout === 'paused' && service.health.level === 'failed' && !undoesOnlyRestart(service);

/** The actions that may resolve the service's state, the most likely first. */
export function remedies(service, stack) {
  const { level, code } = service.health;
  const rollback = service.undo ? [rollBack(service, stack)] : [];
  if (level === 'held' && service.canary) {
    return [promote(stack), ...rollback];
  }
  if (level === 'held') return [resume(service, stack), ...rollback];
  if (code === 'ROLLBACK_FAILED') return [resume(service, stack)];
  if (undoesOnlyRestart(service)) return service.rollout === 'paused' ? [resume(service, stack)] : [];
  // A release can crash after it has converged, but is not to blame for a lack of nodes.
  // Otherwise, only an unfinished rollout suggests that the previous version is better.
  const crashedLate = service.undo === 'revision' && code !== 'CANNOT_BE_PLACED';
  const suspect = crashedLate || ['updating', 'paused'].includes(service.rollout);
  return needsAttention(service) && suspect ? rollback : [];
}

/** `own` is set on the service's own page, whose heading already has its name. */
export function ServiceProblem({ service, own }) {
  const { level, state, task, since, unschedulable } = service.health;
  const { reason, remedy, stated, folded } = explain(service);
  const actions = remedies(service, useCluster().stack(service.stack));
  const versions = betweenVersions(service);
  return h('article.card.problem', { class: level, 'aria-label': service.name },
    h('header',
      h('div.title',
        own ? h('h2.sentence', state) : [h('h3', h('a', { href: serviceUrl(service.name) }, service.name)), h(Badge, { health: service.health })],
        h(Since, { at: since }),
        !versions && h('span.faint', h(Replicas, { service }))),
      h('div.buttons', actions.map((action, index) => h(ActionButton, { key: action.label, action, primary: !index && (level === 'held' || recommendsRollback(service)) })))),
    h('div.body',
      versions && h(Versions, { service }),
      h('div.cause',
        reason && h('p.reason', withCode(reason)),
        h(Findings, { problems: stated }),
        (service.health.code === 'CANNOT_BE_PLACED' || unschedulable) && h(Rejections, { service }),
        level === 'held' && service.canary && h('p.faint', 'Both versions receive traffic until you promote or abort the release.'),
        task && h(Fragment,
          task.probe.length > 0 && h('pre.excerpt', task.probe.map(line => `health check: ${line}`).join('\n')),
          task.hasLog && h(Excerpt, { id: task.id }),
          h('a', { href: taskUrl(service.name, task.id) }, `Open task ${task.name}`)),
        (service.rollout || service.undo === 'revision') && needsAttention(service) && h(LastUpdate, { service }))),
    h(Fix, { remedy }),
    h(Symptoms, { problems: folded }));
}

export const NodeProblem = ({ node }) => h('article.card.problem', { class: node.health.level, 'aria-label': node.name },
  h('header', h('div.title',
    h('h3', 'Node ', h('a', { href: nodeUrl(node.id) }, node.name)),
    h(Badge, { health: node.health }),
    h(Since, { at: node.health.since }),
    h('span.faint', count(node.tasks.length, 'task')))),
  node.health.reason && h('div.body', h('p.reason', withCode(node.health.reason))),
  h(Findings, { problems: node.problems }));

const OtherProblem = ({ problem, problem: { name, health, backup } }) => h('article.card.problem', { class: health.level, 'aria-label': name },
  h('header', h('div.title',
    h(backup ? 'h3.sentence' : 'h3', name),
    h(Badge, { health }),
    backup && h('span.faint', backup.last ? ['last succeeded ', h(Time, { at: backup.last })] : 'never succeeded'))),
  h(Findings, { problems: [problem] }));

export function Problems({ services = [], nodes = [], others = [] }) {
  const [all, setAll] = useState(false);
  // A failed node comes first, because it often explains the services below it.
  const cards = [
    ...nodes.filter(needsAttention).map(node => h(NodeProblem, { key: node.id, node })),
    ...services.filter(needsAttention).sort(troubleFirst).map(service => h(ServiceProblem, { key: service.id, service })),
    ...others.map(problem => h(OtherProblem, { key: problem.key, problem })),
  ];
  const shown = all ? cards : cards.slice(0, FIRST_CARDS);
  return cards.length > 0 && h('section.column', { 'aria-label': 'Needs attention' },
    shown,
    shown.length < cards.length && h('button', { onClick: () => setAll(true) }, `Show ${cards.length - shown.length} more`));
}
