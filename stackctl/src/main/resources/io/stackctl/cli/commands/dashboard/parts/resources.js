// The volumes, networks and schedules of a stack, service or node.
import { Fragment, h } from '../dom.js';
import { dateTime, join } from '../format.js';
import { useCluster } from '../model.js';
import { useQuery } from '../server.js';
import { Badge, Loaded, NodeLink, Panel, ServiceLink, Table, Time, commaSeparated } from './basics.js';

/** Listing volumes asks every node. */
const POLL_MILLIS = 15_000;

const serviceLinks = names => commaSeparated(names.map(name => h(ServiceLink, { name })));

function Copy({ copy }) {
  const remark = [copy.status !== 'current' && copy.status, !copy.responded ? 'no response' : !copy.exists && 'missing'];
  return h('span', h(NodeLink, { id: copy.node, name: copy.hostname }), join(...remark) && h('span.tag', join(...remark)));
}

function Standby({ standby }) {
  return h('span', { title: standby.error },
    standby.node && [h(NodeLink, { id: standby.node, name: standby.hostname }), ', ', h(Time, { at: standby.dataAt })],
    standby.state !== 'ready' && h('span.tag', standby.state));
}

const lastBackup = backup => (backup?.last ? h(Time, { at: backup.last }) : 'never');

/** `belongs` selects the volumes to show. */
export function Volumes({ belongs }) {
  const query = useQuery('volumes', {}, { every: POLL_MILLIS });
  const { volumeBackup } = useCluster();
  return h(Panel, { title: 'Volumes' }, h(Loaded, { query }, ({ volumes, warnings }) => h(Fragment,
    h(Table, {
      rows: volumes.filter(belongs),
      rowKey: volume => volume.name,
      empty: 'No named volumes.',
      columns: [
        { title: 'Volume', kind: 'name', cell: volume => volume.name },
        { title: 'Stored on', cell: volume => (volume.copies.length ? commaSeparated(volume.copies.map(copy => h(Copy, { copy }))) : 'not created yet') },
        volumes.some(volume => belongs(volume) && volume.standby) && { title: 'Standby', cell: ({ standby }) => standby && h(Standby, { standby }) },
        { title: 'Used by', cell: volume => serviceLinks(volume.services) },
        volumes.some(({ name }) => volumeBackup(name)) && { title: 'Last backup', cell: ({ name }) => lastBackup(volumeBackup(name)) },
      ].filter(Boolean),
    }),
    warnings.map(warning => h('p.footnote', warning)))));
}

/** Shows the networks of the given services. With a single service, it shows that service's virtual IPs. */
export function Networks({ services }) {
  const query = useQuery('networks', {}, { every: POLL_MILLIS });
  const names = new Set(services.map(service => service.name));
  const own = network => network.services.filter(member => names.has(member.name));
  return h(Panel, { title: 'Networks' }, h(Loaded, { query }, networks => h(Table, {
    rows: networks.filter(network => own(network).length),
    rowKey: network => network.name,
    empty: 'No networks.',
    columns: [
      { title: 'Network', kind: 'name', cell: network => [network.name, network.internal && h('span.tag', 'internal')] },
      { title: 'Subnet', cell: network => h('code.whole', network.subnet || '–') },
      names.size === 1
        ? { title: 'Virtual IP', cell: network => h('code.whole', own(network)[0].address || '–') }
        : { title: 'Services', cell: network => serviceLinks(network.services.map(member => member.name)) },
    ],
  })));
}

export function Schedules({ services }) {
  const scheduled = services.filter(service => service.schedule);
  return scheduled.length > 0 && h(Panel, { title: 'Schedules' }, h(Table, {
    rows: scheduled,
    rowKey: service => service.name,
    columns: [
      { title: 'Service', kind: 'name', cell: service => h(ServiceLink, { name: service.name }) },
      { title: 'State', kind: 'state', cell: service => h(Badge, { health: service.health }) },
      { title: 'Schedule', cell: ({ schedule }) => [h('code', schedule.cron), ` ${schedule.zone}`] },
      { title: 'Next run', cell: service => service.due && [h(Time, { at: service.due }), h('span.faint', ` (${dateTime(service.due)})`)] },
    ],
  }));
}
