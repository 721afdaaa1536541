// Hooks that get data from the dashboard's server.
import { useEffect, useState } from './dom.js';

export const NOT_RESPONDING = 'stackctl dashboard is not responding. If you restarted it, open the new URL that it printed.';
const UNKNOWN_RESULT = 'The result is unknown: the action may have taken effect, or still may. Check the page once it is live again.';
export const RECONNECT_MILLIS = 3000;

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

async function get(url, signal) {
  try {
    const response = await fetch(url, { signal });
    if (response.ok) return { data: await response.json() };
    return { error: (await response.text()).trim(), missing: response.status === 404, retry: response.status === 503 };
  } catch {
    return { error: NOT_RESPONDING, offline: true, retry: true };
  }
}

/**
 * Returns { data } or { error, missing }, or neither while loading or without a `path`.
 * It fetches again after `every` milliseconds, and whenever `version` changes.
 */
export function useQuery(path, parameters = {}, { every, version } = {}) {
  const url = `${path}?${new URLSearchParams(parameters)}`;
  const [result, setResult] = useState({});
  const visible = useVisible();
  useEffect(() => {
    if (!visible || !path) return undefined;
    const abort = new AbortController();
    let timer;
    const load = async () => {
      const next = await get(url, abort.signal);
      if (abort.signal.aborted) return;
      // The page's banner reports a lost server, so the last data can stay.
      setResult(before => (next.offline && before.url === url ? before : { ...next, url }));
      const delay = every ?? (next.retry && RECONNECT_MILLIS);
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

/**
 * Runs an action. Returns `failure`, which is empty if the cluster accepted it, whether it `changed` anything, the
 * command's `warnings`, and its `details` if it printed more than those.
 * If the action has hazards, `failure` describes them, and `accept` has their tokens.
 */
export async function post(parameters) {
  try {
    const response = await fetch(`do?${new URLSearchParams(parameters)}`, { method: 'POST', headers: { 'X-Stackctl': 'page' } });
    const result = response.ok ? await response.json() : { code: 1, text: await response.text() };
    if (result.code === 0) {
      const [warnings, notices] = [result.warnings.trim(), result.notices.trim()];
      return { failure: '', changed: result.effect === 'changed', warnings, details: notices === warnings ? '' : notices };
    }
    if (result.accept) return { failure: `Nothing was changed, because this would do harm:\n${result.harm}`, accept: result.accept.split(',') };
    const failure = result.text.trim() || `The command exited with code ${result.code}.`;
    return { failure: result.effect === 'unknown' ? `${UNKNOWN_RESULT}\n${failure}` : failure };
  } catch {
    return { failure: `${UNKNOWN_RESULT}\n${NOT_RESPONDING}` };
  }
}
