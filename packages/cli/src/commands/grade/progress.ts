import type { ClassEvent, KeptHandIn, RoundProgress, WorkerEvent } from '@netsplit/grader';
import type { Terminal } from '../../terminal/terminal.ts';
import { formatDuration } from '../../terminal/duration.ts';

export interface ProgressOptions {
  /** Whether stderr is a terminal, where one line can be updated. */
  readonly isLive?: boolean;
  /** A clock that never goes back, in milliseconds. */
  readonly now?: () => number;
}

/** Without a terminal, the progress is printed at this interval. */
const SAID_EVERY_MS = 30_000;
/** At most this many students are named in the status line. */
const MOST_NAMES = 4;

/**
 * Shows the progress of grading a class on stderr: one changing line in a terminal, a line for each
 * submission in a file or pipe, and JSON lines with `--json`.
 */
export class ClassProgress {
  readonly #terminal: Terminal;
  readonly #isLive: boolean;
  readonly #now: () => number;
  readonly #students = new Map<string, Set<string>>();
  /** Gradings in progress here, each with its submission. */
  readonly #running = new Map<string, string>();
  #progress: RoundProgress | undefined;
  /**
   * When the grading began here, and how many submissions were finished before that: they do not count for
   * the speed.
   */
  #began: { readonly at: number; readonly finished: number } | undefined;
  #saidAt: number;
  #takenIn = 0;
  #retries = 0;

  constructor(terminal: Terminal, options: ProgressOptions = {}) {
    const { isLive = process.stderr.isTTY === true, now = () => performance.now() } = options;
    this.#terminal = terminal;
    this.#isLive = isLive;
    this.#now = now;
    this.#saidAt = now();
  }

  /** Remembers which students handed in which submission. */
  remember(handIns: readonly KeptHandIn[]): void {
    for (const { submission, student } of handIns) {
      this.#students.set(submission, (this.#students.get(submission) ?? new Set()).add(student));
    }
  }

  show(event: ClassEvent): void {
    const before = this.#progress;
    this.#update(event);
    if (this.#terminal.json) this.#print(event, before);
    else this.#say(event);
  }

  #update(event: ClassEvent): void {
    if (event.kind === 'taken-in') {
      this.#takenIn += 1;
      if (event.handIn.submission !== '') this.remember([event.handIn]);
      return;
    }
    if (event.kind === 'taken-over' || isOfIntake(event)) return;
    this.#progress = event.progress;
    this.#began ??= { at: this.#now(), finished: event.progress.finished };
    if (event.kind === 'progress') return;
    const { grading, submission } = event.job;
    if (event.kind === 'began') this.#running.set(grading, submission);
    else this.#running.delete(grading);
    if (event.kind === 'again') this.#retries += 1;
  }

