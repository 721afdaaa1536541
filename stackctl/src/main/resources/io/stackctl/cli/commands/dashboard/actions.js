// The actions on services and stacks. Each is confirmed in a dialog, which also shows its error or its hazards.
import { useConnected } from './connection.js';
import { Fragment, createContext, h, useContext, useEffect, useLayoutEffect, useRef, useState } from './dom.js';
import { count } from './format.js';
import { useCluster } from './model.js';
import { withCode } from './parts/basics.js';
import { Change } from './parts/changes.js';
import { Notice } from './parts/notice.js';
import { post, useQuery } from './server.js';

const MOST_REPLICAS = 999_999_999;
/** In a query for changes, this revision number stands for what the stack runs now. */
const RUNNING = 0;

/**
 * Every request names the versions of the stacks and services that its dialog describes. The manager refuses the request if
 * one of them has changed.
 */
const request = (what, name, described, number) => ({
  what,
  name,
  seen: described.map(item => item?.seen).filter(Boolean).join(','),
  ...(number && { number }),
});

/** A rollback also undoes manual changes to the stack's services, which create no revision. */
const withServices = stack => [stack, ...stack.services.filter(service => service.inRevision)];

const sentences = (...parts) => parts.filter(Boolean).join(' ');

export const scale = (service, stack) => ({
  label: 'Scale',
  title: `Scale ${service.name}`,
  text: sentences(
    service.stopped ? 'The service is stopped, and scaling starts it.' : `It is set to ${count(service.wanted, 'replica')} now.`,
    service.canary && 'The canary stays held, and added tasks run the old version.',
    service.stack && `The next deploy of ${service.stack} sets the count from its compose file again.`),
  replicas: service.wanted,
  request: request('scale', service.id, [stack, service]),
  // The manager reports a change even for the same count if the request clears the status of a rollback.
  done: number => (number === service.wanted && !service.stopped
    ? `The replica count of ${service.name} was not changed.`
    : `Scaling ${service.name} to ${count(number, 'replica')}.`),
});

/** The services that restart together with this one, directly or indirectly. */
function dependents(service, stack) {
  const found = [service];
  for (const { name } of found) {
    found.push(...stack.services.filter(other => !other.job && !found.includes(other) && other.restartsWith.includes(name)));
  }
  return found.slice(1);
}

export function restart(service, stack) {
  const others = dependents(service, stack);
  const refusal = [service, ...others].find(other => other.restartRefusal)?.restartRefusal;
  if (refusal) return { label: 'Restart', title: `${service.name} cannot be restarted`, refusal };
  return {
    label: 'Restart',
    title: `Restart ${service.name}?`,
    text: sentences(
      service.stopped ? `The service is stopped, and starts with ${service.image}.` : `All of its tasks are replaced with tasks of ${service.image}, according to its update settings.`,
      others.length > 0 && `These services depend on it and restart too: ${others.map(other => other.name).join(', ')}.`),
    request: request('restart', service.id, [stack, service, ...others]),
    done: () => `Restarting ${service.name}.`,
  };
}

export const resume = (service, stack) => ({
  label: 'Resume',
  title: `Resume the ${service.reverting ? 'rollback' : 'update'} of ${service.name}?`,
  text: `The remaining tasks${service.canary ? ' of the canary' : ''} are replaced with tasks of ${service.image}.`,
  request: request('resume', service.id, [stack, service]),
  done: () => `Resuming ${service.name}.`,
});

export const promote = stack => ({
  label: 'Promote',
  title: `Promote revision ${stack.revision} of ${stack.name}?`,
  text: `The remaining tasks of ${stack.services.filter(service => service.canary).map(service => service.name).join(', ')} get the canary's version.`,
  changes: stack.fallback && { stack: stack.name, from: stack.fallback, to: stack.revision },
  request: request('promote', stack.name, [stack]),
  done: () => `Promoting ${stack.name}.`,
});

export const abort = stack => ({
  label: 'Abort',
  title: `Abort revision ${stack.revision} of ${stack.name}?`,
  text: `Every service that revision ${stack.revision} changed returns to revision ${stack.fallback}. Data in volumes stays as it is.`,
  changes: { stack: stack.name, from: stack.revision, to: stack.fallback },
  request: request('abort', stack.name, [stack]),
  done: () => `Rolling back ${stack.name} to revision ${stack.fallback}.`,
});

