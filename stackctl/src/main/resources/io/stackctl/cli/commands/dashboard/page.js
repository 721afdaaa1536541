// The frame of the page: navigation, connection state and the choice of view.
'use strict';

import { Actions } from './actions.js';
import { ConnectedContext, useClusterStream } from './connection.js';
import { h, render, useLayoutEffect, useRef } from './dom.js';
import { clock, duration } from './format.js';
import { ClusterContext, needsAttention } from './model.js';
import { Missing, Time, withCode } from './parts/basics.js';
import { nodesUrl, overviewUrl, useRoute } from './routes.js';
import { NodeView, NodesView } from './views/node.js';
import { Overview } from './views/overview.js';
import { ServiceView } from './views/service.js';
import { StackView } from './views/stack.js';
import { TaskView } from './views/task.js';

function view([kind, name, tab, task]) {
  if (!kind) return h(Overview);
  if (kind === 'nodes') return name ? h(NodeView, { key: name, idOrName: name }) : h(NodesView);
  if (kind === 'stacks' && name) return h(StackView, { key: name, name, tab });
  if (kind === 'services' && tab === 'tasks' && task) return h(TaskView, { key: task, serviceName: name, id: task });
  if (kind === 'services' && name) return h(ServiceView, { key: name, name, tab });
  return h(Missing, { title: 'Page not found' }, 'The dashboard has no page at this URL.');
}

function connectionLabel({ cluster, connected, problem, refused, staleReads }) {
  if (problem) return ['failed', refused ? 'Access refused' : 'Not live'];
  if (!connected) return ['idle', 'Connecting'];
  if (staleReads) return ['warning', 'Not live'];
  return ['ok', cluster.readOnly ? 'Live, read-only' : 'Live'];
}

function stateAge({ cluster, confirmedAt, staleReads }) {
  if (!cluster) return 'Cannot load the cluster.';
  if (staleReads) return 'Not live. The age of this state is unknown.';
  const age = h(Time, { at: confirmedAt, format: duration, every: 1000 });
  // A screen reader should not repeat the alert every second.
  return [`Not live. This is the state at ${clock(confirmedAt)}, `, h('span', { 'aria-live': 'off' }, age), ' ago.'];
}

function Banner({ stream }) {
  const cause = stream.problem ?? (stream.staleReads && 'The dashboard was started with `--stale`, so no quorum confirms it.');
  return cause && h('div.banner', { role: 'alert' }, h('div.width', h('strong', stateAge(stream)), ' ', withCode(cause)));
}

function TopBar({ route, stream, stream: { cluster } }) {
  const trouble = cluster ? [...cluster.services, ...cluster.nodes, ...cluster.otherProblems].filter(needsAttention).length : 0;
  const [level, state] = connectionLabel(stream);
  return h('header.top', h('div.width',
    h('a.brand', { href: overviewUrl, 'aria-label': 'stackctl' }, h('img', { src: 'icon.svg', alt: '' }), h('span', 'stackctl')),
    h('nav', { 'aria-label': 'Main' },
      h('a', { href: overviewUrl, 'aria-current': route[0] !== 'nodes' }, 'Overview',
        trouble > 0 && h('span.counter', { title: `${trouble} to check` }, trouble)),
      h('a', { href: nodesUrl, 'aria-current': route[0] === 'nodes' }, 'Nodes')),
    h('p.connection', { class: level, role: 'status' }, state)));
}

function App() {
  const route = useRoute();
  const stream = useClusterStream();
  const { cluster, connected, problem } = stream;
  const main = useRef();
  // Changing the tab of a page keeps the scroll position and the focus.
  const page = [route[0], route[1], route[3]].join('/');
  const shown = useRef(page);
  useLayoutEffect(() => {
    if (shown.current === page) return;
    shown.current = page;
    scrollTo(0, 0);
    main.current.focus({ preventScroll: true });
  }, [page]);
  return h(ConnectedContext.Provider, { value: connected },
    h(TopBar, { route, stream }),
    h(Banner, { stream }),
    h(Actions,
      h('main.width', { ref: main, tabIndex: -1, class: !connected && 'stale' },
        cluster
          ? h(ClusterContext.Provider, { value: cluster }, view(route))
          : h('p.empty', problem ? 'The dashboard keeps trying to connect.' : 'Loading…'))));
}

render(h(App), document.getElementById('app'));
