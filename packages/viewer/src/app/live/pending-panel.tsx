import type { PendingView } from '../../live/protocol.ts';
import { formatMs } from '../../model/ticks.ts';
import { Glyph } from '../glyph.tsx';
import type { Session } from '../session.ts';
import { type LiveSession, nameOf } from './live-session.ts';
import { NodeActions } from './node-actions.tsx';

/** Most pending events in the list. The others are only counted. */
const MOST_SHOWN = 60;

/** The pending events at the cursor, the earliest first. One of them is chosen. */
export function Pending({
  session,
  live,
}: {
  readonly session: Session;
  readonly live: LiveSession;
}) {
  const list = live.pending.value;
  const events = list?.events ?? [];
  const n = live.n.value;
  const isPast =
    !live.isAtEnd.value ||
    live.fork.value?.isFixed === true ||
    live.fork.value?.misfit !== undefined;
  // The list follows the cursor a moment later.
  const isBehind = list?.n !== n || list.fork !== live.fork.value?.id;
  return (
    <section class="pending" aria-label="What may happen next" aria-busy={isBehind}>
      <h2>
        May happen next <small>after #{n}</small>
        {live.mayAct && (
          <span class={`where-to ${isPast ? 'forks' : ''}`}>
            {isPast ? 'a choice here makes a fork' : 'only a fault makes a fork'}
          </span>
        )}
      </h2>
      <ol class="pending-list">
        {events.slice(0, MOST_SHOWN).map((event) => (
          <Item key={nameOf(event)} live={live} event={event} nowMs={list?.nowMs ?? 0} />
        ))}
        {events.length > MOST_SHOWN && (
          <li class="note">… and {events.length - MOST_SHOWN} more</li>
        )}
        {events.length === 0 && (
          <li class="note">
            {live.fork.value?.end === undefined
              ? 'Nothing is pending: no message under way, no timer set.'
              : 'The run is over.'}
          </li>
        )}
      </ol>
      <p class="chosen-text" title={live.chosen.value?.what}>
        {live.chosen.value?.what}
      </p>
      {live.mayAct && <ChosenActions live={live} />}
      {live.mayAct && <NodeActions session={session} live={live} nodes={list?.nodes ?? []} />}
    </section>
  );
}

interface ItemProps {
  readonly live: LiveSession;
  readonly event: PendingView;
  readonly nowMs: number;
}

function Item({ live, event, nowMs }: ItemProps) {
  const isChosen = live.chosen.value === event;
  const due = event.atMs - nowMs;
  const take = (): void => live.choose({ do: 'take', event: [...event.event] });
  return (
    <li>
      <button
        type="button"
        class={`pending-item ${event.kind}`}
        aria-pressed={isChosen}
        title={`${event.what}${live.mayAct ? ' · double click: let it happen' : ''}`}
        onClick={() => {
          live.chosenName.value = nameOf(event);
        }}
        onDblClick={live.mayAct ? take : undefined}
      >
        <Glyph kind={event.kind === 'other' ? 'fault' : event.kind} />
        <b>{event.from === undefined ? event.node : `${event.from} → ${event.node}`}</b>
        <span class="what">{event.what}</span>
        <small>{due <= 0 ? 'due' : `in ${formatMs(Math.round(due * 1000))}`}</small>
      </button>
    </li>
  );
}

const TAKE: Readonly<Record<PendingView['kind'], string>> = {
  message: 'Deliver',
  timer: 'Fire',
  request: 'Deliver',
  start: 'Start',
  other: 'Let it happen',
};

/** The actions on the chosen event. */
function ChosenActions({ live }: { readonly live: LiveSession }) {
  const chosen = live.chosen.value;
  if (chosen === undefined) return null;
  const event: [number, number] = [...chosen.event];
  const { kind } = chosen;
  return (
    <div class="act-row" role="group" aria-label="The chosen event">
      <button type="button" class="main" onClick={() => live.choose({ do: 'take', event })}>
        {TAKE[kind]} <kbd>i i</kbd>
      </button>
      {kind === 'message' && (
        <>
          <button type="button" onClick={() => live.choose({ do: 'drop', event })}>
            Drop <kbd>i d</kbd>
          </button>
          <button type="button" onClick={() => live.choose({ do: 'duplicate', event })}>
            Duplicate <kbd>i y</kbd>
          </button>
        </>
      )}
      {(kind === 'message' || kind === 'request') && (
        <button type="button" onClick={() => live.choose({ do: 'delay', event, byMs: DELAY_MS })}>
          Delay {DELAY_MS} ms
        </button>
      )}
    </div>
  );
}

const DELAY_MS = 50;
