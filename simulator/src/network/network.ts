import type { NetworkFault } from '../fault/fault.ts';
import { toMicroseconds } from '../clock/virtual-time.ts';
import type { NodeId } from '../node/names.ts';
import { sampleUs } from '../random/distribution.ts';
import { drawAt, streamKey, type StreamKey } from '../random/key.ts';
import type { LinkConditions, NetworkConditions } from './conditions.ts';
import { utf8Length } from '../value/utf8-length.ts';
import { corrupted } from './corruption.ts';
import { Lies } from './lies.ts';
import { LinkMemories } from './link-memory.ts';
import { linkOf, type Link } from './link.ts';
import { Links } from './links.ts';
import type { LossReason, MessageFate } from './message-fate.ts';
import { Rules } from './rules.ts';
import { Traffic } from './traffic.ts';

/** Part of the key of each random draw. Draws for one purpose then never shift those for another. */
export const PURPOSE = {
  delay: 0,
  copyDelay: 0x6c078965,
  loss: 0x51ed270b,
  copy: 0x2545f491,
  burst: 0x3c6ef372,
  burstLoss: 0x1b873593,
  corrupt: 0x7feb352d,
  corruptWhere: 0x4cf5ad43,
  corruptHow: 0x27d4eb2f,
  lie: 0x165667b1,
};
const DRAWS = 0x1_0000_0000;

/** Decides the fate of messages between nodes. Nodes are given by their index in the cluster. */
export class Network {
  readonly #ids: readonly NodeId[];
  #key: StreamKey;
  #traffic: Traffic;
  #links: Links;
  #memories = new LinkMemories();
  #rules = new Rules();
  /** Absent until a node lies, so that other runs and their forks pay nothing for it. */
  #lies: Lies | undefined;

  constructor(seed: string, ids: readonly NodeId[], conditions: NetworkConditions) {
    this.#ids = ids;
    this.#key = streamKey(seed, 'network');
    this.#traffic = new Traffic(ids.length);
    this.#links = new Links(ids, conditions);
  }

