// Lists of services, with their replicas and ports.
import { Fragment, h } from '../dom.js';
import { count } from '../format.js';
import { LEVELS, useCluster } from '../model.js';
import { serviceUrl } from '../routes.js';
import { Badge, Table, Time, commaSeparated } from './basics.js';
import { usageColumns } from './usage.js';

const LEVEL_WORDS = { failed: 'failed', warning: 'degraded', held: 'on hold', busy: 'in progress', ok: 'converged', idle: 'idle' };
const TLS_PORTS = [443, 8443];

const byLevel = services => LEVELS
  .map(level => [level, services.filter(service => service.health.level === level).length])
  .filter(([, number]) => number);

/** Such as "1 failed, 3 converged". */
export const healthSummary = services => byLevel(services).map(([level, number]) => `${number} ${LEVEL_WORDS[level]}`).join(', ');

export const HealthBar = ({ services }) => h('div.bar.split', { 'aria-hidden': true },
  byLevel(services).map(([level, number]) => h('i', { class: level, style: { flexGrow: number } })));

/** Whether the count of running tasks alone would hide which version they run. */
export const betweenVersions = service => !service.job
  && (service.running > service.updated || service.health.code === 'UPDATE_FAILED');

export const versionNames = service => (service.reverting ? ['restored', 'to replace'] : ['new', 'old']);

export function Replicas({ service }) {
  if (service.schedule) {
    if (service.running) return `${service.running} running`;
    return service.due ? h(Fragment, 'next run ', h(Time, { at: service.due })) : '–';
  }
  if (service.job) return `${service.completed} of ${service.completions} completed`;
  if (service.health.level === 'idle') return '–';
  const [newer, older] = versionNames(service);
  return h(Fragment,
    `${service.running}/${service.wanted}`,
    betweenVersions(service) && h('small', `${service.updated} ${newer}, ${service.running - service.updated} ${older}`));
}

/** The node that a port's link leads to, by publish mode. Any ready node serves an ingress port. A host-mode port is open only where a task runs. */
function linkedNodes(service, cluster) {
  const ready = cluster.nodes.filter(node => node.state === 'ready');
  const withTask = new Set(service.tasks.filter(task => task.look === 'running').map(task => task.node));
  const host = ready.find(node => withTask.has(node.id));
  return { host, ingress: host ?? ready[0] };
}

function portUrl(port, node) {
  const address = ['', '0.0.0.0', '::'].includes(port.address) ? node?.address : port.address;
  const host = address?.replace(/^([^:]*|\[.*\]):\d+$/, '$1');
  if (port.protocol !== 'tcp' || !port.port || !host || !/^[\w.:[\]-]+$/.test(host)) return undefined;
  const bracketed = host.includes(':') && !host.startsWith('[') ? `[${host}]` : host;
  return `${TLS_PORTS.includes(port.target) ? 'https' : 'http'}://${bracketed}:${port.port}/`;
}

export function Ports({ service, most = Infinity }) {
  const nodes = linkedNodes(service, useCluster());
  const shown = service.published.slice(0, most).map(port => {
    const text = `${port.port || '*'}:${port.target}${port.protocol === 'tcp' ? '' : `/${port.protocol}`}`;
    const href = portUrl(port, nodes[port.mode]);
    return href ? h('a.port', { href, target: '_blank', rel: 'noreferrer', title: href }, text) : text;
  });
  const more = service.published.length - shown.length;
  return h(Fragment, commaSeparated(shown), more > 0 && ` and ${more} more`);
}

function Image({ service }) {
  const others = service.oldImages.filter(image => image !== service.image);
  return h(Fragment, h('code', service.image), others.length > 0 && h('small', `still running ${others.join(', ')}`));
}

export const ServiceTable = ({ services, usage }) => h(Table, {
  kind: 'services',
  rows: services,
  rowKey: service => service.name,
  empty: 'This stack has no services.',
  columns: [
    { title: 'Service', kind: 'name', cell: service => h('a', { href: serviceUrl(service.name) }, service.short) },
    { title: 'State', kind: 'state', cell: service => h(Badge, { health: service.health }) },
    { title: 'Replicas', kind: 'replicas', cell: service => h(Replicas, { service }) },
    { title: 'Image', kind: 'wide', cell: service => h(Image, { service }) },
    { title: 'Ports', kind: 'ports', cell: service => service.published.length > 0 && h(Ports, { service, most: 3 }) },
    ...usageColumns(usage, service => `service/${service.name}`),
  ],
});

/** The running tasks of the new version against those of earlier versions. */
export function Versions({ service }) {
  const [newer, older] = versionNames(service);
  const outdated = service.running - service.updated;
  const total = Math.max(service.wanted, service.running, 1);
  const row = (kind, name, image, number) => h('div.version', { class: kind },
    h('span.label', name),
    h('code', image),
    h('strong', `${number} running`),
    h('div.bar', h('i', { style: { width: `${(100 * number) / total}%` } })));
  return h('div.versions',
    row('new', newer, service.image, service.updated),
    row('old', older, service.oldImages.join(', ') || '–', outdated),
    h('p.faint', `${count(service.wanted, 'replica')} desired`));
}
