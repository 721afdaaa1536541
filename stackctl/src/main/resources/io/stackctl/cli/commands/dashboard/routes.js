// The URLs of the views. They are fragments, so that the token in the path stays the same.
import { useEffect, useState } from './dom.js';

const url = (...parts) => '#/' + parts.filter(Boolean).map(encodeURIComponent).join('/');

export const overviewUrl = url();
export const nodesUrl = url('nodes');
export const stackUrl = (name, tab) => url('stacks', name, tab);
export const serviceUrl = (name, tab) => url('services', name, tab);
export const taskUrl = (service, id) => url('services', service, 'tasks', id);
export const nodeUrl = id => url('nodes', id);

/** Returns the segments of the current URL, such as ['stacks', 'shop', 'logs']. */
export function useRoute() {
  const [hash, setHash] = useState(location.hash);
  useEffect(() => {
    const update = () => setHash(location.hash);
    addEventListener('hashchange', update);
    update();
    return () => removeEventListener('hashchange', update);
  }, []);
  try {
    return hash.split('/').slice(1).filter(Boolean).map(decodeURIComponent);
  } catch {
    return [hash];
  }
}
