// Hooks that get data from the dashboard's server.
import { useEffect, useState } from './dom.js';
import { indexCluster } from './model.js';

export const NOT_RESPONDING = 'stackctl dashboard is not responding. If you restarted it, open the new URL that it printed.';
const RECONNECT_MILLIS = 3000;

/** Hidden tabs close their streams and stop polling, because a browser opens only six connections to one server. */
export function useVisible() {
  const [visible, setVisible] = useState(!document.hidden);
  useEffect(() => {
    const update = () => setVisible(!document.hidden);
    document.addEventListener('visibilitychange', update);
    return () => document.removeEventListener('visibilitychange', update);
  }, []);
  return visible;
}

/** Follows the cluster. While there is a problem, the last known cluster stays, with the time at which it was lost. */
export function useClusterStream() {
  const [state, setState] = useState({});
  const visible = useVisible();
  useEffect(() => {
    if (!visible) return undefined;
    let source;
    let retry;
    const lose = (problem, refused) => setState(before => ({ cluster: before.cluster, problem, refused, lostAt: before.lostAt ?? Date.now() }));
    const connect = () => {
      source = new EventSource('cluster');
      source.onmessage = event => {
        const snapshot = JSON.parse(event.data);
        if (snapshot.problem) lose(snapshot.problem, snapshot.refused);
        else setState({ cluster: indexCluster(snapshot) });
      };
      // The browser itself does not reconnect after an HTTP error.
      source.onerror = () => {
        source.close();
        lose(NOT_RESPONDING);
        retry = setTimeout(connect, RECONNECT_MILLIS);
      };
    };
    connect();
    return () => {
      source.close();
      clearTimeout(retry);
    };
  }, [visible]);
  return state;
}

async function get(url, signal) {
  try {
    const response = await fetch(url, { signal });
    if (response.ok) return { data: await response.json() };
    return { error: (await response.text()).trim(), missing: response.status === 404 };
  } catch {
    return { error: NOT_RESPONDING, offline: true };
  }
}

/**
 * Returns { data } or { error, missing }, or neither while loading.
 * It fetches again after `every` milliseconds, and whenever `version` changes.
 */
export function useQuery(path, parameters = {}, { every, version } = {}) {
  const url = `${path}?${new URLSearchParams(parameters)}`;
  const [result, setResult] = useState({});
  const visible = useVisible();
  useEffect(() => {
    if (!visible) return undefined;
    const abort = new AbortController();
    let timer;
    const load = async () => {
      const next = await get(url, abort.signal);
      if (abort.signal.aborted) return;
      // The page's banner reports a lost server, so the last data can stay.
      setResult(before => (next.offline && before.url === url ? before : { ...next, url }));
      const delay = every ?? (next.offline && RECONNECT_MILLIS);
      if (delay) timer = setTimeout(load, delay);
    };
    load();
    return () => {
      abort.abort();
      clearTimeout(timer);
    };
  }, [url, every, version, visible]);
  return result.url === url ? result : {};
}

/** Runs an action. Returns the error message, or an empty string if the cluster accepted it. */
export async function post(parameters) {
  try {
    const response = await fetch(`do?${new URLSearchParams(parameters)}`, { method: 'POST', headers: { 'X-Stackctl': 'page' } });
    const result = response.ok ? await response.json() : { code: 1, text: await response.text() };
    return result.code === 0 ? '' : result.text.trim() || `The command exited with code ${result.code}.`;
  } catch {
    return NOT_RESPONDING;
  }
}
