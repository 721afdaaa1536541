// Follows the cluster, and decides whether the page is live. Many failures are silent, so that takes a recent confirmation.
import { createContext, useContext, useLayoutEffect, useRef, useState } from './dom.js';
import { indexCluster } from './model.js';
import { NOT_RESPONDING, RECONNECT_MILLIS, useVisible } from './server.js';

const LIVE_MILLIS = 5000;
/** The server sends the age of the state every second. */
const SILENCE_MILLIS = 2500;
const LATE_MILLIS = 1500;
/** A tab that has just become visible waits this long before it reports a problem. */
const CONNECTING_MILLIS = 2000;
const CHECK_MILLIS = 250;
const NO_CONFIRMATION = 'The cluster is not responding. The managers may be unreachable or have lost their quorum. Check them with `stackctl doctor`.';

/** Uses the wall clock, because timers stop while the computer sleeps. */
const isWithin = (millis, time) => Math.abs(Date.now() - time) < millis;

function assess({ cluster, age = {}, confirmedAt, heardAt, visibleAt, broken }) {
  const { staleReads, failed, refused } = age;
  const connected = !broken && !failed && isWithin(LIVE_MILLIS, confirmedAt);
  const state = { cluster, connected, staleReads };
  if (connected || (!broken && !failed && isWithin(CONNECTING_MILLIS, visibleAt))) return state;
  if (broken || !isWithin(SILENCE_MILLIS, heardAt)) return { ...state, confirmedAt, problem: NOT_RESPONDING };
  return { ...state, confirmedAt, refused, problem: age.problem ?? NO_CONFIRMATION };
}

const isSame = (a, b) => Object.keys({ ...a, ...b }).every(key => a[key] === b[key]);

/** Reports what the server's stream tells, until the returned function is called. */
function follow(report) {
  let source;
  let retry;
  const connect = () => {
    const openedAt = Date.now();
    let cluster;
    source = new EventSource('cluster');
    // A snapshot is shown together with its age, which follows it.
    source.onmessage = event => {
      cluster = indexCluster(JSON.parse(event.data));
    };
    source.addEventListener('age', event => {
      const age = JSON.parse(event.data);
      const heardAt = openedAt + age.sent;
      report({ age, heardAt, broken: false, ...(cluster && { cluster, confirmedAt: openedAt + age.confirmed }) });
      // After a slow connect or a jump of a clock, all times of this stream would be off.
      if (!isWithin(LATE_MILLIS, heardAt) && !isWithin(RECONNECT_MILLIS, openedAt)) {
        source.close();
        connect();
      }
    });
    // The browser itself does not reconnect after an HTTP error.
    source.onerror = () => {
      source.close();
      report({ broken: true });
      retry = setTimeout(connect, RECONNECT_MILLIS);
    };
  };
  connect();
  return () => {
    source.close();
    clearTimeout(retry);
  };
}

/** While there is a problem, the last known cluster stays, with the time at which it was last confirmed. */
export function useClusterStream() {
  const facts = useRef({});
  const [state, setState] = useState({});
  const visible = useVisible();
  useLayoutEffect(() => {
    if (!visible) {
      setState(before => ({ ...before, connected: false }));
      return undefined;
    }
    const update = news => {
      const next = assess(Object.assign(facts.current, news));
      setState(before => (isSame(before, next) ? before : next));
    };
    update({ visibleAt: Date.now() });
    const timer = setInterval(update, CHECK_MILLIS);
    const stop = follow(update);
    return () => {
      stop();
      clearInterval(timer);
    };
  }, [visible]);
  return state;
}

export const ConnectedContext = createContext();

export const useConnected = () => useContext(ConnectedContext);
