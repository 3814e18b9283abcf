import { effect } from '@preact/signals';
import { readLink, writeLink, type PageLink } from '../model/link.ts';
import type { Session } from './session.ts';

/** Least time between changes of the address. Browsers block a page that changes it too often. */
const AT_MOST_EVERY_MS = 200;

/** Writes the cursor into the address, and moves the cursor when a reader edits the address. */
export function mirrorAddress(session: Session): void {
  let timer: number | undefined;
  effect(() => {
    const n = session.event.value?.n;
    void [session.runs.fork.value, session.live.value?.link.value];
    if (n === undefined) return;
    timer ??= window.setTimeout(() => {
      timer = undefined;
      history.replaceState(null, '', writeLink(placeOf(session)));
    }, AT_MOST_EVERY_MS);
  });
  window.addEventListener('hashchange', ({ newURL }) => {
    // The timer above may have overwritten the address since the reader edited it.
    const { n, fork } = readLink(new URL(newURL).hash);
    const here = placeOf(session);
    const id = fork ?? session.runs.tree.peek().root?.id;
    if (n === undefined || id === undefined || (n === here.n && fork === here.fork)) return;
    session.navigation.seekIn(id, n);
  });
}

/** The cursor's position as the fields of a link. */
export function placeOf(session: Session): PageLink {
  const fork = session.runs.fork.peek();
  return {
    n: session.event.peek()?.n,
    fork: fork === session.runs.tree.peek().root ? undefined : fork?.id,
    live: session.live.peek()?.link.peek(),
  };
}
