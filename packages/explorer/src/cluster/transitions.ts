import {
  copyState,
  messageOf,
  type EffectRecord,
  type HostedNode,
  type NodeId,
} from '@netsplit/simulator';
import { InternedValues } from '../model/interned-values.ts';
import { SpaceFailure } from '../space/failure.ts';
import type { HistoryEntry, Outcome } from './behaviour.ts';
import type { Envelope, ExploredCluster } from './cluster.ts';
import { hasSameOrder } from '../model/key-order.ts';
import { applied, blank, down, type NodeEvent, type NodeState, type Run } from './node-state.ts';
import { PairTable } from './pair-table.ts';
import { RecordingContext } from './recording-context.ts';

/**
 * Learns the behaviour of nodes by running their handlers on copies. Each combination of node state and
 * event runs once: a search of a million states needs only a few thousand runs.
 */
export class Transitions {
  readonly parts: InternedValues;
  readonly #cluster: ExploredCluster;
  readonly #names: readonly NodeId[];
  /** An instance of a node for each known state. Handlers run on copies of it. */
  readonly #hosted = new Map<number, HostedNode>();
  /** Most messages under way have no effect any more. They share the first, empty list. */
  readonly #outcomes: (readonly Outcome[])[] = [[]];
  readonly #byStateAndEvent = new PairTable();
  readonly #tickEvents = new Map<number, number>();
  /** States in which handling an event reads the clock. */
  readonly #clockReaders = new Set<number>();
  readonly #hasTicks: boolean;
  /** The number of handlers that have run. */
  handlerRuns = 0;
  /** Whether two states of a node, or two messages, were taken for one although their keys are in another order. */
  hasMergedOrders = false;
  /** Whether a delivery was left out because it changes nothing. */
  hasLeftOutNoOps = false;
  /** The kinds of all outputs of nodes, also those that no history keeps. */
  readonly outputKinds = new Set<string>();
  readonly countsNoOps: boolean;

  constructor(cluster: ExploredCluster) {
    this.#cluster = cluster;
    this.parts = new InternedValues(cluster);
    this.countsNoOps = needsNoOps(cluster);
    this.#hasTicks = (cluster.ticks ?? 0) > 0;
    this.#names = cluster.nodes.map(({ id }) => id);
  }

  get bytes(): number {
    return this.parts.bytes + this.#byStateAndEvent.bytes + this.#outcomes.length * OUTCOME_BYTES;
  }

  get hasReadClock(): boolean {
    return this.#clockReaders.size > 0;
  }

  /** A node before its first start. */
  unborn(at: number): number {
    return this.#partOf(blank(at));
  }

  node(part: number): NodeState {
    return this.parts.value(part) as NodeState;
  }

  event(part: number): NodeEvent {
    return this.parts.value(part) as NodeEvent;
  }

  /** @throws {Error} if the word is not a message */
  envelope(message: number): Envelope {
    const event = this.event(message);
    if (event.kind !== 'message') throw new Error('a word of a row is no message');
    return event;
  }

  eventPart(event: NodeEvent): number {
    return this.#intern(event, 'an event');
  }

