import { BreakSearch, sampleRequests, type Subject } from '@netsplit/harness';
import { ChoiceMisfit } from '@netsplit/simulator';
import { idOf } from '../model/forks.ts';
import type { Branch } from './branch.ts';
import { isInterference, pendingView } from './choices.ts';
import { LinkRefused, otherCodeIn } from './fork-link.ts';
import type { LiveLab, Opening } from './lab.ts';
import { isPartOf } from './link-parts.ts';
import { freshCluster } from './opening.ts';
import type { LiveChoice, PageWord, ServerWord } from './protocol.ts';
import { answerText, boundsFor, isAskable } from './question.ts';
import { RunTree } from './run-tree.ts';

/** Sends a message to a page. */
export type Reply = (word: ServerWord) => void;

/** Longest time that a search runs before the server handles other messages. */
const SLICE_MS = 30;
const PROGRESS_EVERY_MS = 200;
const MOST_SEARCHED_MS = 20_000;

/**
 * A session on a lab's code: a tree of forks, the choices that are possible after each event, and their
 * results. It takes and sends messages, and knows no sockets.
 *
 * Pending events continue a fork at its end. A fault always makes a new fork, and so does any choice before
 * the end or in the run of a scenario: existing runs never change.
 */
export class LiveHost {
  readonly #lab: LiveLab;
  readonly #tellAll: Reply;
  readonly #tree: RunTree;
  #search: BreakSearch | undefined;
  #isClosed = false;
  #last: Promise<void> = Promise.resolve();
  readonly #stopWatching: () => void;

  /** @param tellAll sends a message to every page */
  constructor(lab: LiveLab, tellAll: Reply) {
    this.#lab = lab;
    this.#tellAll = tellAll;
    this.#tree = new RunTree(lab);
    this.#stopWatching = lab.watch(() => void this.#inTurn(() => this.#reload()));
  }

  /** The runs, in the order in which they were opened. */
  get branches(): readonly Branch[] {
    return this.#tree.branches;
  }

  /** The tree of forks as text for an address. */
  get link(): string {
    return this.#tree.link;
  }

  /** Opens another run. @throws {RangeError} for a scenario or test that the lab does not have */
  open(opening: Opening): Promise<Branch> {
    return this.#tree.open(opening);
  }

  /** The first messages to a new page. */
  words(mayAct: boolean): readonly ServerWord[] {
    const { scenarios, title, tests } = this.#lab;
    const { lab, name, codeHash } = this.#tree.subject;
    return [
      {
        say: 'session',
        lab,
        title,
        code: name,
        codeHash: codeHash.slice(0, 12),
        mayAct,
        scenarios: scenarios.map(({ id, title: what }) => ({ id, title: what })),
        requests: sampleRequests(tests),
      },
      ...this.branches.map((branch): ServerWord => ({
        say: 'trace',
        fork: branch.id,
        from: 0,
        text: branch.text,
      })),
      this.#forks(),
    ];
  }

  /** Handles a message from a page. Replies with a readable error if it fails. */
  async hear(word: PageWord, reply: Reply): Promise<void> {
    // A search takes long, and the other two change nothing, so they do not wait for other messages.
    const isQuick = word.say === 'ask' || word.say === 'stop-asking' || word.say === 'pending';
    try {
      await (isQuick ? this.#do(word, reply) : this.#inTurn(() => this.#do(word, reply)));
    } catch (error) {
      const isExpected =
        error instanceof ChoiceMisfit ||
        error instanceof RangeError ||
        error instanceof LinkRefused ||
        (error instanceof Error && error.name === 'SubjectError');
      const text = error instanceof Error ? error.message : String(error);
      reply({
        say: 'told',
        tone: 'problem',
        text: isExpected ? text : `something went wrong in Netsplit itself: ${text}`,
      });
    }
    if (word.say === 'editor') reply({ say: 'editor-done' });
  }

  close(): void {
    this.#isClosed = true;
    this.#search?.stop();
    this.#stopWatching();
  }

  /** Runs work in sequence, because loading code and running scenarios are asynchronous. */
  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#last.then(work);
    this.#last = done.catch(() => {});
    return done;
  }