  /** Prints an event as a line of JSON. */
  #print(event: ClassEvent, before: RoundProgress | undefined): void {
    if (event.kind === 'taken-in') {
      const { student, attempt, submission, problem } = event.handIn;
      const isRefused = submission === '';
      printEvent(this.#terminal, {
        event: isRefused ? 'refused' : 'taken-in',
        student,
        attempt,
        ...(isRefused ? { problem } : { submission }),
        takenIn: this.#takenIn,
        of: event.of,
      });
      return;
    }
    if (event.kind === 'left-out') {
      const { path, why } = event;
      printEvent(this.#terminal, { event: 'left-out', path, why });
      return;
    }
    if (event.kind === 'other-tests') {
      const students = event.handIns.map(({ student }) => student);
      printEvent(this.#terminal, { event: 'other-tests', students });
      return;
    }
    if (event.kind === 'progress') {
      if (isSame(event.progress, before)) return;
      printEvent(this.#terminal, {
        event: 'progress',
        ...countsOf(event.progress),
        ...this.#left(),
      });
      return;
    }
    const students =
      event.kind === 'taken-over'
        ? {}
        : { students: [...(this.#students.get(event.job.submission) ?? [])] };
    printEvent(this.#terminal, { ...recordOf(event), ...students, ...this.#left() });
  }

  #say(event: ClassEvent): void {
    switch (event.kind) {
      case 'taken-in': {
        const { submission, student, problem } = event.handIn;
        if (submission === '') this.#terminal.aside(`not taken ${student}: ${problem}`);
        if (this.#takenIn % 10 === 0) {
          this.#terminal.status(`taking in: ${this.#takenIn} of ${event.of}`);
        }
        return;
      }
      case 'left-out':
        this.#terminal.aside(`left out  ${event.path}: ${event.why}`);
        return;
      case 'other-tests':
        this.#terminal.aside(otherTestsWarning(event.handIns.map(({ student }) => student)));
        return;
      case 'graded': {
        const { job, passed, tests, ms } = event;
        if (!this.#isLive) {
          this.#terminal.aside(
            `graded    ${this.#studentsOf(job.submission)}: ${passed} of ${tests} tests pass (${formatDuration(ms)})`,
          );
        }
        break;
      }
      case 'again':
        this.#terminal.aside(
          `again     ${this.#studentsOf(event.job.submission)}: ${firstLine(event.why)}`,
        );
        break;
      case 'given-up':
        this.#terminal.aside(
          `given up  ${this.#studentsOf(event.job.submission)}: ${firstLine(event.why)}`,
        );
        break;
      case 'postponed':
        this.#terminal.aside(
          `later     ${this.#studentsOf(event.job.submission)}: its tests do not end, so the others come first`,
        );
        break;
      case 'taken-over':
        this.#terminal.aside(
          `taken over from a grader that has vanished: ${event.submissions} under way`,
        );
        break;
      default:
    }
    this.#refresh();
  }

  #refresh(): void {
    if (this.#progress === undefined) return;
    const { gradings, finished, underWay } = this.#progress;
    const { msLeft } = this.#left();
    const line = [
      `${finished} of ${gradings} graded`,
      `${underWay} under way`,
      ...(this.#retries > 0 ? [`${this.#retries} tried again`] : []),
      ...(msLeft === undefined || msLeft === 0 ? [] : [`about ${formatDuration(msLeft)} left`]),
    ].join(', ');
    // Names come last, because the end of a long line is cut off.
    if (this.#isLive) this.#terminal.status(line + this.#names());
    else if (this.#now() - this.#saidAt >= SAID_EVERY_MS) {
      this.#saidAt = this.#now();
      this.#terminal.aside(line);
    }
  }

  /** Estimates the remaining time from the submissions that were graded since this command began. */
  #left(): { readonly msLeft?: number } {
    if (this.#progress === undefined || this.#began === undefined) return {};
    const { gradings, finished } = this.#progress;
    const done = finished - this.#began.finished;
    if (finished === gradings) return { msLeft: 0 };
    if (done <= 0) return {};
    return { msLeft: Math.round(((this.#now() - this.#began.at) / done) * (gradings - finished)) };
  }

  #names(): string {
    const names = [...this.#running.values()].map((submission) => this.#studentsOf(submission));
    if (names.length === 0) return '';
    const more = names.length > MOST_NAMES ? ' …' : '';
    return `: ${names.slice(0, MOST_NAMES).join(', ')}${more}`;
  }

  #studentsOf(submission: string): string {
    const [first = submission.slice(0, 12), ...others] = this.#students.get(submission) ?? [];
    return others.length === 0 ? first : `${first} and ${others.length} with the same code`;
  }
}

export function otherTestsWarning(students: readonly string[]): string {
  const names = students.slice(0, MOST_NAMES).join(', ');
  const more = students.length > MOST_NAMES ? ', …' : '';
  return `${students.length} handed in code that was tested with other tests than these (${names}${more}). If that is not meant, stop, and grade with the course that was handed out.`;
}

type IntakeEvent = Extract<ClassEvent, { kind: 'left-out' | 'other-tests' }>;

function isOfIntake(event: ClassEvent): event is IntakeEvent {
  return event.kind === 'left-out' || event.kind === 'other-tests';
}

/** An event as JSON, with the same fields from `grade` and `grade worker`. */
export function recordOf(event: WorkerEvent): Readonly<Record<string, unknown>> {
  if (event.kind === 'taken-over') {
    return { event: event.kind, submissions: event.submissions };
  }
  const { kind, job, progress } = event;
  return {
    event: kind,
    round: job.round.round.name,
    submission: job.submission,
    ...(kind === 'graded'
      ? { passed: event.passed, tests: event.tests, ms: Math.round(event.ms) }
      : {}),
    ...(kind === 'again' || kind === 'given-up' ? { why: event.why } : {}),
    ...countsOf(progress),
  };
}

/** Prints a line of JSON on stderr. Stdout has the one document that `--json` prints. */
export function printEvent(terminal: Terminal, record: Readonly<Record<string, unknown>>): void {
  terminal.aside(JSON.stringify(record));
}

function countsOf({ gradings, finished, underWay }: RoundProgress) {
  return { finished, of: gradings, running: underWay };
}

function isSame(one: RoundProgress, other: RoundProgress | undefined): boolean {
  return (
    other !== undefined &&
    one.gradings === other.gradings &&
    one.finished === other.finished &&
    one.underWay === other.underWay
  );
}

function firstLine(text: string): string {
  return text.split('\n')[0] ?? '';
}