  /** All possible results of the event in this state of the node, without deliveries that change nothing. */
  outcomes(part: number, event: number, tick: number): readonly Outcome[] {
    if (this.#cluster.isMemoised === false) return this.#learn(part, event, tick);
    const known = this.#byStateAndEvent.get(part, this.#keyOf(part, event, tick));
    if (known !== -1) return this.#outcomes[known] as readonly Outcome[];
    const outcomes = this.#learn(part, event, tick);
    const index = outcomes.length === 0 ? 0 : this.#outcomes.push(outcomes) - 1;
    // The key may be another one now, if the handler has read the clock.
    this.#byStateAndEvent.set(part, this.#keyOf(part, event, tick), index);
    return outcomes;
  }

  /** The node after a crash. */
  crashed(part: number): number {
    return this.#partOf(down(this.node(part), this.#cluster.faults?.disk ?? 'synced'));
  }

  /** The cache key of an event. It includes the time if the node reads the clock in this state. */
  #keyOf(part: number, event: number, tick: number): number {
    if (!this.#hasTicks || !this.#clockReaders.has(part)) return event;
    const key = event * 1024 + tick;
    const known = this.#tickEvents.get(key);
    if (known !== undefined) return known;
    // Negative, so that it differs from every event's integer.
    const made = -1 - this.#tickEvents.size;
    this.#tickEvents.set(key, made);
    return made;
  }

  #learn(part: number, event: number, tick: number): Outcome[] {
    const outcomes: Outcome[] = [];
    const draws = this.#cluster.draws ?? [];
    let prefix: number[] | undefined = [];
    while (prefix !== undefined) {
      const { bytes } = this.parts;
      this.handlerRuns += 1;
      const run = this.#run(part, event, tick, prefix);
      if (this.#cluster.isCheckedTwice ?? this.handlerRuns <= FIRST_RUNS_CHECKED)
        this.#expectSame(run, part, event, tick, prefix);
      const whole = this.#outcome(run, part, undefined);
      outcomes.push(whole);
      if (this.#cluster.faults?.insideHandlers === true) {
        const { length } = run.context.effects.filter(isCounted);
        for (let after = 0; after < length; after++) {
          outcomes.push(this.#outcome(run, part, after));
        }
      }
      // The jail counts the data of a copy until its release. So a copy stays if its run has made the search larger.
      const hasGrown = this.parts.bytes !== bytes || run.context.effects.length > FEW_EFFECTS;
      if (!hasGrown && this.#hosted.get(whole.part) !== run.hosted) run.hosted?.release?.();
      prefix = following(run.context.choices, draws.length);
    }
    if (this.countsNoOps || this.event(event).kind !== 'message') return outcomes;
    const changing = outcomes.filter(
      ({ part: next, sent, history }) => next !== part || sent.length > 0 || history.length > 0,
    );
    this.hasLeftOutNoOps ||= changing.length < outcomes.length;
    return changing;
  }

  #run(part: number, eventPart: number, tick: number, prefix: readonly number[]): Run {
    const before = this.node(part);
    const event = this.event(eventPart);
    const id = this.#names[before.at] as NodeId;
    const asked = event.kind === 'request' ? [...before.asked, event.id] : before.asked;
    const context = new RecordingContext(
      {
        id,
        peers: this.#names.filter((name) => name !== id),
        nowMs: tick * (this.#cluster.tickMs ?? 1),
        disk: before.disk,
        asked,
        answered: before.answered,
        draws: this.#cluster.draws ?? [],
      },
      prefix,
    );
    const run: Run = { context, event, asked, hosted: undefined, failed: undefined };
    try {
      run.hosted =
        event.kind === 'start'
          ? this.#cluster.nodes[before.at]?.create(context)
          : this.#hosted.get(part)?.copy(context);
      handle(run.hosted, event, (value) => this.#handOver(value));
    } catch (error) {
      if (
        event.kind !== 'start' &&
        error instanceof TypeError &&
        ABOUT_PRIVATE.test(error.message)
      ) {
        throw new SpaceFailure(`${id} has a #private member, which a search cannot copy.`, {
          hint: 'Write it without #. The keyword private of TypeScript does no harm.',
          cause: error,
        });
      }
      run.failed = messageOf(error);
    }
    if (context.unexplorable !== undefined) throw context.unexplorable;
    if (context.hasReadClock) this.#clockReaders.add(part);
    return run;
  }

  /** A copy of a value in the node's realm. */
  #handOver(value: unknown): unknown {
    return this.#cluster.values === undefined
      ? copyState(value)
      : this.#cluster.values.take(value, 'message');
  }

  #outcome(run: Run, part: number, crashAfter: number | undefined): Outcome {
    const { context } = run;
    const before = this.node(part);
    const effects = crashAfter === undefined ? context.effects : upTo(context.effects, crashAfter);
    const after = applied(before, run, effects);
    const next =
      crashAfter === undefined
        ? this.#partOf(after, run.hosted)
        : this.#partOf(down(after, this.#cluster.faults?.disk ?? 'synced'));
    const from = this.#names[before.at] as NodeId;
    const sent: number[] = [];
    for (const effect of effects) {
      if (effect.do !== 'send') continue;
      const { to, message } = effect;
      if (this.#cluster.isLost?.({ from, to, message }) === true) continue;
      sent.push(this.eventPart({ kind: 'message', from, to, message }));
    }
    const history = this.#entriesOf(run.event, effects);
    return { choices: context.choices, crashAfter, part: next, sent, history };
  }

  #entriesOf(event: NodeEvent, effects: readonly EffectRecord[]): HistoryEntry[] {
    const entries =
      event.kind === 'request' ? [{ entry: this.eventPart(event), begins: true }] : [];
    for (const effect of effects) {
      if (effect.do === 'output') this.outputKinds.add(effect.kind);
      if (!this.#isHistory(effect)) continue;
      const begins = effect.do === 'output' && effect.kind === this.#cluster.operations?.begin;
      entries.push({ entry: this.parts.part(effect, 'a history'), begins });
    }
    return entries;
  }

  #isHistory(effect: EffectRecord): boolean {
    if (effect.do === 'respond') return true;
    if (effect.do !== 'output') return false;
    const { outputs = [], operations } = this.#cluster;
    return (
      outputs.includes(effect.kind) ||
      effect.kind === operations?.begin ||
      effect.kind === operations?.end
    );
  }

  #partOf(state: NodeState, hosted?: HostedNode): number {
    const part = this.#intern(state, `the state of ${this.#names[state.at]}`);
    if (hosted !== undefined && !this.#hosted.has(part)) this.#hosted.set(part, hosted);
    return part;
  }

  #intern(value: NodeState | NodeEvent, where: string): number {
    const part = this.parts.part(value, where);
    if (this.#cluster.keepsOrder !== true) {
      this.hasMergedOrders ||= !hasSameOrder(value, this.parts.value(part));
    }
    return part;
  }

  #expectSame(
    first: Run,
    part: number,
    event: number,
    tick: number,
    prefix: readonly number[],
  ): void {
    const again = this.#run(part, event, tick, prefix);
    const before = this.node(part);
    const one = this.#partOf(applied(before, first, first.context.effects));
    const other = this.#partOf(applied(before, again, again.context.effects));
    const firstEffects = JSON.stringify(first.context.effects);
    if (one === other && firstEffects === JSON.stringify(again.context.effects)) return;
    throw new SpaceFailure(
      `${first.context.id} behaved differently when it handled the same event in the same state again.`,
      {
        hint: 'It may depend only on its fields, its messages and the methods of Node.',
      },
    );
  }
}

