import { Node, type NodeId, type TimerName } from '@netsplit/simulator/node';
import type { Outputs } from '../contract.ts';
import { type Command, load, majority, type Members, perform, replicasOf, save } from '../given.ts';
import type { Letter, Line } from './letters.ts';

export interface Ledger {
  /** The highest ballot that this member supports. */
  ballot: number;
  /** Lines before this one are gone: only what they made is left. */
  first: number;
  lines: Line[];
  /** The store and the clients' last tickets, as they were after this line. */
  made: number;
  store: [string, string][];
  served: [NodeId, { ticket: number; result: string }][];
  /** All lines up to here are chosen. */
  settled: number;
}

/** The leader's view of another member: the length of the ledger that both share, and the settled part of it. */
interface Copy {
  upTo: number;
  settled: number;
  /** The last answer said so. It may be less than before: a member that restarts has to be told again. */
  latest: number;
}

/**
 * A replica whose log has no gaps: the leader sends each other member the lines that follow what this one has confirmed, as
 * one message, and a confirmation covers all lines before.
 */
export class Member extends Node<Letter, never, never, Outputs> {
  ledger: Ledger = {
    ballot: 0,
    first: 1,
    lines: [],
    made: 0,
    store: [],
    served: [],
    settled: 0,
  };
  store = new Map<string, string>();
  served = new Map<NodeId, { ticket: number; result: string }>();
  applied = 0;
  /** Up to here the lines are those of the leader of `ledger.ballot`. */
  same = 0;
  /** The ballot that this member claims, or leads. */
  claim = 0;
  supporters: Record<NodeId, { first: number; lines: readonly Line[] }> | null = null;
  copies: Record<NodeId, Copy> = {};
  /** The last line that this member may have chosen while it leads. */
  limit = Infinity;

  override onStart(): void {
    this.ledger = (load(this.disk, 'ledger') as Ledger | undefined) ?? this.ledger;
    this.recall();
    this.same = this.ledger.settled;
    this.apply(false);
    this.wait();
  }

  protected recall(): void {
    this.store = new Map(this.ledger.store);
    this.served = new Map(this.ledger.served);
    this.applied = this.ledger.made;
  }

  override onTimer(timer: TimerName): void {
    if (timer === 'pulse') {
      if (this.supporters === null) this.copyAll();
      else this.canvass();
      return;
    }
    const members = this.members();
    const turn = Math.floor(this.ledger.ballot / members.length) + 1;
    this.claim = turn * members.length + members.indexOf(this.id);
    this.ledger.ballot = this.claim;
    this.keep();
    this.supporters = { [this.id]: { first: this.ledger.first, lines: this.ledger.lines } };
    this.wait();
    this.canvass();
    this.lead();
  }

  override onMessage(from: NodeId, letter: Letter): void {
    switch (letter.type) {
      case 'order':
        return this.onOrder(from, letter.ticket, letter.command);
      case 'claim':
        if (letter.ballot < this.ledger.ballot) return;
        this.follow(letter.ballot);
        this.keep();
        return this.send(from, {
          type: 'support',
          ballot: letter.ballot,
          first: this.ledger.first,
          lines: this.ledger.lines,
        });
      case 'support':
        if (letter.ballot !== this.claim || this.supporters === null) return;
        this.supporters[from] = letter;
        return this.lead();
      case 'copy':
        return this.onCopy(from, letter);
      case 'copied': {
        if (letter.ballot !== this.claim || this.supporters !== null) return;
        const copy = this.copies[from] ?? { upTo: 0, settled: 0, latest: 0 };
        this.copies[from] = {
          upTo: Math.max(copy.upTo, letter.upTo),
          settled: Math.max(copy.settled, letter.settled),
          latest: letter.upTo,
        };
        return this.settle();
      }
      default:
    }
  }

  private canvass(): void {
    this.setTimer('pulse', 40);
    for (const member of this.others()) {
      if (this.supporters?.[member] === undefined) {
        this.send(member, { type: 'claim', ballot: this.claim });
      }
    }
  }

  /** With a majority behind it, a member writes down anew what the others may have chosen, under its own ballot. */
  private lead(): void {
    if (this.supporters === null) return;
    const ledgers = Object.values(this.supporters);
    const supporters = Object.keys(this.supporters);
    const voters = this.voters();
    if (voters.filter((voter) => supporters.includes(voter)).length < majority(voters.length)) {
      return;
    }
    const { ledger } = this;
    this.limit = Infinity;
    const last = Math.max(...ledgers.map(({ first, lines }) => first + lines.length - 1));
    for (let at = ledger.settled + 1; at <= last; at++) {
      let best: Line = { ballot: 0 };
      for (const { first, lines } of ledgers) {
        const line = lines[at - first];
        if (line !== undefined && line.ballot > best.ballot) best = line;
      }
      this.enter(at, { ...best, ballot: this.claim });
      if (best.deed?.command.kind !== 'members') continue;
      // Other voters decide what comes after this line. What this member has of it, it keeps as it was.
      this.limit = at;
      break;
    }
    this.supporters = null;
    this.copies = {};
    this.cancelTimer('leader');
    this.same = this.end();
    this.keep();
    this.settle();
    // A change of the voters was chosen: this member asks for support again, and leads nobody yet.
    if (this.supporters === null) this.copyAll();
  }

