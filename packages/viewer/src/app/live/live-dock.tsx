import type { Session } from '../session.ts';
import { Actions } from './act-panel.tsx';
import { EditorsPanel } from './editors-panel.tsx';
import { Laws } from './laws-panel.tsx';
import { GameNote } from './game-note.tsx';
import type { LiveSession } from './live-session.ts';
import { Pending } from './pending-panel.tsx';

/** The panels of a live session: pending events, actions, and laws. */
export function LiveDock({
  session,
  live,
}: {
  readonly session: Session;
  readonly live: LiveSession;
}) {
  return (
    <section class="dock" aria-label="Live session">
      <Pending session={session} live={live} />
      {live.mayAct && <Actions live={live} />}
      <Laws session={session} live={live} />
    </section>
  );
}

/** The server's latest message, until the reader closes it. */
export function LiveNote({ live }: { readonly live: LiveSession }) {
  const note = live.isLost.value
    ? ({
        tone: 'problem',
        text: "The command behind this page does not answer. To go on with these runs, leave the code as it is and type: npx netsplit view '<the address of this page>'",
      } as const)
    : live.note.value;
  const { value: fork } = live.fork;
  return (
    <>
      {note !== undefined && (
        <div class={`live-note ${note.tone}`} role={note.tone === 'problem' ? 'alert' : 'status'}>
          <p>{note.text}</p>
          {!live.isLost.value && (
            <button
              type="button"
              class="quiet icon"
              aria-label="Close"
              onClick={() => {
                live.note.value = undefined;
              }}
            >
              ×
            </button>
          )}
        </div>
      )}
      {fork?.game !== undefined && <GameNote game={fork.game} isPlayer={live.mayAct} />}
      {fork?.editors !== undefined && <EditorsPanel live={live} editors={fork.editors} />}
      {fork?.outcome !== undefined && (
        <div class="live-note" role="status">
          <p>{fork.outcome}</p>
        </div>
      )}
      {fork?.misfit !== undefined && (
        <div class="live-note problem" role="alert">
          <p>
            <b>This fork ends early.</b> {fork.misfit}
          </p>
        </div>
      )}
      {fork?.end !== undefined && live.isAtEnd.value && (
        <div class="live-note problem" role="alert">
          <p>
            <b>{live.mayAct ? 'Your' : 'The presenter’s'} code ended this run.</b>{' '}
            {fork.end.sentence}
            {fork.end.place !== undefined && <code> {fork.end.place}</code>}
            {fork.end.cure !== undefined && `\nWhat to do: ${fork.end.cure}`}
          </p>
          {fork.end.excerpt !== undefined && <pre>{fork.end.excerpt}</pre>}
        </div>
      )}
    </>
  );
}
