// Steps for a cluster with `isByHand`, in which a message or a timer waits until a step names it. Any node may be that slow, so
// the rules of safety hold. Code that needs more steps than a scene takes gets nothing done, and does not fail for that.

import type { InterruptStart } from '@netsplit/harness';
import type { NodeId, PendingDescription } from '@netsplit/simulator';
import type { Command } from '../contract.ts';
import { LEADER_TIMEOUT_MAX_MS, type Members, replicasOf } from '../given.ts';
import { append, getDone, type LogCluster } from './log-cluster.ts';

type Pending = PendingDescription;

/** A node may keep a message to itself under way in place of a timer. */
const MOST_OWN_EVENTS = 100;

/** Code that does nothing keeps every rule of safety. So a test by hand begins with a command in an ordinary cluster. */
export async function expectAnAnswer(cluster: LogCluster): Promise<void> {
  await getDone(cluster, cluster.nodesOf('client')[0] ?? 'r1', append('x', 'a'));
}

export class ByHand {
  readonly #cluster: LogCluster;
  /** Link → the last event whose messages are lost there. */
  readonly #lostUpTo = new Map<string, number>();

  constructor(cluster: LogCluster) {
    this.#cluster = cluster;
    this.#takeOwnEvents();
  }

  ask(node: NodeId, command: Command | Members): void {
    this.#cluster.request(node, command);
    this.#takeOwnEvents();
  }

  /** Lets a client retry until it has tried every replica. Only `replica` gets the command. */
  askThrough(client: NodeId, replica: NodeId, command: Command | Members): void {
    this.ask(client, command);
    this.wake(client, replicasOf(this.#cluster.nodes).length * LEADER_TIMEOUT_MAX_MS);
    this.#deliver(this.#waitingOn(client, replica));
  }

  /** Runs the timers of one node. By default they run long enough for a new ballot. */
  wake(node: NodeId, forMs: number = LEADER_TIMEOUT_MAX_MS, isDone = () => false): void {
    const untilMs = this.#cluster.nowMs + forMs;
    const isDue = (event: Pending): boolean =>
      event.kind === 'timer' && event.node === node && event.atMs <= untilMs;
    while (!isDone() && this.#takeFirst(isDue)) this.#takeOwnEvents();
  }

  /** Runs the timers of one node until it sends a message, such as the first of a ballot. */
  wakeUntilSent(node: NodeId): void {
    const before = this.#cluster.eventCount;
    this.wake(node, LEADER_TIMEOUT_MAX_MS, () =>
      this.#waiting().some(({ cause }) => cause > before),
    );
  }

  /** Delivers the waiting messages of `caller` to the callees, and then the replies to them. */
  roundTrip(caller: NodeId, ...callees: readonly NodeId[]): void {
    const before = this.#cluster.eventCount;
    this.#deliver(this.#waitingOn(caller, ...callees));
    this.#deliver(this.#waiting().filter(({ node, cause }) => node === caller && cause > before));
  }

  deliverFirst(sender: NodeId, receiver: NodeId, count: number): void {
    this.#deliver(this.#waitingOn(sender, receiver).slice(0, count));
  }

  deliverInReverse(sender: NodeId, receiver: NodeId): void {
    this.#deliver(this.#waitingOn(sender, receiver).toReversed());
  }

  /** No later step delivers the messages that wait on this link. */
  lose(sender: NodeId, receiver: NodeId): void {
    this.#lostUpTo.set(`${sender} ${receiver}`, this.#cluster.eventCount);
  }

  restart(node: NodeId): void {
    this.#cluster.crash(node);
    this.#cluster.restart(node);
    this.#takeOwnEvents();
  }

  interruptStart(node: NodeId, interrupt: InterruptStart): Promise<void> {
    return interrupt(this.#cluster, node, () => this.#takeOwnEvents());
  }

  #waiting(): Pending[] {
    return this.#cluster
      .pending()
      .filter(
        ({ kind, from, node, cause }) =>
          kind === 'message' && cause > (this.#lostUpTo.get(`${from} ${node}`) ?? 0),
      );
  }

  #waitingOn(sender: NodeId, ...receivers: readonly NodeId[]): Pending[] {
    return this.#waiting().filter(({ from, node }) => from === sender && receivers.includes(node));
  }

  #deliver(messages: readonly Pending[]): void {
    for (const message of messages) this.#cluster.take(message);
    this.#takeOwnEvents();
  }

  /** Takes starts, faults, requests, and messages of a node to itself. */
  #takeOwnEvents(): void {
    const isOwn = ({ kind, from, node }: Pending): boolean =>
      kind === 'message' ? from === node : kind !== 'timer';
    let left = MOST_OWN_EVENTS;
    while (left > 0 && this.#takeFirst(isOwn)) left -= 1;
  }

  #takeFirst(isWanted: (event: Pending) => boolean): boolean {
    const event = this.#cluster.pending().find(isWanted);
    return event !== undefined && this.#cluster.take(event);
  }
}
