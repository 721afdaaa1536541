// The lines in which stackctl history describes changes.
import { h } from '../dom.js';

const MARKS = { '+': 'added', '-': 'removed', '~': 'changed' };

/** A line of stackctl history's changes: an object, or one of its fields, indented. */
export function Change({ line }) {
  const [, field, values] = line.match(/^ +([^+~ -].*?) {2,}(.*)$/) ?? [];
  if (!field) return h('div', { class: MARKS[line.trimStart()[0]] }, line);
  const sides = values.split(' -> ');
  return h('div.change', h('span', field),
    h('span', { class: values[1] === ' ' && MARKS[values[0]] }, sides.length === 2 ? [h('del.removed', sides[0]), ' -> ', h('ins.added', sides[1])] : values));
}