  private onOrder(client: NodeId, ticket: number, command: Command | Members): void {
    if (this.claim === 0 || this.supporters !== null) return;
    const served = this.served.get(client);
    if (served !== undefined && served.ticket >= ticket) {
      if (served.ticket === ticket && this.mayAnswer()) {
        this.send(client, { type: 'served', ...served });
      }
      return;
    }
    const isThere = this.ledger.lines.some(
      ({ deed }) => deed?.client === client && deed.ticket === ticket,
    );
    if (isThere || !this.mayWrite()) return;
    const { first, lines } = this.ledger;
    this.enter(first + lines.length, { ballot: this.claim, deed: { client, ticket, command } });
    this.same = this.end();
    this.keep();
    for (const member of this.others()) {
      // Only the new line: what was sent before is under way. The pulse repeats what is lost.
      this.copyTo(member, this.end());
    }
    this.settle();
  }

  private copyAll(): void {
    this.setTimer('pulse', 40);
    const { ledger } = this;
    const known = this.members().map((member) =>
      member === this.id ? ledger.settled : (this.copies[member]?.settled ?? 0),
    );
    this.shorten(Math.min(...known));
    for (const member of this.others()) {
      const copy = this.copies[member];
      this.copyTo(
        member,
        copy === undefined ? ledger.first : Math.max(copy.latest + 1, ledger.first),
      );
    }
  }

  private copyTo(member: NodeId, first: number): void {
    const { ledger } = this;
    this.send(member, {
      type: 'copy',
      ballot: this.claim,
      first,
      lines: ledger.lines.slice(first - ledger.first, this.end() - ledger.first + 1),
      settled: ledger.settled,
      shared: ledger.first - 1,
    });
  }

  private onCopy(from: NodeId, letter: Extract<Letter, { type: 'copy' }>): void {
    const { ledger } = this;
    if (letter.ballot < ledger.ballot) return;
    if (letter.ballot > ledger.ballot || !this.isOutdated(letter.settled))
      this.follow(letter.ballot);
    // A gap would make the confirmation untrue.
    if (letter.first <= this.same + 1) {
      letter.lines.forEach((line, index) => {
        const at = letter.first + index;
        if (at > ledger.settled && at >= ledger.first) this.enter(at, line);
      });
      this.same = Math.max(this.same, letter.first + letter.lines.length - 1);
    }
    ledger.settled = Math.max(ledger.settled, Math.min(letter.settled, this.same));
    this.apply(false);
    if (!this.shorten(Math.min(letter.shared, ledger.settled))) this.keep();
    this.send(from, {
      type: 'copied',
      ballot: letter.ballot,
      upTo: this.same,
      settled: ledger.settled,
    });
  }

  /** A line is chosen when a majority has it under the leader's ballot. */
  private settle(): void {
    const ends = this.voters().map((member) =>
      member === this.id ? this.end() : (this.copies[member]?.upTo ?? 0),
    );
    ends.sort((one, other) => other - one);
    // Others may know of chosen lines that this member does not have.
    const chosen = Math.min(ends[majority(ends.length) - 1] ?? 0, this.end());
    if (chosen <= this.ledger.settled) return;
    this.ledger.settled = chosen;
    this.keep();
    this.apply(true);
  }

  protected apply(answers: boolean): void {
    const { ledger } = this;
    while (this.applied < ledger.settled) {
      this.applied += 1;
      const deed = ledger.lines[this.applied - ledger.first]?.deed;
      this.output('chosen', { slot: this.applied, command: deed?.command ?? null });
      if (deed === undefined || (this.served.get(deed.client)?.ticket ?? 0) >= deed.ticket)
        continue;
      const result = this.perform(deed.command);
      this.served.set(deed.client, { ticket: deed.ticket, result });
      this.output('applied', { slot: this.applied, command: deed.command, result });
      if (answers && this.mayAnswer())
        this.send(deed.client, { type: 'served', ticket: deed.ticket, result });
    }
  }

  /** Replaces lines that all members have by what they made. */
  protected shorten(shared: number): boolean {
    const { ledger } = this;
    if (shared < ledger.first) return false;
    ledger.lines = ledger.lines.slice(shared - ledger.first + 1);
    ledger.first = shared + 1;
    ledger.made = this.applied;
    ledger.store = [...this.store];
    ledger.served = [...this.served];
    this.keep();
    return true;
  }

  private follow(ballot: number): void {
    if (ballot > this.ledger.ballot) {
      this.ledger.ballot = ballot;
      this.same = this.ledger.settled;
    }
    this.claim = 0;
    this.supporters = null;
    this.cancelTimer('pulse');
    this.wait();
  }

  private enter(at: number, line: Line): void {
    this.ledger.lines[at - this.ledger.first] = line;
    this.output('accepted', { slot: at, command: line.deed?.command ?? null });
  }

  private end(): number {
    return Math.min(this.limit, this.ledger.first + this.ledger.lines.length - 1);
  }

  private keep(): void {
    save(this.disk, 'ledger', this.ledger);
  }

  private wait(): void {
    this.setTimer('leader', this.random.integer(160, 320));
  }

  protected perform(command: Command | Members): string {
    return command.kind === 'members' ? '' : perform(this.store, command);
  }

  /** The members whose votes are counted. */
  protected voters(): readonly NodeId[] {
    return this.members();
  }

  protected isOutdated(_settled: number): boolean {
    return false;
  }

  protected mayWrite(): boolean {
    return true;
  }

  protected mayAnswer(): boolean {
    return true;
  }

  protected members(): NodeId[] {
    return replicasOf([this.id, ...this.peers]);
  }

  private others(): NodeId[] {
    return replicasOf(this.peers);
  }
}
