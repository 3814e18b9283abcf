import { violationWords } from '../model/violation-words.ts';
import { Diagram, OtherDiagram } from './diagram.tsx';
import { GoTo, Help } from './dialogs.tsx';
import { EventDetail } from './event-detail.tsx';
import { EventList } from './event-list.tsx';
import { ExportDialog } from './export-dialog.tsx';
import { DropHint } from './file-drop.tsx';
import { ColumnEdge } from './column-edge.tsx';
import { widths } from './column-widths.ts';
import { Coach } from './coach.tsx';
import { ClusterPanel } from './picture/cluster-panel.tsx';
import { LiveDock, LiveNote } from './live/live-dock.tsx';
import { StoryBar } from './story-bar.tsx';
import { Header } from './header.tsx';
import { Problems } from './problems.tsx';
import { RunsPanel } from './runs-panel.tsx';
import type { Session, Tab } from './session.ts';
import { StatePanel } from './state-panel.tsx';
import { Toolbar } from './toolbar.tsx';
import { Transport } from './transport.tsx';
import { WhyStrip } from './why-strip.tsx';

const TABS: readonly (readonly [Tab, string])[] = [
  ['diagram', 'Diagram'],
  ['state', 'State'],
  ['events', 'Events'],
];

export function Page({ session }: { readonly session: Session }) {
  const { value: live } = session.live;
  const isOpen = session.model.value !== undefined && session.model.value.count > 0;
  return (
    <>
      <Header session={session} />
      <Coach session={session} />
      <Problems session={session} />
      <StoryBar session={session} />
      {live !== undefined && <LiveNote live={live} />}
      {isOpen ? <Workbench session={session} /> : <Welcome session={session} />}
      {isOpen && <Transport session={session} />}
      <p class="unseen" role="status" aria-live="polite">
        {session.playback.isPlaying.value ? 'playing' : announcement(session)}
      </p>
      <Help session={session} />
      <GoTo session={session} />
      <ExportDialog session={session} />
      <DropHint session={session} />
    </>
  );
}

/** The event's sentence for a screen reader, with the rule that it broke. */
function announcement({ sentence, event, model }: Session): string {
  const violation = model.value?.trace.violations.find(({ n }) => n === event.value?.n);
  if (violation === undefined) return sentence.value;
  const { where, rule } = violationWords(violation);
  return `${sentence.value}. ${where}: ${rule}`;
}

function Workbench({ session }: { readonly session: Session }) {
  const { value: tab } = session.tab;
  const { value: live } = session.live;
  const isActing = live !== undefined && session.isActing.value;
  const { side, now } = widths.value;
  const liveTab = ['live', live?.mayAct === true ? 'Act' : 'Pending'] as const;
  return (
    <main
      class={`workbench on-${tab} ${isActing ? 'is-acting' : ''}`}
      style={{ '--side-width': pixels(side), '--now-width': pixels(now) }}
    >
      <nav class="tabs" role="tablist" aria-label="Views">
        {(live === undefined ? TABS : [...TABS, liveTab]).map(([name, label]) => (
          <button
            type="button"
            key={name}
            role="tab"
            aria-selected={tab === name}
            onClick={() => {
              session.tab.value = name;
              if (name === 'live') session.side.value = 'act';
              if (name === 'events') session.side.value = 'events';
            }}
          >
            {label}
          </button>
        ))}
      </nav>
      <aside class="side">
        {live !== undefined && <SideSwitch session={session} />}
        <RunsPanel session={session} />
        {isActing ? <LiveDock session={session} live={live} /> : <EventList session={session} />}
        <ColumnEdge column="side" label="Width of the left column" />
      </aside>
      <div class="middle">
        <Toolbar session={session} />
        <Diagram session={session} />
        <OtherDiagram session={session} />
        <div class="lower">
          <WhyStrip session={session} />
          <EventDetail session={session} />
        </div>
      </div>
      <div class="now">
        <ClusterPanel session={session} />
        <StatePanel session={session} />
        <ColumnEdge column="now" label="Width of the right column" />
      </div>
    </main>
  );
}

function pixels(width: number | undefined): string | undefined {
  return width === undefined ? undefined : `${width}px`;
}

/** Switches the left column between the events and the panels for acting by hand. */
function SideSwitch({ session }: { readonly session: Session }) {
  const { isActing, side } = session;
  return (
    <div class="side-switch" role="group" aria-label="Left column">
      <button
        type="button"
        aria-pressed={!isActing.value}
        onClick={() => {
          side.value = 'events';
        }}
      >
        Events
      </button>
      <button
        type="button"
        aria-pressed={isActing.value}
        onClick={() => {
          side.value = 'act';
        }}
      >
        {session.classroom.isFollowing.value ? 'Pending' : 'Act by hand'}
      </button>
    </div>
  );
}

/** The page without a run. */
function Welcome({ session }: { readonly session: Session }) {
  const { value: model } = session.model;
  return (
    <main class="welcome">
      <h2>
        {session.isLoading.value
          ? 'Reading the trace…'
          : model === undefined
            ? 'No run to show'
            : 'Nothing happened in this run'}
      </h2>
      {!session.isLoading.value && (
        <p>
          Drop a trace here, or a ShiViz log, or open one. A failing test leaves a trace, and says
          how to view it.
        </p>
      )}
    </main>
  );
}
