import type { ClientOperation } from '../client/operation.ts';
import { laterUs } from '../clock/virtual-time.ts';
import { waitingAt } from './cluster-node.ts';
import type { Kernel } from './kernel.ts';
import { atOnce } from '../value/slips.ts';

/** The goal and the limits of a run. All limits count from its beginning. */
export interface RunLimits {
  /** Checked before the first event and after each one. Default: no events are pending. */
  readonly goal?: () => boolean;
  /** The limit of virtual time, in milliseconds. Default: none. */
  readonly withinMs?: number;
  /** The limit of events. The simulation's own `maxEvents` applies as well. */
  readonly maxEvents?: number;
  /**
   * The limit of real time. The simulator has no clock, so `now` must return milliseconds, like
   * `performance.now`.
   */
  readonly wall?: { readonly ms: number; readonly now: () => number };
}

/** Why a run ended, and where. */
export interface RunEnd {
  /**
   * `stuck`: no events are pending, so the goal can never be reached. `stopped`: `stop` was called.
   * `virtual time`, `events` and `wall time` are the limits.
   */
  readonly ended: 'goal' | 'stuck' | 'virtual time' | 'events' | 'wall time' | 'stopped';
  /** The reason as a sentence, with the event and the time. */
  readonly sentence: string;
  /** The number of the last event. */
  readonly event: number;
  readonly atMs: number;
  /**
   * Unanswered operations, nodes that are down, lasting faults and held messages, a sentence each.
   * Empty unless the run is stuck.
   */
  readonly waiting: readonly string[];
}

/** The progress of a run. */
export interface RunPlace {
  readonly eventCount: number;
  readonly nowMs: number;
  readonly pendingCount: number;
}

/** Decides after every event whether the run ends. */
export class RunWatch {
  /** Infinity without a limit of virtual time. */
  readonly untilUs: number;
  readonly #limits: RunLimits;
  readonly #place: RunPlace;
  readonly #firstEvent: number;
  readonly #lastEvent: number;
  readonly #wallEnd: number;

  constructor(limits: RunLimits, place: RunPlace, nowUs: number, mostEvents: number) {
    const { withinMs, maxEvents = Infinity, wall } = limits;
    if (!(maxEvents >= 0)) {
      throw new RangeError(`maxEvents is ${maxEvents}: give a number of events, 0 or more`);
    }
    if (wall !== undefined && !(wall.ms >= 0)) {
      throw new RangeError(`wall.ms is ${wall.ms}: give a number of milliseconds, 0 or more`);
    }
    this.untilUs = withinMs === undefined ? Infinity : laterUs(nowUs, withinMs, 'withinMs');
    this.#limits = limits;
    this.#place = place;
    this.#firstEvent = place.eventCount;
    this.#lastEvent = Math.min(place.eventCount + maxEvents, mostEvents);
    this.#wallEnd = wall === undefined ? Infinity : wall.now() + wall.ms;
  }

  /** The reason to end the run before its next event. Undefined if there is none. */
  reached(): RunEnd['ended'] | undefined {
    const { goal, wall } = this.#limits;
    const { pendingCount, eventCount } = this.#place;
    if (goal === undefined ? pendingCount === 0 : atOnce('the goal', goal())) return 'goal';
    if (pendingCount === 0) return 'stuck';
    if (eventCount >= this.#lastEvent) return 'events';
    if (wall !== undefined && wall.now() >= this.#wallEnd) return 'wall time';
    return undefined;
  }

  end(ended: RunEnd['ended'], waiting: readonly string[]): RunEnd {
    const { eventCount: event, nowMs: atMs } = this.#place;
    const sentence = `${this.#why(ended)}, after event #${event} at ${atMs} ms of virtual time${ADVICE[ended]}`;
    return { ended, sentence, event, atMs, waiting };
  }

  #why(ended: RunEnd['ended']): string {
    switch (ended) {
      case 'goal':
        return 'the goal was reached';
      case 'stuck':
        return 'nothing is pending and the goal is not reached';
      case 'virtual time':
        return `the run reached its limit of ${this.#limits.withinMs} ms of virtual time`;
      case 'events':
        return `the run reached its limit of ${this.#lastEvent - this.#firstEvent} events`;
      case 'wall time':
        return `the run reached its limit of ${this.#limits.wall?.ms} ms of wall time`;
      case 'stopped':
        return 'the run was stopped';
    }
  }
}

const ADVICE: Readonly<Record<RunEnd['ended'], string>> = {
  goal: '',
  stuck: ': nothing will ever change',
  'virtual time': ': give it more with `withinMs`, or find out why the goal is not reached',
  events:
    ': does a node answer every answer, or set a timer that fires at once? If not, raise `maxEvents`',
  'wall time': ': give it more with `wall.ms`, or a smaller cluster',
  stopped: '',
};

/** Explains a stuck run: unanswered operations, nodes that are down, lasting faults and held events. */
export function waitingIn(
  { nodes, held }: Kernel,
  history: readonly ClientOperation[],
): readonly string[] {
  return [
    ...history
      .filter(({ outcome }) => outcome === 'pending' || outcome === 'info')
      .map(({ id, client, attempts }) => {
        const silent = attempts.map(({ node }) => node).join(', ');
        return silent === ''
          ? `${id} of ${client} waits for its client`
          : `${id} of ${client} has no answer from ${silent}`;
      }),
    ...nodes.filter(({ hosted }) => hosted === undefined).map(({ id }) => `${id} is down`),
    ...nodes.flatMap(({ id, lasting }) =>
      lasting.map(({ fault }) => `${id} has a lasting fault: ${fault.kind}`),
    ),
    ...(held.count === 0 ? [] : [`${counted(held.count, 'message')} held back by a fault`]),
    ...nodes
      .filter((node) => waitingAt(node) > 0)
      .map((node) => `${counted(waitingAt(node), 'event')} waiting to be taken by ${node.id}`),
  ];
}

function counted(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? ' is' : 's are'}`;
}
