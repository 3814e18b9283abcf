import type { ReadTrace, TraceProblem } from '@netsplit/simulator/trace';
import { batch, computed, signal } from '@preact/signals';
import * as cursor from '../model/cursor.ts';
import type { Action } from '../model/keys.ts';
import type { PageLink } from '../model/link.ts';
import { RunModel } from '../model/run-model.ts';
import type { StorySentence } from '../model/story.ts';
import { DiagramView } from './diagram-view.ts';
import type { LiveSession } from './live/live-session.ts';
import { OtherPane } from './other-pane.ts';
import { ActionTable, type Actions } from './session/actions.ts';
import { Classroom } from './session/classroom.ts';
import { Explain } from './session/explain.ts';
import { Navigation } from './session/navigation.ts';
import { Playback } from './session/playback.ts';
import { Runs } from './session/runs.ts';
import { Searching } from './session/searching.ts';
import { toggleTheme } from './theme.ts';

export type Tab = 'diagram' | 'state' | 'events' | 'live';
export type Dialog = 'help' | 'go-to' | 'export' | undefined;

/**
 * The state of the page: the open runs, the cursor and the actions. Most of it is in the modules of the
 * folder `session`.
 */
export class Session {
  readonly runs = new Runs();
  readonly diagram = new DiagramView(this);
  readonly other = new OtherPane(this);
  readonly navigation = new Navigation(this.runs, () => this.diagram.follow());
  readonly playback = new Playback(this.runs, this.navigation);
  readonly explain = new Explain(this.runs, this.navigation);
  readonly searching = new Searching(this.runs, this.navigation);
  readonly actions = new ActionTable();
  readonly classroom = new Classroom(this);

  readonly problems = signal<readonly TraceProblem[]>([]);
  /** The name of the file that a reader opened by hand. */
  readonly fileName = signal<string | undefined>(undefined);
  readonly isLoading = signal(true);
  readonly tab = signal<Tab>('diagram');
  readonly dialog = signal<Dialog>(undefined);
  /** The key that was pressed and waits for the next one. */
  readonly prefix = signal<string | undefined>(undefined);
  /** The live session of this page; undefined for a recorded run. */
  readonly live = signal<LiveSession | undefined>(undefined);

  /** The reader's choice for the left column. */
  readonly side = signal<'events' | 'act' | undefined>(undefined);
  /** Whether the left column has the panels for acting by hand. A story begins with its events. */
  readonly isActing = computed(
    () =>
      (this.side.value ?? (this.live.value?.isByHand.value === true ? 'act' : 'events')) === 'act',
  );

  /** The sentences of the run's story, from the live session or from the trace. */
  readonly story = computed<readonly StorySentence[]>(
    () => this.live.value?.story.value ?? this.model.value?.trace.end?.story ?? [],
  );

  constructor() {
    this.actions.provide(pausing(this.playback, this.navigation.actions));
    this.actions.provide(pausing(this.playback, this.explain.actions));
    this.actions.provide(pausing(this.playback, this.searching.actions));
    this.actions.provide(this.playback.actions);
    this.actions.provide(viewActions(this));
  }

  get model() {
    return this.runs.model;
  }

  get layout() {
    return this.runs.layout;
  }

  get axisMode() {
    return this.runs.axisMode;
  }

  get cursor() {
    return this.navigation.cursor;
  }

  get event() {
    return this.navigation.event;
  }

  get sentence() {
    return this.navigation.sentence;
  }

  /** Shows a trace at the link's event, or at the opening event. Reports an unreadable trace, and keeps the shown run. */
  open(read: ReadTrace, { n, fork }: Partial<PageLink> = {}, fileName?: string): void {
    const model = this.#modelOf(read);
    if (model === undefined) return;
    this.playback.pause();
    const last = model.trace.events.at(-1)?.n ?? 0;
    batch(() => {
      if (fork === undefined && n !== undefined && n > last) {
        const message = `There is no event #${n}: the run ends at #${last}.`;
        this.problems.value = [{ line: 0, message }, ...read.problems];
      }
      this.fileName.value = fileName;
      this.runs.open(model, fileName ?? model.trace.header.lab ?? 'the run');
      this.cursor.value = n === undefined ? model.opening : cursor.toNumber(model, n);
      if (fork !== undefined) this.runs.show(fork);
    });
    this.diagram.reset();
  }

  /** Opens a trace for comparison with the shown run. */
  openBeside(read: ReadTrace, fileName: string): void {
    if (this.model.peek() === undefined) return this.open(read, {}, fileName);
    const model = this.#modelOf(read);
    if (model !== undefined) this.runs.addBeside(fileName, model);
    return undefined;
  }

  /** Reports that no trace could be opened. */
  fail(message: string): void {
    this.isLoading.value = false;
    this.problems.value = [{ line: 0, message }];
  }

  seek(position: number): void {
    this.navigation.seek(position);
  }

  seekNumber(n: number): void {
    this.navigation.seekNumber(n);
  }

  do(action: Action): void {
    this.actions.do(action);
  }

  #modelOf({ trace, problems }: ReadTrace): RunModel | undefined {
    this.isLoading.value = false;
    this.problems.value = problems;
    return trace === undefined ? undefined : new RunModel(trace);
  }
}

/** Pauses the playback when a reader moves the cursor. */
function pausing(playback: Playback, actions: Actions): Actions {
  const pauseAnd = (act: () => void) => () => {
    playback.pause();
    act();
  };
  return Object.fromEntries(Object.entries(actions).map(([name, act]) => [name, pauseAnd(act)]));
}

/** Actions that change only the view. */
function viewActions(session: Session): Actions {
  const { diagram, dialog, explain, runs } = session;
  const open = (name: Exclude<Dialog, undefined>) => () => {
    dialog.value = dialog.peek() === name ? undefined : name;
  };
  return {
    help: open('help'),
    'go-to': open('go-to'),
    export: open('export'),
    // Close the view that was opened last.
    close: () => {
      if (dialog.peek() !== undefined) dialog.value = undefined;
      else if (explain.why.peek().length > 0) explain.forget();
      else if (session.searching.query.peek() !== '') session.searching.set('');
      else explain.isConeShown.value = false;
    },
    theme: () => {
      toggleTheme();
      diagram.repaint();
    },
    axis: () => {
      runs.axisMode.value = runs.axisMode.peek() === 'even' ? 'true' : 'even';
      diagram.reset();
    },
    'both-runs': () => {
      runs.isOtherDrawn.value = !runs.isOtherDrawn.peek();
    },
    'zoom-in': () => diagram.zoom(1.4),
    'zoom-out': () => diagram.zoom(1 / 1.4),
    fit: () => diagram.fit(),
  };
}