  /** An independent copy with the same future. */
  fork(): Network {
    const fork = new Network('', this.#ids, {});
    fork.#key = this.#key;
    fork.#traffic = this.#traffic.fork();
    fork.#links = this.#links.fork();
    fork.#memories = this.#memories.fork();
    fork.#rules = this.#rules.copy();
    fork.#lies = this.#lies?.copy();
    return fork;
  }

  /** Draws the fate of later messages from another seed. */
  reseed(seed: string): void {
    this.#key = streamKey(seed, 'network');
  }

  /** The lies of nodes. They change messages before the links get them, and outlast a `heal`. */
  get lies(): Lies {
    return (this.#lies ??= new Lies(this.#ids));
  }

  /** The present behaviour of the direction. */
  link(from: number, to: number): Link {
    return this.#links.between(from, to);
  }

  /** Counts a message of this direction. @returns its number, from 0 */
  nextCount(from: number, to: number): number {
    return this.#traffic.next(from, to);
  }

  /** Whether the `count`-th message arrives once, unchanged, and after just its delay. If not, see `pass`. */
  isPlain(link: Link, from: number, to: number, count: number): boolean {
    return (
      link.isPlain &&
      this.#rules.isEmpty &&
      (this.#lies === undefined || this.#lies.isEmpty) &&
      !this.#befalls(link.lossProbability, from, to, PURPOSE.loss, count) &&
      !this.#befalls(link.duplicateProbability, from, to, PURPOSE.copy, count)
    );
  }

  /** The fate of the `count`-th message of a direction. */
  pass(
    link: Link,
    from: number,
    to: number,
    count: number,
    message: unknown,
    nowUs: number,
  ): MessageFate {
    const told = this.#lies?.on(
      this.#ids[from] as NodeId,
      this.#ids[to] as NodeId,
      message,
      this.#draw(from, to, PURPOSE.lie, count),
    );
    if (told === undefined) return this.#carry(link, from, to, count, message, nowUs);
    const { message: lie, fault: rule } = told;
    if (lie === undefined) {
      return { lost: 'silence', isDoubled: false, departUs: nowUs, corrupted: undefined, rule };
    }
    const fate = this.#carry(link, from, to, count, lie, nowUs);
    return fate.lost === 'rule' ? fate : { ...fate, corrupted: fate.corrupted ?? lie, rule };
  }

  #carry(
    link: Link,
    from: number,
    to: number,
    count: number,
    message: unknown,
    nowUs: number,
  ): MessageFate {
    const ruling = this.#rules.on(this.#ids[from] as NodeId, this.#ids[to] as NodeId, message);
    const rule = ruling?.fault;
    const delayUs = ruling?.verdict === 'delay' ? toMicroseconds(ruling.byMs, 'byMs') : 0;
    const intact = { isDoubled: false, departUs: nowUs + delayUs, corrupted: undefined, rule };
    if (ruling?.verdict === 'drop') return { ...intact, lost: 'rule' };
    if (ruling?.verdict === 'deliver') return { ...intact, lost: undefined };
    const isDoubled =
      ruling?.verdict === 'duplicate' ||
      this.#befalls(link.duplicateProbability, from, to, PURPOSE.copy, count);
    return {
      lost: this.#lossOf(link, from, to, count),
      isDoubled,
      departUs: delayUs + this.#departUs(link, from, to, message, nowUs),
      corrupted: this.#corruption(link, from, to, count, message),
      rule,
    };
  }

  /** Whether `maxQueued` allows one more message under way. */
  hasRoom({ maxQueued }: Link, from: number, to: number): boolean {
    return maxQueued === undefined || this.#memories.of(from, to).queued < maxQueued;
  }

  /** Counts a message that is under way towards `maxQueued`. */
  enqueue(from: number, to: number): void {
    this.#memories.of(from, to).queued += 1;
  }

  /** A counted message has left its link. */
  dequeue(from: number, to: number): void {
    this.#memories.of(from, to).queued -= 1;
  }

  /** When the `count`-th message of a direction is due, in virtual microseconds. */
  dueUs(
    link: Link,
    from: number,
    to: number,
    purpose: number,
    count: number,
    departUs: number,
  ): number {
    const { delay, fifo } = link;
    const delayUs = delay.constantUs ?? sampleUs(delay, this.#draw(from, to, purpose, count));
    const due = departUs + delayUs;
    if (!fifo) return due;
    const memory = this.#memories.of(from, to);
    memory.notBeforeUs = Math.max(due, memory.notBeforeUs);
    return memory.notBeforeUs;
  }

  /** Validates a fault's conditions before the fault begins. @throws {RangeError} */
  expectSense(conditions: LinkConditions): void {
    linkOf(conditions);
  }

  /** @param index the fault's index among the run's faults */
  begin(fault: NetworkFault, index: number): void {
    if (fault.kind === 'rule') this.#rules.begin(fault, index);
    else this.#links.begin(fault);
  }

  end(fault: NetworkFault): void {
    if (fault.kind === 'rule') this.#rules.end(fault);
    else this.#links.end(fault);
  }

  /** Ends every fault of the network. */
  heal(): void {
    this.#rules.clear();
    this.#links.heal();
  }

  /** Draws whether an event of this probability happens to the `count`-th message. Zero needs no draw. */
  #befalls(probability: number, from: number, to: number, purpose: number, count: number): boolean {
    return probability > 0 && this.#draw(from, to, purpose, count) < probability * DRAWS;
  }

  #draw(from: number, to: number, purpose: number, count: number): number {
    const { a, b } = this.#key;
    return drawAt(
      a ^ Math.imul(from + 1, 0x9e3779b1) ^ purpose,
      (b + Math.imul(to + 1, 0x85ebca6b)) | 0,
      count,
    );
  }

  #lossOf(link: Link, from: number, to: number, count: number): LossReason | undefined {
    if (this.#befalls(link.lossProbability, from, to, PURPOSE.loss, count)) return 'loss';
    const { burstLoss } = link;
    if (burstLoss !== undefined) {
      const memory = this.#memories.of(from, to);
      const { beginProbability, endProbability, lossProbability = 1 } = burstLoss;
      const turn = memory.isIll ? endProbability : beginProbability;
      if (this.#befalls(turn, from, to, PURPOSE.burst, count)) memory.isIll = !memory.isIll;
      const isLost = this.#befalls(lossProbability, from, to, PURPOSE.burstLoss, count);
      if (memory.isIll && isLost) return 'burst';
    }
    return this.hasRoom(link, from, to) ? undefined : 'queue';
  }

  #departUs(link: Link, from: number, to: number, message: unknown, nowUs: number): number {
    const { bytesPerSecond } = link;
    if (bytesPerSecond === undefined || !this.hasRoom(link, from, to)) return nowUs;
    const memory = this.#memories.of(from, to);
    const passageUs = Math.ceil((utf8Length(JSON.stringify(message)) * 1_000_000) / bytesPerSecond);
    memory.passedByUs = Math.max(nowUs, memory.passedByUs) + passageUs;
    return memory.passedByUs;
  }

  #corruption(link: Link, from: number, to: number, count: number, message: unknown): unknown {
    if (!this.#befalls(link.corruptProbability, from, to, PURPOSE.corrupt, count)) return undefined;
    const where = this.#draw(from, to, PURPOSE.corruptWhere, count);
    return corrupted(message, where, this.#draw(from, to, PURPOSE.corruptHow, count));
  }
}
