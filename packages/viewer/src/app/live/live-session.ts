import { readTrace } from '@netsplit/simulator/trace';
import { batch, computed, effect, signal } from '@preact/signals';
import type {
  EditorAct,
  ForkView,
  LawView,
  LiveChoice,
  PageWord,
  PendingList,
  PendingView,
  ServerWord,
} from '../../live/protocol.ts';
import { type Answer, isAnswerFor } from '../../live/answer.ts';
import { isPartOf } from '../../live/link-parts.ts';
import { ForkTree } from '../../model/forks.ts';
import type { PageLink } from '../../model/link.ts';
import { RunModel } from '../../model/run-model.ts';
import type { DiagramView } from '../diagram-view.ts';
import type { OpenRun } from '../session/open-run.ts';
import { EditorQueue } from './editor-queue.ts';

export type SessionWord = Extract<ServerWord, { say: 'session' }>;

/** A message for the reader, shown until it is closed. */
export interface Note {
  readonly tone: 'word' | 'problem';
  readonly text: string;
}

const NOWHERE: PageLink = { n: undefined, fork: undefined };
/** Waits this long before asking for pending events, so that quick steps do not ask. */
const ASK_AFTER_MS = 60;
/** Longest virtual time to the next event that a single step may skip. */
const NEXT_WITHIN_MS = 10_000;

