import type { NodeId } from '@netsplit/simulator';
import {
  type Assignment,
  type Checkpoint,
  emptyService,
  type Group,
  type NewView,
  type PbftMessage,
  perform,
  type PrePrepare,
  primaryOf,
  type ServiceState,
} from '../given.ts';
import {
  checkpointShortfall,
  type Flaw,
  isGenuine,
  newViewFlaw,
  prePrepareFlaw,
  shortfall,
  voteFlaw,
} from './flaws.ts';

export const NO_PRE_PREPARE = 'it has no such pre-prepare';

type Kind = PbftMessage['kind'];

/** The messages that one node has received or sent, with those inside them, and the steps that they justify. */
export class Evidence {
  readonly node: NodeId;
  readonly group: Group;
  readonly #messages = new Map<Kind, PbftMessage[]>();
  readonly #signatures = new Set<string>();
  readonly #states = new Map([[0, emptyService()]]);
  readonly #newViewFlaws = new Map<NewView, Flaw>();

  constructor(node: NodeId, group: Group) {
    this.node = node;
    this.group = group;
  }

  /** Keeps invalid messages, too: a failure names them. */
  add(value: unknown): void {
    if (typeof value !== 'object' || value === null) return;
    if ('signature' in value) {
      const message = value as PbftMessage;
      if (isGenuine(message)) {
        if (this.#signatures.has(message.signature)) return;
        this.#signatures.add(message.signature);
      }
      const list = this.#messages.get(message.kind) ?? [];
      list.push(message);
      this.#messages.set(message.kind, list);
    }
    for (const part of Object.values(value)) this.add(part);
  }

  all<K extends Kind>(kind: K): readonly Extract<PbftMessage, { kind: K }>[] {
    return (this.#messages.get(kind) ?? []) as Extract<PbftMessage, { kind: K }>[];
  }

  /** The messages that the node has signed itself. */
  own<K extends Kind>(kind: K): readonly Extract<PbftMessage, { kind: K }>[] {
    return this.all(kind).filter((one) => one.signer === this.node && isGenuine(one));
  }

  /** The reason why the node has no valid pre-prepare for an assignment. */
  lacksPrePrepare(wanted: Assignment): Flaw {
    const flaws = this.all('pre-prepare')
      .filter((one) => voteFlaw(this.group, one, wanted) === undefined)
      .map((one) => prePrepareFlaw(this.group, one));
    if (flaws.includes(undefined)) return undefined;
    // The run does not show which of them the node has accepted.
    const kinds = [...new Set(flaws)];
    if (kinds.length > 1)
      return `each of its pre-prepares with that digest is invalid: one ${kinds.join('; one ')}`;
    return flaws.length === 0 ? NO_PRE_PREPARE : `the pre-prepare ${flaws.at(-1)}`;
  }

  /** The reason why the predicate prepared is false. */
  notPrepared(wanted: Assignment): Flaw {
    const isBackup = this.node !== primaryOf(wanted.view, this.group);
    return (
      this.lacksPrePrepare(wanted) ??
      this.#lacksVotes('prepare', 2 * this.group.f, wanted, isBackup)
    );
  }

  /** The reason why the node cannot know that a request has committed. */
  notCommitted(wanted: PrePrepare): Flaw {
    const flaw = prePrepareFlaw(this.group, wanted);
    if (flaw !== undefined) return `the pre-prepare ${flaw}`;
    const mayVote = !this.notPrepared(wanted) && !this.#hasLeft(wanted.view);
    return this.#lacksVotes('commit', 2 * this.group.f + 1, wanted, mayVote);
  }

  flawOf(newView: NewView): Flaw {
    if (!this.#newViewFlaws.has(newView))
      this.#newViewFlaws.set(newView, newViewFlaw(this.group, newView));
    return this.#newViewFlaws.get(newView);
  }

  /** Whether a checkpoint at this number or a later one may be stable. The node's own message may follow in the same handler. */
  mayBeStable(least: number): boolean {
    if (least <= 0) return true;
    const others = this.all('checkpoint').filter(({ signer }) => signer !== this.node);
    return others.some((one) => {
      if (one.sequence < least) return false;
      const own = this.states().has(one.sequence) ? 1 : 0;
      return !checkpointShortfall(this.group, 2 * this.group.f + 1 - own, others, one);
    });
  }

  /** The service after each sequence number that the node may have reached, by execution or from a checkpoint. */
  states(): ReadonlyMap<number, ServiceState> {
    const states = this.#states;
    for (const one of this.all('checkpoint')) {
      if (!states.has(one.sequence) && this.#isVouchedFor(one)) states.set(one.sequence, one.state);
    }
    // The loop also visits the entries that it adds.
    for (const [number, state] of states) {
      if (states.has(number + 1)) continue;
      const next = this.all('pre-prepare').find(
        (one) => one.sequence === number + 1 && !this.notCommitted(one),
      );
      if (next === undefined) continue;
      const { request } = next;
      const isNew =
        request !== null && request.timestamp > (state.last[request.signer]?.timestamp ?? 0);
      states.set(number + 1, isNew ? perform(state, request) : state);
    }
    return states;
  }

  #hasLeft(view: number): boolean {
    return [...this.own('view-change'), ...this.own('prepare')].some((one) => one.view > view);
  }

  /** A state that f + 1 replicas have signed is right, even before it is stable. */
  #isVouchedFor(checkpoint: Checkpoint): boolean {
    return !checkpointShortfall(this.group, this.group.f + 1, this.all('checkpoint'), checkpoint);
  }

  /** @param mayVote the node's own vote counts, even if it sends that vote later in the handler */
  #lacksVotes(
    kind: 'prepare' | 'commit',
    needed: number,
    wanted: Assignment,
    mayVote: boolean,
  ): Flaw {
    const votes = this.all(kind).filter(({ sequence }) => sequence === wanted.sequence);
    const lacks = (count: number, among: typeof votes): Flaw =>
      shortfall(this.group, [count, `it has matching ${kind}s`], among, (one) =>
        voteFlaw(this.group, one, wanted),
      );
    const others = votes.filter(({ signer }) => signer !== this.node);
    return mayVote && !lacks(needed - 1, others) ? undefined : lacks(needed, votes);
  }
}
