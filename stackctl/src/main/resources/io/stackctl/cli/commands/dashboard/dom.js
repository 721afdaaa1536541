// Preact, which page.html loads. It sets every string as text, so users' text never becomes markup.
export const { Fragment, createContext, render } = window.preact;
export const { useContext, useEffect, useLayoutEffect, useMemo, useRef, useState } = window.preactHooks;

/** Like Preact's h, but a tag may carry classes, as in 'p.note', and the properties may be left out. */
export function h(type, ...rest) {
  const first = rest[0];
  const hasProps = first && Object.getPrototypeOf(first) === Object.prototype && !window.preact.isValidElement(first);
  const props = hasProps ? rest.shift() : {};
  if (typeof type !== 'string') return window.preact.h(type, props, ...rest);
  const [tag, ...classes] = type.split('.');
  const names = [...classes, props.class].filter(Boolean).join(' ');
  return window.preact.h(tag, { ...props, class: names || undefined }, ...rest);
}
