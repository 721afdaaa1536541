// The revisions of a stack, each with what it changed.
import { ActionButton, restore } from '../actions.js';
import { h } from '../dom.js';
import { join } from '../format.js';
import { useQuery } from '../server.js';
import { Badge, Loaded, Panel, Time } from './basics.js';

const LEVELS = { settled: 'ok', rolling: 'busy', canary: 'held', paused: 'warning', failed: 'failed' };
const MARKS = { '+': 'added', '-': 'removed', '~': 'changed' };

/** A line of stackctl history's changes: an object, or one of its fields, indented. */
export function Change({ line }) {
  const [, field, values] = line.match(/^ +([^+~ -].*?) {2,}(.*)$/) ?? [];
  if (!field) return h('div', { class: MARKS[line.trimStart()[0]] }, line);
  const sides = values.split(' -> ');
  return h('div.change', h('span', field),
    h('span', { class: values[1] === ' ' && MARKS[values[0]] }, sides.length === 2 ? [h('del.removed', sides[0]), ' -> ', h('ins.added', sides[1])] : values));
}

function Revision({ stack, revision, current }) {
  const [, state, remark] = revision.Result.match(/^(\w*)[ ,]*(.*)$/s);
  return h('li.revision',
    h('header',
      h('div',
        h('div.title',
          h('h3', `Revision ${revision.Revision}`),
          h(Badge, { health: { level: LEVELS[state] ?? 'idle', state: state === 'settled' ? 'converged' : state } }),
          current && h('span.tag', 'current'),
          revision.Message && h('span', revision.Message)),
        h('p.faint', join(revision.Who, revision.Git, remark, ' '), h(Time, { at: Date.parse(revision.At) }))),
      !current && h(ActionButton, { action: restore(stack.name, revision.Revision), label: `Roll back to ${revision.Revision}` })),
    h('pre.diff', revision.Changes.map(line => h(Change, { line }))));
}

export function Revisions({ stack }) {
  // Each revision costs a call to the manager, so they are fetched again only when their list may have changed.
  const version = join(stack.revision, stack.unfinished, ...stack.services.map(service => `${service.rollout}${service.wanted}${service.image}`));
  const query = useQuery('history', { stack: stack.name }, { version });
  return h(Panel, { title: 'Revisions', aside: `Of stack ${stack.name}, newest first` }, h(Loaded, { query }, revisions => h('ol',
    revisions.map((revision, index) => h(Revision, { key: revision.Revision, stack, revision, current: !index })))));
}