/** The page's part of a live session: the state that the server sent, and the reader's actions. */
export class LiveSession {
  readonly info = signal<SessionWord | undefined>(undefined);
  readonly forks = signal<readonly ForkView[]>([]);
  /** All forks as text for the address. */
  readonly link = signal('');
  readonly pending = signal<PendingList | undefined>(undefined);
  /** The pending event that buttons and keys act on, by its name. */
  readonly chosenName = signal<string | undefined>(undefined);
  /** The nodes that the reader has chosen to cut off. */
  readonly chosenNodes = signal<readonly string[]>([]);
  readonly asking = signal<{ readonly states: number; readonly depth: number } | undefined>(
    undefined,
  );
  readonly #answer = signal<Answer | undefined>(undefined);
  readonly note = signal<Note | undefined>(undefined);
  readonly isLost = signal(false);
  readonly editorQueue = new EditorQueue((word) => this.#say(word));

  readonly fork = computed<ForkView | undefined>(() => {
    const id = this.#open.runs.fork.value?.id;
    return this.forks.value.find((one) => one.id === id);
  });
  /** The result of the latest search, while its fork is shown and the code is the same. */
  readonly answer = computed(() => {
    const { value: answer } = this.#answer;
    return answer && isAnswerFor(answer, this.fork.value?.id, this.link.value) ? answer : undefined;
  });
  /** The session began with a fresh cluster, not with a recorded run. */
  readonly isByHand = computed(() => this.forks.value[0]?.isFixed === false);
  readonly laws = computed<readonly LawView[]>(() => this.fork.value?.laws ?? []);
  /** The number of the event that the cursor is on; 0 before the first. */
  readonly n = computed(() => this.#open.navigation.event.value?.n ?? 0);
  readonly isAtEnd = computed(
    () => this.n.value >= (this.#open.runs.model.value?.trace.events.at(-1)?.n ?? 0),
  );
  readonly chosen = computed<PendingView | undefined>(() => {
    const events = this.pending.value?.events ?? [];
    return events.find((one) => nameOf(one) === this.chosenName.value) ?? events[0];
  });
  /** The nodes that the button and the key cut off: the chosen ones, else the sender of a message, else the node at the cursor. */
  readonly toCutOff = computed<readonly string[]>(() => {
    const { nodes = [], events = [] } = this.pending.value ?? {};
    const ids = nodes.map(({ id }) => id);
    const chosen = this.chosenNodes.value.filter((id) => ids.includes(id));
    if (chosen.length > 0) return chosen;
    const message = [this.chosen.value, ...events].find((one) => one?.kind === 'message');
    return [message?.from, this.#open.navigation.event.value?.node, ...ids]
      .filter((id): id is string => id !== undefined && ids.includes(id))
      .slice(0, 1);
  });
  /** The sentences of the run's story. A fork has those up to the event after which it began. */
  readonly story = computed(() => {
    const fork = this.fork.value;
    return fork === undefined ? [] : storyOf(fork, this.forks.value);
  });

  readonly #open: OpenRun & { readonly diagram: DiagramView };
  readonly #texts = new Map<string, string>();
  readonly #models = new Map<string, { readonly text: string; readonly model: RunModel }>();
  #say: (word: PageWord) => void = () => {};
  #start: PageLink | undefined;
  /** Whether the page waits for the server's answer to a step. */
  #isStepping = false;
  #timer: number | undefined;

  constructor(open: OpenRun & { readonly diagram: DiagramView }, start: PageLink) {
    this.#open = open;
    this.#start = start;
    effect(() => {
      void [this.fork.value, this.n.value, this.forks.value];
      window.clearTimeout(this.#timer);
      this.#timer = window.setTimeout(() => this.#look(), ASK_AFTER_MS);
    });
  }

  get mayAct(): boolean {
    return this.info.value?.mayAct === true;
  }

  /** Called when the page has connected or reconnected to the server. */
  begin(info: SessionWord, say: (word: PageWord) => void): void {
    this.#say = say;
    this.isLost.value = false;
    this.info.value = info;
  }

  lose(): void {
    this.isLost.value = true;
    this.editorQueue.clear();
    this.#isStepping = false;
    this.asking.value = undefined;
  }

  hear(word: ServerWord): void {
    if (word.say === 'go' || word.say === 'told') this.#isStepping = false;
    switch (word.say) {
      case 'trace': {
        const before = (this.#texts.get(word.fork) ?? '').slice(0, word.from);
        this.#texts.set(word.fork, before + word.text);
        return;
      }
      case 'forks':
        this.link.value = word.link;
        this.#takeForks(word.forks);
        return;
      case 'pending':
        this.pending.value = word;
        return;
      case 'go':
        this.#open.playback.pause();
        this.#open.navigation.seekIn(word.fork, word.n);
        return;
      case 'told':
        if (word.tone === 'problem') {
          // Forget the position in a refused link, and a refused search. A running search reports again.
          this.#start = undefined;
          this.asking.value = undefined;
        }
        this.note.value = word;
        return;
      case 'editor-done':
        this.editorQueue.handled();
        return;
      case 'asking':
        this.asking.value = word;
        return;
      case 'answer':
        this.asking.value = undefined;
        this.#answer.value = word;
        return;
      default:
    }
  }

  choose(choice: LiveChoice): void {
    const fork = this.fork.peek();
    if (fork === undefined) return;
    this.note.value = undefined;
    this.#say({ say: 'choose', fork: fork.id, n: this.n.peek(), choice });
  }

  actInEditor(act: EditorAct): void {
    const fork = this.fork.peek();
    if (fork !== undefined) this.editorQueue.add({ say: 'editor', fork: fork.id, act });
  }

  /** Lets the earliest pending event happen. */
  next(): void {
    // A second step from the same event would make a fork.
    if (this.#isStepping) return;
    this.#isStepping = true;
    this.choose({ do: 'run', forMs: NEXT_WITHIN_MS, events: 1 });
  }

  ask(rule?: string): void {
    const fork = this.fork.peek();
    if (fork === undefined) return;
    batch(() => {
      this.#answer.value = undefined;
      this.note.value = undefined;
      this.asking.value = { states: 0, depth: 0 };
    });
    const about = rule === undefined ? {} : { rule };
    this.#say({ say: 'ask', fork: fork.id, n: this.n.peek(), ...about });
  }

  stopAsking(): void {
    this.#say({ say: 'stop-asking' });
  }

  save(name: string): void {
    const fork = this.fork.peek();
    if (fork !== undefined) this.#say({ say: 'save', fork: fork.id, name });
  }

  beginRun(wish: Omit<Extract<PageWord, { say: 'begin' }>, 'say'>): void {
    this.#say({ say: 'begin', ...wish });
  }

  /** Tells the server where the cursor is, and asks for the pending events there. */
  #look(): void {
    const fork = this.fork.peek();
    if (fork === undefined) return;
    const place = { fork: fork.id, n: this.n.peek() };
    if (this.mayAct) this.#say({ say: 'at', ...place });
    this.#say({ say: 'pending', ...place });
  }

  #takeForks(views: readonly ForkView[]): void {
    const { runs } = this.#open;
    // After a restart or a link, the server has other forks than this page.
    const isSame = this.forks.peek().every(({ id, parent, label }, at) =>
      [id, parent, label].every((part, which) => {
        const other = views[at];
        return part === [other?.id, other?.parent, other?.label][which];
      }),
    );
    let tree = isSame ? runs.tree.peek() : ForkTree.empty;
    for (const view of views) {
      const model = this.#modelOf(view);
      if (model === undefined) continue;
      const { parent, after, label } = view;
      const known = tree.get(view.id);
      if (tree.root === undefined) tree = ForkTree.of(model, label);
      else if (known === undefined) tree = tree.with({ parent, after, label, model });
      else if (known.model !== model) tree = tree.replacing(view.id, model);
    }
    const start = this.#start;
    // The server may still be opening the link's forks.
    const isThere =
      !this.mayAct || start?.live === undefined || isPartOf(start.live, this.link.peek());
    if (isThere) this.#start = undefined;
    batch(() => {
      runs.tree.value = tree;
      this.forks.value = views;
      if (start !== undefined) this.#show(isThere ? start : NOWHERE, tree);
      else this.#open.navigation.seek(this.#open.navigation.cursor.peek());
    });
    if (start !== undefined) this.#open.diagram.reset();
  }

  /** Shows a new page the event in its link, else the opening event. */
  #show({ n, fork }: PageLink, tree: ForkTree): void {
    const shown = tree.get(fork) ?? tree.root;
    if (shown === undefined) return;
    const view = this.forks.peek().find(({ id }) => id === shown.id);
    const { model } = shown;
    const isByHand = view?.isFixed === false;
    this.#open.isLoading.value = false;
    const last = model.trace.events.at(-1)?.n ?? 1;
    const first = model.eventAt(model.opening)?.n;
    this.#open.navigation.seekIn(shown.id, n ?? (isByHand ? last : (first ?? 1)));
  }

  #modelOf({ id, events, nowMs, fingerprint }: ForkView): RunModel | undefined {
    const text = this.#texts.get(id);
    if (text === undefined) return undefined;
    const known = this.#models.get(id);
    if (known?.text === text) return known.model;
    // The run is not over. This provisional end line keeps the reader from reporting a missing end.
    const end = { end: events, t: Math.round(nowMs * 1000), fingerprint, reason: 'so far' };
    const isOver = /"end":\d+[^\n]*\n$/.test(text.slice(-400));
    const { trace } = readTrace(isOver ? text : `${text}${JSON.stringify(end)}\n`);
    if (trace === undefined) return undefined;
    const model = new RunModel(trace);
    this.#models.set(id, { text, model });
    return model;
  }
}

/** A pending event's name, as one text. */
export function nameOf({ event: [cause, index] }: PendingView): string {
  return `${cause}.${index}`;
}

function storyOf(fork: ForkView, forks: readonly ForkView[]): ForkView['story'] {
  const parent = forks.find(({ id }) => id === fork.parent);
  if (parent === undefined) return fork.story;
  return storyOf(parent, forks).filter(({ n }) => n !== undefined && n <= fork.after);
}
