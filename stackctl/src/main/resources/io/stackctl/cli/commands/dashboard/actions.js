// The actions on services and stacks. Each is confirmed in a dialog, which also shows its error or its hazards.
import { useConnected } from './connection.js';
import { Fragment, createContext, h, useContext, useEffect, useLayoutEffect, useRef, useState } from './dom.js';
import { count } from './format.js';
import { useCluster } from './model.js';
import { post } from './server.js';

const NOTICE_MILLIS = 8000;
const MOST_REPLICAS = 999_999_999;

export const scale = service => ({
  label: 'Scale',
  title: `Scale ${service.name}`,
  text: service.stack ? `The next deploy of ${service.stack} sets the count from its compose file again.` : '',
  replicas: service.wanted,
  request: { what: 'scale', name: service.name },
  done: number => `Scaling ${service.name} to ${count(Number(number), 'replica')}.`,
});

export const restart = service => ({
  label: 'Restart',
  title: `Restart ${service.name}?`,
  text: 'All of its tasks are replaced according to its update settings.',
  request: { what: 'restart', name: service.name },
  done: () => `Restarting ${service.name}.`,
});

export const resume = service => ({
  label: 'Resume',
  title: `Resume the ${service.reverting ? 'rollback' : 'update'} of ${service.name}?`,
  text: 'It continues with the remaining tasks.',
  request: { what: 'resume', name: service.name },
  done: () => `Resuming ${service.name}.`,
});

export const promote = name => ({
  label: 'Promote',
  title: `Promote the canary of ${name}?`,
  text: 'The remaining tasks are updated to the new version.',
  request: { what: 'promote', name },
  done: () => `Promoting ${name}.`,
});

export const abort = stack => ({
  label: 'Abort',
  title: `Abort revision ${stack.revision} of ${stack.name}?`,
  text: `Every service that revision ${stack.revision} changed returns to revision ${stack.fallback}.`,
  request: { what: 'abort', name: stack.name },
  done: () => `Rolling back ${stack.name} to revision ${stack.fallback}.`,
});

export const restore = (name, revision) => ({
  label: 'Roll back',
  title: `Roll back ${name} to revision ${revision}?`,
  text: 'Every service returns to that revision, including its replica count, secrets and configs.',
  request: { what: 'restore', name, number: revision },
  done: () => `Rolling back ${name} to revision ${revision}.`,
});

/** Undoes the unfinished release that changed the service, or else the service's last update. */
export function rollBack(service, stack) {
  if (service.undo === 'release') {
    return { ...abort(stack), label: 'Roll back', title: `Roll back ${stack.name} to revision ${stack.fallback}?` };
  }
  return {
    label: 'Roll back',
    title: `Roll back ${service.name}?`,
    text: 'The service returns to its previous version.',
    request: { what: 'rollback', name: service.name },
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
  useEffect(() => {
    // Warnings stay until they are dismissed.
    if (notice?.details) return undefined;
    const timer = setTimeout(setNotice, NOTICE_MILLIS);
    return () => clearTimeout(timer);
  }, [notice]);
  const open = next => {
    setNotice();
    setAction(next);
  };
  return h(ActionContext.Provider, { value: open },
    children,
    action && h(Confirmation, { action, onDone: (text, details) => setNotice({ text, details }), onClose: () => setAction() }),
    h('div.notices', { role: 'status' }, notice && h('p.notice', notice.text),
      notice?.details ? h('div.notice.details', h('pre', notice.details),
        h('button', { type: 'button', onClick: () => setNotice() }, 'Dismiss')) : null));
}

function replicasError(text) {
  if (!/^\d+$/.test(text)) return 'Enter a whole number of replicas, 0 or more.';
  return Number(text) > MOST_REPLICAS ? `Enter at most ${MOST_REPLICAS.toLocaleString('en')} replicas.` : '';
}

function Confirmation({ action, onDone, onClose }) {
  const connected = useConnected();
  const dialog = useRef();
  const scales = action.replicas !== undefined;
  const [replicas, setReplicas] = useState(String(action.replicas));
  const [running, setRunning] = useState(false);
  const [error, setError] = useState('');
  // The tokens of the hazards that the dialog has shown. Only the checkbox accepts them, so that a repeated Enter does not.
  const [tokens, setTokens] = useState('');
  const [accepted, setAccepted] = useState(false);
  // A rollback that would bring back a replaced secret can keep the current one instead.
  const [keepsSecrets, setKeepsSecrets] = useState(false);
  const offersKeeping = tokens.startsWith('secret:');
  const invalid = scales ? replicasError(replicas.trim()) : '';
  useLayoutEffect(() => {
    dialog.current.showModal();
    dialog.current.querySelector('input')?.select();
  }, []);

  async function submit(event) {
    event.preventDefault();
    if (invalid || running) return;
    const request = scales ? { ...action.request, number: Number(replicas) } : action.request;
    setRunning(true);
    setError('');
    const { failure, notices, accept = '' } = await post({ ...request, ...(accepted && { accept: tokens }), ...(keepsSecrets && { secrets: 'keep' }) });
    setKeepsSecrets(false);
    setTokens(accept && accepted ? `${tokens},${accept}` : accept);
    setAccepted(false);
    setRunning(false);
    setError(failure);
    if (!failure) dialog.current?.close();
    // A browser may close the dialog on a repeated Escape, and the error must not be lost with it.
    if (!failure || !dialog.current) onDone(failure || action.done(request.number), notices);
  }

  return h('dialog', { ref: dialog, 'aria-labelledby': 'dialog-title', onClose, onCancel: event => running && event.preventDefault() },
    h('form', { onSubmit: submit, noValidate: true },
      h('h2', { id: 'dialog-title' }, action.title),
      action.text && h('p.faint', action.text),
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
      !connected && h('p.invalid', 'Wait until the dashboard is connected again.'),
      error && h('pre.error', { role: 'alert' }, error),
      offersKeeping && h('label.consent',
        h('input', { type: 'radio', name: 'secrets', checked: keepsSecrets, onChange: () => { setKeepsSecrets(true); setAccepted(false); } }),
        'Keep the current secrets'),
      offersKeeping && h('label.consent',
        h('input', { type: 'radio', name: 'secrets', checked: accepted, onChange: () => { setKeepsSecrets(false); setAccepted(true); } }),
        'Restore the earlier secrets'),
      tokens && !offersKeeping && h('label.consent',
        h('input', { type: 'checkbox', checked: accepted, onChange: event => setAccepted(event.target.checked) }),
        'This is intended'),
      h('div.buttons',
        h('button', { type: 'button', disabled: running, onClick: () => dialog.current.close() }, 'Cancel'),
        h('button.primary', { type: 'submit', disabled: !connected, 'aria-disabled': running || Boolean(invalid) }, running ? 'Working…' : action.label))));
}
