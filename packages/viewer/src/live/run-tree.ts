import { isDeepStrictEqual } from 'node:util';
import { type Law, lawsOf, ManualRun, type Subject } from '@netsplit/harness';
import type { SessionChoice } from '@netsplit/simulator';
import { idOf } from '../model/forks.ts';
import { Branch, type Origin } from './branch.ts';
import { labelOf, liveChoiceOf } from './choices.ts';
import { type LinkedFork, LinkRefused, readTree, type TreeEntry, writeTree } from './fork-link.ts';
import type { LiveLab, Opening } from './lab.ts';
import { NotRepeatable, scenarioOutline, testOutline } from './opening.ts';
import type { LiveChoice } from './protocol.ts';

/** Most forks in a session. Readers could not tell more apart. */
const MOST_FORKS = 200;
/** Number of cached runs up to an event. */
const MOST_LOOKS = 8;

/**
 * The runs of a session with the same version of the code, and their forks. A fork shares the past of its parent up to an
 * event. Existing events never change.
 */
export class RunTree {
  readonly #lab: LiveLab;
  readonly #laws: readonly Law[];
  #subject: Subject;
  #branches: Branch[] = [];
  #openings = new Map<string, Opening>();
  /** Cache of runs up to an event of a fork, for reading only. */
  readonly #looks = new Map<string, ManualRun>();

  constructor(lab: LiveLab) {
    this.#lab = lab;
    this.#subject = lab.subject;
    this.#laws = lawsOf(lab.tests, lab.laterParts);
  }

  /** The code that runs. */
  get subject(): Subject {
    return this.#subject;
  }

  /** The runs, in the order in which they were opened. */
  get branches(): readonly Branch[] {
    return this.#branches;
  }

  /** All runs, encoded for an address. */
  get link(): string {
    const { lab, codeHash } = this.#subject;
    return writeTree(this.#entries(), { lab, codeHash });
  }

  /** The first fresh cluster that was opened. */
  get firstCluster(): Opening | undefined {
    return this.#openings.values().find(({ kind }) => kind === 'cluster');
  }

  /** Finds a branch. @throws {RangeError} if no branch has this id */
  branch(id: string): Branch {
    const branch = this.#branches.find((one) => one.id === id);
    if (branch === undefined) throw new RangeError(`there is no fork ${id} here any more`);
    return branch;
  }

  /** Opens another run. @throws {RangeError} for an unknown scenario or test */
  async open(opening: Opening): Promise<Branch> {
    const branch = await this.#root(opening, this.#newId());
    this.#branches.push(branch);
    this.#openings.set(branch.id, opening);
    return branch;
  }

  /** Makes a branch with the past of another branch up to an event. {@link add} puts it into the tree. */
  fork(from: Branch, after: number, choice: LiveChoice | string): Branch {
    if (this.#branches.length >= MOST_FORKS) {
      throw new RangeError(`there are ${MOST_FORKS} forks: save what matters, and begin anew`);
    }
    const { choices, origin } = from.prefix(after);
    const label =
      typeof choice === 'string' ? choice : labelOf(choice, this.look(from, after).pending());
    const branch = new Branch(this.#subject, this.#laws, {
      id: this.#newId(),
      label,
      spec: from.beginning.spec,
      game: from.beginning.game,
      origin,
    });
    branch.repeat(choices);
    return branch;
  }

  /** Adds a fork to the tree. */
  add(branch: Branch): void {
    this.#branches.push(branch);
  }