/** Whether a search has to take deliveries that change nothing. */
export function needsNoOps({ network, countsNoOps, properties }: ExploredCluster): boolean {
  // A message that arrives too early and is ignored may be why a run never reaches its goal.
  const hasGoal = network !== 'set' && properties.some(({ kind }) => kind === 'eventually');
  // On a FIFO link, even a delivery without effect matters: it lets the next message through.
  return network === 'fifo' || (countsNoOps ?? hasGoal);
}

function handle(
  hosted: HostedNode | undefined,
  event: NodeEvent,
  handOver: (value: unknown) => unknown,
): void {
  switch (event.kind) {
    case 'start':
      return hosted?.start();
    case 'message':
      return hosted?.message(event.from, handOver(event.message));
    case 'timer':
      return hosted?.timer(event.name);
    case 'request':
      return hosted?.request(event.id, handOver(event.request));
  }
}

/** The next combination of choices, like counting up with `digits` digits. Undefined after the last. */
function following(choices: readonly number[], digits: number): number[] | undefined {
  const next = [...choices];
  for (let last = next.pop(); last !== undefined; last = next.pop()) {
    if (last + 1 < digits) return [...next, last + 1];
  }
  return undefined;
}

/** Notes and logs do not count as effects, so no crash happens between them. */
function isCounted({ do: kind }: EffectRecord): boolean {
  return kind !== 'note' && kind !== 'log';
}

function upTo(effects: readonly EffectRecord[], count: number): EffectRecord[] {
  let left = count;
  const kept: EffectRecord[] = [];
  for (const effect of effects) {
    if (isCounted(effect) && left-- <= 0) break;
    kept.push(effect);
  }
  return kept;
}

/** State outside a node mostly shows at once, and so many runs more cost a search only milliseconds. */
const FIRST_RUNS_CHECKED = 200;
/** What V8 says if an object lacks a #private field or method. */
const ABOUT_PRIVATE = /private member #|^Receiver must be an instance of class/;
const OUTCOME_BYTES = 300;
/** The outcome of a handler with at most this many effects takes little memory. */
const FEW_EFFECTS = 64;
