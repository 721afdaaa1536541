// The building blocks of all views.
import { Fragment, h, useEffect, useState } from '../dom.js';
import { dateTime, relative } from '../format.js';
import { useCluster } from '../model.js';
import { nodeUrl, overviewUrl, serviceUrl } from '../routes.js';

const FIRST_ROWS = 50;
const CLOCK_MILLIS = 5000;

export const Badge = ({ health }) => h('span.badge', { class: health.level }, health.state);

export const Empty = ({ children }) => h('p.empty', children);

export const ServiceLink = ({ name }) => h('a', { href: serviceUrl(name) }, name);

/** A node that the user may not see, or that was removed, has no page. */
export function NodeLink({ id, name }) {
  const node = useCluster().node(id);
  return node ? h('a', { href: nodeUrl(id) }, node.name) : name || id;
}

export const commaSeparated = items => items.flatMap((item, index) => (index ? [', ', item] : [item]));

/** Messages mark commands with backticks. */
export const withCode = text => text && text.split(/`([^`]+)`/).map((part, index) => (index % 2 ? h('code', part) : part));

/** A time relative to now, with the exact time as its tooltip. */
export function Time({ at, format = relative, every = CLOCK_MILLIS }) {
  const [, tick] = useState();
  useEffect(() => {
    const timer = setInterval(() => tick({}), every);
    return () => clearInterval(timer);
  }, [every]);
  return h('time', { dateTime: new Date(at).toISOString(), title: dateTime(at) }, format(at, Date.now()));
}

export function useTitle(title) {
  useEffect(() => {
    document.title = `${title} · stackctl`;
  }, [title]);
}

/** The heading of a page. `trail` lists the pages above it as [name, URL]; the children are its actions. */
export function Heading({ trail = [], kind, title, health, summary, children }) {
  useTitle(title);
  return h('header.heading',
    h('div',
      kind && h('nav.trail', { 'aria-label': 'Breadcrumb' },
        [['Overview', overviewUrl], ...trail].map(([name, href]) => h('a', { href }, name)), h('span', kind)),
      h('div.title', h('h1', title), health && h(Badge, { health })),
      summary && h('p.faint', summary)),
    h('div.buttons', children));
}

export function Missing({ title, children }) {
  useTitle(title);
  return h('section.card.blank', h('h1', title), h('p.faint', children), h('a', { href: overviewUrl }, 'Go to the overview'));
}

/** `tabs` maps the last segment of each tab's URL to its name; the first tab has the empty segment. */
export const Tabs = ({ tabs, current, url }) => h('nav.tabs', { 'aria-label': 'Sections' },
  Object.entries(tabs).map(([tab, name]) => h('a', { href: url(tab), 'aria-current': tab === current && 'page' }, name)));

export const Panel = ({ title, aside, children }) => h('section.card', { 'aria-label': title },
  h('header', h('h2', title), aside && h('span.faint', aside)), children);

/** Shows the [name, value] pairs that have a value. */
export const Facts = ({ facts }) => h('dl.facts',
  facts.filter(([, value]) => value).map(([name, value]) => h('div', { key: name }, h('dt', name), h('dd', value))));

/** Renders a query's data with the function that is its child. A failed query affects only this part of the page. */
export function Loaded({ query, children }) {
  if (query.error) return h('p.empty.unavailable', `Not available: ${query.error}`);
  return query.data ? children(query.data) : h(Empty, 'Loading…');
}

/** A column is { title, cell, kind }, where `kind` is a CSS class. On a phone, each row becomes a block of labeled cells. */
export function Table({ kind, columns, rows, rowKey, empty }) {
  const [all, setAll] = useState(false);
  if (!rows.length) return h(Empty, empty);
  const shown = all ? rows : rows.slice(0, FIRST_ROWS);
  return h(Fragment,
    h('table', { class: kind },
      h('thead', h('tr', columns.map(column => h('th', { scope: 'col', class: column.kind }, column.title)))),
      h('tbody', shown.map(row => h('tr', { key: rowKey(row) },
        columns.map(column => h('td', { class: column.kind, 'data-title': column.title }, column.cell(row) || null)))))),
    shown.length < rows.length && h('button.more', { onClick: () => setAll(true) }, `Show all ${rows.length}`));
}
