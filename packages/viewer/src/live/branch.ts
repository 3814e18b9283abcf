import {
  type Game,
  isHang,
  type Law,
  type LawStatus,
  ManualRun,
  type ManualSpec,
  type Origin as TraceOrigin,
  type Subject,
  traceAbout,
  withFindings,
} from '@netsplit/harness';
import { ChoiceMisfit, type SessionChoice, TraceWriter } from '@netsplit/simulator';
import { sessionChoiceOf } from './choices.ts';
import { editorChoices, editorsView } from './editors.ts';
import type { Opened } from './opening.ts';
import type { EditorAct, ForkView, LawView, LiveChoice } from './protocol.ts';

/** The name, cluster and origin of a branch. */
export interface Beginning {
  readonly id: string;
  readonly label: string;
  readonly spec: ManualSpec;
  /** The parent branch and the point of the fork. Undefined for a branch without a parent. */
  readonly origin?: Origin;
  /** The branch cannot be continued: every choice in it makes a fork. */
  readonly isFixed?: boolean;
  readonly story?: ForkView['story'];
  readonly game?: Game | undefined;
  /** The test whose run the branch repeats, for the header of its trace. */
  readonly test?: TraceOrigin | undefined;
}

export interface Origin {
  readonly parent: string;
  /** The last event in common. */
  readonly after: number;
  /** How many choices of the parent it repeats completely. */
  readonly choices: number;
  /** If the fork begins within the parent's next `run` choice: how many events of that it repeats. */
  readonly cut?: number;
}

/** A recorded run of the session. It can be continued at its end, but its past never changes. */
export class Branch {
  readonly beginning: Beginning;
  readonly run: ManualRun;
  readonly #writer: TraceWriter;
  #text = '';
  #misfit: string | undefined;
  #marked: Opened['violation'];
  #outcome: Opened['outcome'];
  #error: Opened['error'];
  #opened = 0;
  #left: readonly SessionChoice[] = [];