  async #do(word: PageWord, reply: Reply): Promise<void> {
    switch (word.say) {
      case 'hello':
        if (word.link !== undefined && word.link !== '') await this.#follow(word.link, reply);
        return;
      case 'at':
        return;
      case 'pending':
        reply(this.#pending(word.fork, word.n));
        return;
      case 'choose':
        this.#choose(word.fork, word.n, word.choice, reply);
        return;
      case 'editor': {
        const branch = this.#tree.branch(word.fork);
        const sent = branch.text.length;
        branch.actInEditor(word.act);
        this.#tellBranch(branch, sent);
        reply({ say: 'go', fork: branch.id, n: branch.events });
        return;
      }
      case 'ask':
        await this.#ask(word.fork, word.n, word.rule, reply);
        return;
      case 'stop-asking':
        this.#search?.stop();
        return;
      case 'save': {
        const branch = this.#tree.branch(word.fork);
        const saved = { ...branch.run.save(word.name), choices: branch.wished };
        const where = await this.#lab.save(word.name, `${JSON.stringify(saved, null, 2)}\n`);
        reply(
          branch.hasFailedWithoutLaw
            ? { say: 'told', tone: 'problem', text: `${where} ${whyItPasses(branch)}` }
            : { say: 'told', tone: 'word', text: where },
        );
        return;
      }
      case 'begin': {
        const { scenario, nodes, seed } = word;
        const known = (nodes ?? seed) === undefined ? this.#tree.firstCluster : undefined;
        const branch = await this.open(
          scenario === undefined
            ? (known ?? (await freshCluster(this.#lab, this.#tree.subject, { nodes, seed })))
            : { kind: 'scenario', id: scenario, ...(seed === undefined ? {} : { seed }) },
        );
        this.#tellBranch(branch, 0);
        const isByHand = branch.beginning.isFixed !== true;
        reply({ say: 'go', fork: branch.id, n: isByHand ? branch.events : 1 });
        return;
      }
    }
  }

  #choose(fork: string, n: number, choice: LiveChoice, reply: Reply): void {
    const from = this.#tree.branch(fork);
    const isAtEnd = n >= from.events && from.isOpen;
    if (choice.do !== 'fork' && isAtEnd && !isInterference(choice)) {
      const sent = from.text.length;
      const has = from.choose(choice);
      this.#tellBranch(from, sent);
      if (!has) reply({ say: 'told', tone: 'word', text: WAITS });
      reply({ say: 'go', fork: from.id, n: from.events });
      return;
    }
    const branch = this.#tree.fork(from, n, choice);
    let has = true;
    if (choice.do !== 'fork') has = branch.choose(choice);
    this.#add(branch);
    if (!has) reply({ say: 'told', tone: 'word', text: WAITS });
    reply({ say: 'go', fork: branch.id, n: branch.events });
  }

  #add(branch: Branch): void {
    this.#tree.add(branch);
    this.#tellBranch(branch, 0);
  }

  #pending(fork: string, n: number): ServerWord {
    const run = this.#tree.look(this.#tree.branch(fork), n);
    const { cluster, spec } = run;
    return {
      say: 'pending',
      fork,
      n,
      nowMs: cluster.nowMs,
      events: run.pending().map(pendingView),
      nodes: Object.entries(spec.nodes).map(([id, role]) => ({ id, role, isUp: cluster.isUp(id) })),
    };
  }