/** `caution` says what went wrong with that revision. */
export const restore = (stack, revision, caution) => ({
  label: 'Roll back',
  title: `Roll back ${stack.name} to revision ${revision}?`,
  text: 'Every service returns to that revision, including its replica count, secrets and configs. Data in volumes stays as it is.',
  textKeepingSecrets: 'Every service returns to that revision, including its replica count and configs, but keeps its current secrets. Data in volumes stays as it is.',
  caution,
  changes: { stack: stack.name, from: RUNNING, to: revision },
  request: request('restore', stack.name, withServices(stack), revision),
  done: () => `Rolling back ${stack.name} to revision ${revision}.`,
});

/** Undoes the release that gave the service its version, or else the service's last update. */
export function rollBack(service, stack) {
  if (service.undo === 'revision') return restore(stack, stack.fallback);
  if (service.undo === 'release' && service.canary && service.health.level === 'held') return abort(stack);
  if (service.undo === 'release') {
    const undone = abort(stack);
    return {
      ...undone,
      label: 'Roll back',
      title: `Roll back ${stack.name} to revision ${stack.fallback}?`,
      text: `${undone.text} A service keeps its new version if that may have upgraded its data.`,
      request: request('undo', stack.name, withServices(stack)),
    };
  }
  return {
    label: 'Roll back',
    title: `Roll back ${service.name}?`,
    text: 'The service returns to its previous version.',
    changes: { service: service.id },
    request: request('rollback', service.id, [stack, service]),
    done: () => `Rolling back ${service.name}.`,
  };
}

const ActionContext = createContext();

/** Renders nothing if the role does not permit changes. */
export function ActionButton({ action, primary, label }) {
  const open = useContext(ActionContext);
  const connected = useConnected();
  if (useCluster().readOnly) return null;
  return h('button', { type: 'button', class: primary && 'primary', disabled: !connected, onClick: () => open(action) }, label ?? action.label);
}

/** Provides the dialog and the notice for the buttons inside it. They outlive a button that the action removes. */
export function Actions({ children }) {
  const [action, setAction] = useState();
  const [notice, setNotice] = useState();
  // A dialog belongs to the page on which it was opened.
  useEffect(() => {
    const close = () => setAction();
    addEventListener('hashchange', close);
    return () => removeEventListener('hashchange', close);
  }, []);
  const open = next => {
    setNotice();
    setAction(next);
  };
  return h(ActionContext.Provider, { value: open },
    children,
    action && h(action.refusal ? Refusal : Confirmation, { action, onDone: setNotice, onClose: () => setAction() }),
    h('div.notices', { role: 'status' }, notice && h(Notice, { notice, onDismiss: setNotice })));
}

/** Takes the place of the confirmation if the command is known to refuse the action. */
function Refusal({ action, onClose }) {
  const dialog = useRef();
  useLayoutEffect(() => dialog.current.showModal(), []);
  return h('dialog', { ref: dialog, 'aria-labelledby': 'dialog-title', onClose },
    h('form',
      h('h2', { id: 'dialog-title' }, action.title),
      h('p.sentence', withCode(action.refusal)),
      h('div.buttons', h('button', { type: 'button', onClick: () => dialog.current.close() }, 'Close'))));
}

function replicasError(text) {
  if (!/^\d+$/.test(text)) return 'Enter a whole number of replicas, 0 or more.';
  return Number(text) > MOST_REPLICAS ? `Enter at most ${MOST_REPLICAS.toLocaleString('en')} replicas.` : '';
}

/** The action does not wait for this list, so that a slow manager cannot delay a rollback. */
function Changes({ query: { data, error } }) {
  if (!data) return h('p.faint', error ? `The changes are not available: ${error}` : 'Loading the changes…');
  return h('pre.diff', { tabIndex: 0, 'aria-label': 'Changes' }, data.length ? data.map(line => h(Change, { line })) : 'nothing');
}

const isSecret = token => token.startsWith('secret:');

const Consent = ({ label, ...input }) => h('label.consent', h('input', input), label);