  constructor(subject: Subject, laws: readonly Law[], beginning: Beginning) {
    this.beginning = beginning;
    const sink = {
      write: (chunk: string) => {
        this.#text += chunk;
      },
    };
    this.#writer = new TraceWriter(sink, traceAbout(subject, beginning.test));
    this.run = new ManualRun(subject, beginning.spec, { laws, writer: this.#writer });
  }

  get id(): string {
    return this.beginning.id;
  }

  /** How many events have happened. */
  get events(): number {
    return this.run.cluster.eventCount;
  }

  /** The trace so far; without an end, unless the code ended it. */
  get text(): string {
    this.#writer.flush();
    return this.#text;
  }

  /** The choices that the branch began with. */
  get firstChoices(): readonly SessionChoice[] {
    const { choices } = this.run;
    return choices.slice(0, choices.length - this.ownChoices.length);
  }

  /** The choices made in this branch, without those that it began with. */
  get ownChoices(): readonly SessionChoice[] {
    const { origin } = this.beginning;
    const shared =
      origin === undefined ? this.#opened : origin.choices + (origin.cut === undefined ? 0 : 1);
    return this.run.choices.slice(shared);
  }

  /** Whether this is a branch without a parent in which no choice was made. */
  get isUntouched(): boolean {
    return this.beginning.origin === undefined && this.ownChoices.length === 0;
  }

  /** Treats all choices so far as the beginning of the branch. If it replaces `old`, only as many as in `old`. */
  asOpened(old?: Branch): this {
    this.#opened = old === undefined ? this.run.choices.length : old.#opened;
    return this;
  }

  /**
   * Records the violation that ended a test or a scenario. Viewers open the trace at its event. It replaces the marks of broken laws,
   * which would repeat it or lead away from it.
   */
  mark({ violation, error, outcome }: Opened): void {
    this.#outcome = outcome;
    this.#error = error;
    if (violation === undefined) return;
    this.#text = this.text.replace(/(?<=\n)\{"violation":[^\n]*\n/g, '');
    // An error has ended the trace, and no line may follow the end.
    if (this.run.end?.kind === 'code') this.#text = withFindings(this.#text, violation);
    else this.#writer.violation(violation);
    this.#marked = violation;
  }

  /** The law that the test or scenario saw broken, if the session does not check it. */
  get uncheckedLaw(): LawStatus | undefined {
    return this.run.laws.find(
      ({ law, notAsked }) => notAsked !== undefined && law.rule === this.#marked?.rule,
    );
  }

  /** Whether the run failed by a check that only its test or scenario makes. */
  get hasFailedWithoutLaw(): boolean {
    return (
      this.#marked !== undefined &&
      !this.isOver &&
      this.run.laws.every(({ violation }) => violation === undefined)
    );
  }

  /** Whether a choice can continue this branch. It cannot while choices wait for code that they fit. */
  get isOpen(): boolean {
    return this.beginning.isFixed !== true && this.#left.length === 0;
  }

  /** Whether a handler did not return. Detecting that takes two seconds. */
  get isHung(): boolean {
    return isHang(this.run.end);
  }

  /** Whether the code has ended the run. */
  get isOver(): boolean {
    return this.run.end !== undefined;
  }

  /** The choices that lead to an event, without the scenario's later requests and faults. */
  choicesUpTo(event: number): readonly SessionChoice[] {
    return this.run.choicesUpTo(event, this.beginning.isFixed);
  }

  /** The choices that a fork after an event begins with, and the fork's origin in this branch. */
  prefix(after: number): { readonly choices: readonly SessionChoice[]; readonly origin: Origin } {
    const choices = this.choicesUpTo(after);
    const last = choices.at(-1);
    const own = this.run.choices[choices.length - 1];
    const cut = last !== own && last?.do === 'run' ? last.events : undefined;
    return {
      choices,
      origin: {
        parent: this.id,
        after,
        choices: cut === undefined ? choices.length : choices.length - 1,
        ...(cut === undefined ? {} : { cut }),
      },
    };
  }

  /** The choices that a fork with this origin takes from this branch. */
  sharedWith({ choices: count, cut }: Pick<Origin, 'choices' | 'cut'>): readonly SessionChoice[] {
    const { choices } = this.run;
    const next = choices[count];
    const cutShort = cut !== undefined && next?.do === 'run' ? [{ ...next, events: cut }] : [];
    return [...choices.slice(0, count), ...cutShort];
  }

  /** The choices that could not be repeated on the current code. */
  get left(): readonly SessionChoice[] {
    return this.#left;
  }

  /** All choices of the branch, including those that could not be repeated on the current code. */
  get wished(): readonly SessionChoice[] {
    return [...this.run.choices, ...this.#left];
  }

  /** Repeats earlier choices. Stops at the first choice that is no longer possible, and records the reason. */
  repeat(choices: readonly SessionChoice[]): void {
    for (const [at, choice] of choices.entries()) {
      this.#left = choices.slice(at);
      if (this.isOver) return;
      try {
        this.run.choose(choice);
      } catch (error) {
        if (!(error instanceof ChoiceMisfit)) throw error;
        this.#misfit = error.message;
        return;
      }
    }
    this.#left = [];
  }

  /** Keeps choices without making them, and records the reason. */
  leave(choices: readonly SessionChoice[], why: string): void {
    this.#left = choices;
    this.#misfit = why;
  }

  /** Makes a choice at the end. @throws {ChoiceMisfit} if it is not possible; nothing has happened then */
  choose(choice: Exclude<LiveChoice, { do: 'fork' }>): boolean {
    const has = this.run.choose(sessionChoiceOf(choice, this.run));
    this.#left = [];
    this.#misfit = undefined;
    return has;
  }

  /** Makes the choices for an act in the editors. @throws {RangeError} if the act is not possible */
  actInEditor(act: EditorAct): void {
    for (const choice of editorChoices(this.beginning.game?.editors, this.run.cluster, act))
      this.choose(choice);
  }

  view(): ForkView {
    const { id, label, origin, isFixed = false, story = [], game } = this.beginning;
    const { cluster, laws, end } = this.run;
    return {
      id,
      ...(origin === undefined ? {} : { parent: origin.parent }),
      after: origin?.after ?? 0,
      label,
      events: cluster.eventCount,
      nowMs: cluster.nowMs,
      fingerprint: cluster.fingerprint,
      isFixed,
      laws: laws.map(lawView),
      ...(end === undefined
        ? {}
        : { end: end.kind === 'code' ? codeEnd(this.#error ?? end) : { sentence: end.sentence } }),
      ...(game === undefined ? {} : { game: { goal: game.goal, ...game.score(cluster) } }),
      ...(game?.editors === undefined ? {} : { editors: editorsView(game.editors, cluster) }),
      ...(this.#misfit === undefined ? {} : { misfit: this.#misfit }),
      ...(this.#outcome === undefined ? {} : { outcome: this.#outcome }),
      story,
    };
  }
}

function codeEnd(end: Extract<NonNullable<ManualRun['end']>, { kind: 'code' }>): ForkView['end'] {
  const { sentence, place, excerpt, cure } = end;
  return { sentence, place, excerpt, cure };
}

function lawView({ law, violation, notAsked }: LawStatus): LawView {
  const { rule, tests, reading } = law;
  const about = { rule, tests, reading };
  if (violation !== undefined) {
    return { ...about, status: 'broken', why: violation.sentence, n: violation.event };
  }
  return notAsked === undefined
    ? { ...about, status: 'holds' }
    : { ...about, status: 'not checked', why: notAsked };
}