  async #ask(fork: string, n: number, rule: string | undefined, reply: Reply): Promise<void> {
    if (this.#search !== undefined) throw new RangeError('one question at a time: stop the other');
    const from = this.#tree.branch(fork);
    const searched = { from: from.id, codeHash: this.#tree.subject.codeHash };
    const run = this.#tree.runUpTo(from, n);
    const laws = run.laws
      .filter((status) => isAskable(status) && (rule ?? status.law.rule) === status.law.rule)
      .map(({ law }) => law);
    if (laws.length === 0) {
      throw new RangeError(
        rule === undefined
          ? 'there is nothing to search: each law is broken already, or is not checked in this run'
          : 'that law is broken already, or is not checked in this run',
      );
    }
    const bounds = boundsFor(laws);
    const search = new BreakSearch(run, laws, bounds);
    this.#search = search;
    const began = performance.now();
    let reportedAt = began;
    let isOutOfTime = false;
    try {
      while (search.advance(SLICE_MS)) {
        await new Promise((resume) => setImmediate(resume));
        const now = performance.now();
        isOutOfTime = now - began > MOST_SEARCHED_MS;
        if (this.#isClosed || isOutOfTime) search.stop();
        if (now - reportedAt < PROGRESS_EVERY_MS) continue;
        reportedAt = now;
        this.#tellAll({ say: 'asking', ...search.progress });
      }
    } finally {
      this.#search = undefined;
    }
    const { answer } = search;
    if (answer === undefined || this.#isClosed) return;
    const text = answerText(answer, { n, laws, bounds, isOutOfTime });
    if (answer.kind === 'holds') {
      this.#tellAll({ say: 'answer', verdict: 'holds', text, ...searched });
      return;
    }
    // The label has to stay true after the code is mended.
    const aim = answer.law === undefined ? ' the code' : `: ${answer.law.rule}`;
    const branch = this.#tree.fork(from, n, `tries to break${aim}`);
    branch.repeat(answer.choices);
    this.#add(branch);
    this.#tellAll({ say: 'answer', verdict: 'breaks', text, ...searched, fork: branch.id });
    reply({ say: 'go', fork: branch.id, n: branch.events });
  }

  /** Repeats every choice on the new code after a save. */
  async #reload(): Promise<void> {
    let subject: Subject;
    try {
      subject = await this.#lab.reload();
    } catch (error) {
      const text = error instanceof Error ? error.message : String(error);
      const words = `The code does not load, and the session stays as it was. ${text}`;
      this.#tellAll({ say: 'told', tone: 'problem', text: words });
      return;
    }
    if (this.#isClosed || subject.codeHash === this.#tree.subject.codeHash) return;
    this.#search?.stop();
    await this.#tree.repeatOn(subject);
    for (const word of this.words(true)) if (word.say !== 'session') this.#tellAll(word);
    const misfits = this.branches.filter((branch) => branch.view().misfit !== undefined);
    this.#tellAll({
      say: 'told',
      tone: misfits.length === 0 ? 'word' : 'problem',
      text:
        misfits.length === 0
          ? 'The new code is loaded, and all choices were repeated with it.'
          : `The new code is loaded. Some choices in ${misfits.map(({ id }) => `fork ${id}`).join(', ')} are impossible with it: these runs end before them.`,
    });
  }

  /** Opens the forks in a link. @throws {LinkRefused} with the reason */
  async #follow(link: string, reply: Reply): Promise<void> {
    const otherCode = otherCodeIn(link, this.link);
    try {
      if (!isPartOf(link, this.link)) await this.#openForks(link, reply);
    } catch (error) {
      if (otherCode === undefined || !(error instanceof ChoiceMisfit)) throw error;
      throw new LinkRefused(
        `${otherCode}, and a choice in it is impossible here: ${error.message}`,
      );
    }
    if (otherCode === undefined) return;
    const text = `${otherCode}. Its choices were repeated with the code here, so the run may differ from the one that was linked.`;
    reply({ say: 'told', tone: 'problem', text });
  }

  async #openForks(link: string, reply: Reply): Promise<void> {
    const opened = await this.#tree.follow(link);
    for (const word of this.words(true)) if (word.say !== 'session') this.#tellAll(word);
    if (opened[0]?.id === idOf(0)) return;
    const names = opened.map(({ id }) => id).join(', ');
    const text = `The forks of the link stand beside those here, as ${names}.`;
    reply({ say: 'told', tone: 'word', text });
    const last = opened.at(-1);
    if (last !== undefined) reply({ say: 'go', fork: last.id, n: last.events });
  }

  #forks(): ServerWord {
    const forks = this.branches.map((branch) => branch.view());
    return { say: 'forks', forks, link: this.link };
  }

  /** Sends the pages the new part of a branch's trace and the state of all forks. */
  #tellBranch(branch: Branch, from: number): void {
    this.#tellAll({ say: 'trace', fork: branch.id, from, text: branch.text.slice(from) });
    this.#tellAll(this.#forks());
  }
}

/** Says why a saved session passes although its test or scenario has failed. */
function whyItPasses({ uncheckedLaw: unchecked }: Branch): string {
  return unchecked?.notAsked === undefined
    ? 'But it will not catch this failure: it checks only the rules under "Must hold", and this run breaks none.'
    : `But it does not catch this failure now: the rule "${unchecked.law.rule}" is not checked, because ${unchecked.notAsked}.`;
}

const WAITS = 'It has to wait: its node is paused or busy, or its link is held.';