function Confirmation({ action, onDone, onClose }) {
  const connected = useConnected();
  const dialog = useRef();
  const scales = action.replicas !== undefined;
  const [replicas, setReplicas] = useState(String(action.replicas));
  const [running, setRunning] = useState(false);
  const [error, setError] = useState('');
  // The tokens of the hazards that the dialog has shown. Only a choice accepts them, so that a repeated Enter does not.
  const [tokens, setTokens] = useState([]);
  // For replaced secrets, the choice is 'keep' or 'restore'. The checkbox covers all other hazards.
  const [secrets, setSecrets] = useState('');
  const [accepted, setAccepted] = useState(false);
  const hasOtherHazards = !tokens.every(isSecret);
  const keeping = secrets === 'keep' && { secrets };
  const changes = useQuery(action.changes && 'changes', { ...action.changes, ...keeping });
  const onlySecretsDiffer = keeping && changes.data?.length === 0;
  const blocked = !connected || onlySecretsDiffer || (keeping && !changes.data && !changes.error);
  const invalid = scales ? replicasError(replicas.trim()) : '';
  useLayoutEffect(() => {
    dialog.current.showModal();
    dialog.current.querySelector('input')?.select();
  }, []);

  async function submit(event) {
    event.preventDefault();
    if (invalid || running || blocked) return;
    const parameters = scales ? { ...action.request, number: Number(replicas) } : action.request;
    setRunning(true);
    setError('');
    const sent = tokens.filter(token => (isSecret(token) ? secrets === 'restore' : accepted));
    const { failure, warnings, details, changed, accept = [] } = await post({ ...parameters, ...(sent.length && { accept: sent.join(',') }), ...keeping });
    // A further refusal names only the hazards that remain, and the next attempt must answer the earlier ones too.
    setTokens(accept.length ? [...new Set([...sent, ...(keeping ? tokens.filter(isSecret) : []), ...accept])] : []);
    if (!keeping || !accept.length) setSecrets('');
    setAccepted(false);
    setRunning(false);
    setError(failure);
    if (!failure) {
      dialog.current?.close();
      onDone({ text: changed ? action.done(parameters.number) : 'Nothing was changed.', warnings, details });
    } else if (!dialog.current) {
      // The dialog was closed while the action ran, and the error must not be lost with it.
      onDone({ text: action.title, warnings: failure });
    }
  }

  return h('dialog', { ref: dialog, 'aria-labelledby': 'dialog-title', onClose },
    h('form', { onSubmit: submit, noValidate: true },
      h('h2', { id: 'dialog-title' }, action.title),
      action.caution && h('p.caution', action.caution),
      h('p.faint', keeping ? action.textKeepingSecrets ?? `${action.text} The current secrets are kept.` : action.text),
      onlySecretsDiffer
        ? h('p.caution', 'Only secrets differ, so there is nothing to roll back if you keep them.')
        : action.changes && h(Changes, { query: changes }),
      scales && h(Fragment,
        h('label.field', 'Replicas', h('input', {
          value: replicas,
          inputMode: 'numeric',
          autocomplete: 'off',
          'aria-invalid': Boolean(invalid),
          'aria-describedby': 'replicas-error',
          onInput: event => {
            setReplicas(event.target.value);
            setAccepted(false);
          },
        })),
        h('p.invalid', { id: 'replicas-error', 'aria-live': 'polite' }, invalid)),
      running && h('p.faint', 'Closing this dialog does not stop the action. Its result will appear as a notice.'),
      !connected && !running && h('p.invalid', 'Wait until the dashboard is connected again.'),
      error && (!keeping || hasOtherHazards) && h('pre.error', { role: 'alert' }, error),
      tokens.some(isSecret) && [['keep', 'Keep the current secrets'], ['restore', 'Restore the earlier secrets']].map(([choice, label]) =>
        h(Consent, { type: 'radio', name: 'secrets', label, checked: secrets === choice, onChange: () => setSecrets(choice) })),
      hasOtherHazards && h(Consent, { type: 'checkbox', label: 'This is intended', checked: accepted, onChange: event => setAccepted(event.target.checked) }),
      h('div.buttons',
        h('button', { type: 'button', onClick: () => dialog.current.close() }, running || error ? 'Close' : 'Cancel'),
        h('button.primary', { type: 'submit', disabled: blocked, 'aria-disabled': running || Boolean(invalid) }, running ? 'Working…' : action.label))));
}
