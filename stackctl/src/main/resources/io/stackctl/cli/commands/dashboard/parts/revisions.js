// The revisions of a stack, each with what it changed.
import { ActionButton, restore } from '../actions.js';
import { h } from '../dom.js';
import { join } from '../format.js';
import { useQuery } from '../server.js';
import { Badge, Loaded, Panel, Time } from './basics.js';
import { Change } from './changes.js';

const LEVELS = { settled: 'ok', rolling: 'busy', canary: 'held', paused: 'warning', failed: 'failed' };

/** Why a return to the revision may be a mistake. */
function caution(number, state, { cause, endedBy }) {
  if (state !== 'settled') return `Revision ${number} did not converge${cause ? `: ${cause}` : '.'}`;
  if (cause) return `Revision ${number} failed: ${cause}`;
  return endedBy && `Revision ${number} was rolled back by ${endedBy}.`;
}

function Revision({ stack, revision, current, outcome, outcome: { cause, endedBy } }) {
  const [, state, remark] = revision.Result.match(/^(\w*)[ ,]*(.*)$/s);
  return h('li.revision',
    h('header',
      h('div',
        h('div.title',
          h('h3', `Revision ${revision.Revision}`),
          h(Badge, { health: { level: LEVELS[state] ?? 'idle', state: state === 'settled' ? 'converged' : state } }),
          current && h('span.tag', 'current'),
          revision.Message && h('span', revision.Message)),
        h('p.faint', join(revision.Who, revision.Git, remark, endedBy && `rolled back by ${endedBy}`, ' '), h(Time, { at: Date.parse(revision.At) }))),
      !current && h(ActionButton, { action: restore(stack, revision.Revision, caution(revision.Revision, state, outcome)), label: `Roll back to ${revision.Revision}` })),
    cause && h('p.reason', cause),
    h('pre.diff', revision.Changes.map(line => h(Change, { line }))));
}

export function Revisions({ stack }) {
  // Each revision costs a call to the manager, so they are fetched again only when their list may have changed.
  const version = join(stack.revision, stack.unfinished, ...stack.services.map(service => `${service.rollout}${service.wanted}${service.image}`));
  const query = useQuery('history', { stack: stack.name }, { version });
  return h(Panel, { title: 'Revisions', aside: `Of stack ${stack.name}, newest first` }, h(Loaded, { query }, ({ revisions, outcomes }) => h('ol',
    revisions.map((revision, index) => h(Revision, { key: revision.Revision, stack, revision, current: !index, outcome: outcomes[revision.Revision] })))));
}