  /** Returns the run after an event, for reading only. */
  look(branch: Branch, n: number): ManualRun {
    if (n >= branch.events && branch.beginning.isFixed !== true) return branch.run;
    const name = `${branch.id} ${n}`;
    let run = this.#looks.get(name);
    if (run === undefined) {
      run = new ManualRun(this.#subject, branch.beginning.spec);
      for (const choice of branch.choicesUpTo(n)) run.choose(choice);
      const [oldest] = this.#looks.keys();
      if (this.#looks.size >= MOST_LOOKS && oldest !== undefined) this.#looks.delete(oldest);
      this.#looks.set(name, run);
    }
    return run;
  }

  /** Returns a new copy of the run after an event, which the caller can continue. The laws are checked in it. */
  runUpTo(branch: Branch, n: number): ManualRun {
    const run = new ManualRun(this.#subject, branch.beginning.spec, { laws: this.#laws });
    for (const choice of branch.choicesUpTo(n)) run.choose(choice);
    return run;
  }

  /** Opens all forks in a link, in addition to the open runs. @throws {LinkRefused} with the reason */
  async follow(link: string): Promise<readonly Branch[]> {
    const entries = readTree(link, this.#subject);
    const branches = [...this.#branches];
    const openings = new Map(this.#openings);
    try {
      return await this.#openAll(entries);
    } catch (error) {
      // The pages still show the earlier runs.
      this.#branches = branches;
      this.#openings = openings;
      this.#looks.clear();
      throw error;
    }
  }

  async #openAll(entries: readonly TreeEntry[]): Promise<readonly Branch[]> {
    // The link replaces a session in which no choice was made.
    if (this.#branches.every((branch) => branch.isUntouched)) {
      this.#branches = [];
      this.#openings.clear();
      this.#looks.clear();
    }
    const opened: Branch[] = [];
    for (const entry of entries) {
      const branch =
        entry.kind === 'root'
          ? await this.open(entry.opening)
          : this.#refork(opened[entry.parent], entry);
      for (const choice of entry.choices) branch.choose(choice);
      opened.push(branch);
    }
    return opened;
  }

  /** Repeats every choice on new code. */
  async repeatOn(subject: Subject): Promise<void> {
    this.#subject = subject;
    this.#looks.clear();
    const made: Branch[] = [];
    for (const branch of this.#branches) {
      made.push(await this.#again(branch, made));
      // Lets waiting requests have a turn.
      await new Promise((resume) => setImmediate(resume));
    }
    this.#branches = made;
    this.#looks.clear();
  }

  async #again(old: Branch, made: readonly Branch[]): Promise<Branch> {
    const opening = this.#openings.get(old.id);
    const branch = new Branch(this.#subject, this.#laws, old.beginning);
    if (opening !== undefined && old.beginning.isFixed === true) {
      try {
        return await this.#root(opening, old.id);
      } catch (error) {
        branch.repeat([{ do: 'run', forMs: 0 }]);
        branch.leave([], error instanceof Error ? error.message : String(error));
        return branch.asOpened();
      }
    }
    const hung = made.find(({ isHung }) => isHung);
    // After a handler did not return, skip the other branches: each would take two more seconds.
    if (hung === undefined) branch.repeat(old.wished);
    else
      branch.leave(
        old.wished,
        `this fork was not repeated, because a handler in fork ${hung.id} did not return`,
      );
    return branch.asOpened(old);
  }

  #refork(parent: Branch | undefined, { origin, earlier = [], choices: own }: LinkedFork): Branch {
    if (parent === undefined) throw new LinkRefused('this link is damaged: a fork has no parent');
    const [first] = own;
    const branch = new Branch(this.#subject, this.#laws, {
      id: this.#newId(),
      label: labelOf(first ?? { do: 'fork' }, this.look(parent, origin.after).pending()),
      spec: parent.beginning.spec,
      game: parent.beginning.game,
      origin: { ...origin, parent: parent.id, choices: origin.choices + earlier.length },
    });
    branch.repeat([...parent.sharedWith(origin), ...earlier]);
    this.#branches.push(branch);
    return branch;
  }

  async #root(opening: Opening, id: string): Promise<Branch> {
    const subject = this.#subject;
    if (opening.kind === 'cluster') {
      const { spec } = opening;
      const branch = new Branch(subject, this.#laws, { id, label: 'by hand', spec });
      branch.repeat([{ do: 'run', forMs: 0 }]);
      return branch.asOpened();
    }
    const opened =
      opening.kind === 'scenario'
        ? await scenarioOutline(this.#lab, subject, opening)
        : await testOutline(this.#lab, subject, opening);
    const { outline, label, story, game, test } = opened;
    const { spec } = outline;
    // A game goes on where its run ends.
    const begun = { id, label, spec, isFixed: game === undefined, story, game, test };
    const branch = new Branch(subject, this.#laws, begun);
    branch.run.follow(outline);
    // An outline lacks the choices of a test's own scheduler. The violation would then mark an event of another run.
    if (opening.kind === 'test' && branch.run.cluster.fingerprint !== outline.fingerprint) {
      throw new NotRepeatable(
        opened.error?.sentence ??
          `the requests and faults of ${opening.id} alone do not repeat its run`,
      );
    }
    branch.mark(opened);
    return branch.asOpened();
  }

  #entries(): readonly TreeEntry[] {
    const entries = this.#branches.map((branch): TreeEntry => {
      const choices = branch.ownChoices.map(liveChoiceOf);
      const { origin } = branch.beginning;
      const opening = this.#openings.get(branch.id);
      if (opening !== undefined) return { kind: 'root', opening, choices };
      if (origin === undefined) throw new Error(`fork ${branch.id} has no beginning`);
      const parent = this.branch(origin.parent);
      // Only the past of a fork may have choices that do not fit the code.
      const isWhole = branch.left.length === 0;
      return {
        kind: 'fork',
        parent: this.#branches.indexOf(parent),
        ...linkedPast(isWhole ? branch.firstChoices : branch.wished, parent, origin),
        choices: isWhole ? choices : [],
      };
    });
    // A run without a parent has no past, so its unfit choices go into an extra fork.
    const waiting = this.#branches.flatMap((branch, parent): TreeEntry[] => {
      if (branch.left.length === 0 || !this.#openings.has(branch.id)) return [];
      const origin = { after: branch.events, choices: branch.run.choices.length };
      return [{ kind: 'fork', parent, origin, earlier: branch.left, choices: [] }];
    });
    return [...entries, ...waiting];
  }

  #newId(): string {
    return idOf(this.#branches.length);
  }
}

/** Describes the past of a fork. On changed code a test may make other choices, while its forks keep theirs. */
function linkedPast(
  past: readonly SessionChoice[],
  parent: Branch,
  origin: Origin,
): Pick<LinkedFork, 'origin' | 'earlier'> {
  if (isDeepStrictEqual(past, parent.sharedWith(origin))) return { origin };
  const { choices } = parent.run;
  let count = 0;
  while (count < past.length && isDeepStrictEqual(past[count], choices[count])) count += 1;
  return { origin: { after: origin.after, choices: count }, earlier: past.slice(count) };
}
