import { meaningOf } from '../model/keys.ts';
import type { Session } from './session.ts';

/** Modifier keys, which do nothing by themselves. */
const HELD = ['Shift', 'Control', 'Alt', 'Meta', 'CapsLock'];

/** Handles the keys of the key table wherever the focus is, except in text fields. */
export function bindKeys(session: Session): void {
  window.addEventListener('keydown', (event) => {
    const target = event.target instanceof Element ? event.target : document.body;
    if (event.defaultPrevented || HELD.includes(event.key)) return;
    if (target.closest('input, textarea, select') !== null) return;
    const prefix = session.prefix.peek();
    session.prefix.value = undefined;
    const meaning = meaningOf(event, prefix, (action) => session.actions.can(action));
    if (meaning === undefined) return explainKey(session, event);
    // In a dialog, the browser handles all keys but the one for help. On a button, Space presses the button.
    const isHelp = meaning.kind === 'action' && meaning.action === 'help';
    if (session.dialog.peek() !== undefined && !isHelp) return;
    if (event.key === ' ' && target.closest('button, summary, label') !== null) return;
    event.preventDefault();
    if (meaning.kind === 'prefix') session.prefix.value = meaning.prefix;
    else session.do(meaning.action);
  });
}

/** Tells a reader who follows a live session why a key of the presenter does nothing. */
function explainKey({ actions, dialog, live }: Session, press: KeyboardEvent): void {
  const followed = live.peek();
  if (followed === undefined || followed.mayAct || dialog.peek() !== undefined) return;
  if (meaningOf(press, undefined, (action) => !actions.can(action)) === undefined) return;
  followed.note.value = {
    tone: 'word',
    text: 'Only the presenter can change the run: this page follows.',
  };
}
