// The result of an action: one line, any warnings, and the command's output on request.
import { h, useEffect, useRef } from '../dom.js';
import { withCode } from './basics.js';

const NOTICE_MILLIS = 8000;

/** A notice with warnings stays until it is dismissed. Any other disappears once it is no longer in use. */
export function Notice({ notice, notice: { text, warnings, details }, onDismiss }) {
  const element = useRef();
  useEffect(() => {
    if (warnings) return undefined;
    const timer = setInterval(() => element.current.matches(':hover, :focus-within, :has([open])') || onDismiss(), NOTICE_MILLIS);
    return () => clearInterval(timer);
  }, [notice]);
  return h('div.notice', { ref: element },
    h('p', text),
    h('button', { type: 'button', onClick: () => onDismiss() }, 'Dismiss'),
    warnings && h('div.warnings', { tabIndex: 0 }, withCode(warnings)),
    details && h('details', h('summary', 'Details'), h('pre', { tabIndex: 0 }, details)));
}
