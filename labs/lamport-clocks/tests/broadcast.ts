// Makes histories of broadcasts and deliveries, from requests and outputs, for the checkers.

import {
  invariant,
  type Act,
  type Cluster,
  type Invariant,
  type Protocol,
  type StallCause,
} from '@netsplit/harness';
import {
  checkAgreement,
  checkNoCreation,
  checkNoDuplication,
  checkValidity,
  type BroadcastEvent,
  type BroadcastRun,
  type BroadcastVerdict,
} from '@netsplit/checkers';
import type { NodeId } from '@netsplit/simulator';
import type { Broadcast, BroadcastOutputs } from '../contract.ts';

/** A protocol of processes that broadcast. */
export interface Broadcasting extends Protocol {
  readonly request: Broadcast;
  readonly response: never;
  readonly outputs: BroadcastOutputs;
}

type Check = (run: BroadcastRun) => BroadcastVerdict;

const NUMBERING =
  "In output('delivered', { from, number, text }), `from` is the process that made the broadcast: keep it with each broadcast that waits. `number` counts the broadcasts of that process alone: 1 for its first, 2 for its second. It counts no other events, and is not the time of a clock.";

const OUT_OF_TURN = `Look at the order in which you deliver: the broadcasts of one sender come in the order in which it made them, and none is left out. The links keep that order, but an earlier broadcast may still wait here: with vectors, the entry of the sender has to be exactly 1 more than yours. Compare times as numbers: as texts, 10 comes before 2. If the order is right, look at the output. ${NUMBERING}`;

const NOT_ITS_TEXT =
  'That process never broadcast this text. Keep the sender and the text with each broadcast that waits, and output those: not the sender or the text of the message that has just arrived.';

const DELIVERED_AGAIN =
  'This process has delivered that text of that sender more often than it was broadcast. Of the broadcasts that wait, take out the one that you deliver: shift() takes the first, pop() the last, and slice() none. Deliver your own only once.';

/** Advice for the checks that are not about order. */
const OWN_ADVICE = new Map<Check, string>([
  [checkNoCreation, NUMBERING],
  [
    checkNoDuplication,
    `Take a broadcast out of those that wait when you deliver it, and deliver your own only once. ${NUMBERING}`,
  ],
]);

/** The broadcasts and deliveries so far, and the act of each at the same index. */
class Log {
  readonly events: BroadcastEvent[] = [];
  readonly acts: Act<Broadcasting>[] = [];
  readonly #texts = new Map<string, string>();
  readonly #numbers = new Map<NodeId, number>();

  /** Adds an act. If it delivers another text than was broadcast under its number, returns an error message instead. */
  add(act: Act<Broadcasting>): string | undefined {
    if (act.kind === 'requested') {
      const number = (this.#numbers.get(act.node) ?? 0) + 1;
      this.#numbers.set(act.node, number);
      const message = nameOf(act.node, number);
      this.#texts.set(message, act.request.text);
      this.#push({ kind: 'broadcast', process: act.node, message }, act);
    } else if (act.kind === 'output') {
      const { from, number, text } = act.data;
      const message = nameOf(from, number);
      const sent = this.#texts.get(message);
      if (sent !== undefined && sent !== text) {
        return `${act.node} delivered '${text}' as ${message}, which is '${sent}'`;
      }
      this.#push({ kind: 'deliver', process: act.node, message }, act);
    }
    return undefined;
  }

  /** Advice for a delivery whose text does not fit its number: the number, the order or the text is wrong. */
  adviceFor(act: Act<Broadcasting>): string | undefined {
    if (act.kind !== 'output') return undefined;
    const { from, text } = act.data;
    const before = this.acts.filter(
      (one) => one.kind === 'output' && one.node === act.node && one.data.from === from,
    );
    if (this.#texts.get(nameOf(from, before.length + 1)) === text) return NUMBERING;
    const wasBroadcast = this.acts.some(
      (one) => one.kind === 'requested' && one.node === from && one.request.text === text,
    );
    return wasBroadcast ? OUT_OF_TURN : NOT_ITS_TEXT;
  }

  /** Advice for the delivery that was added last, if it has a new number and the text of an earlier delivery. */
  adviceOnRepeat(act: Act<Broadcasting>): string | undefined {
    if (act.kind !== 'output') return undefined;
    const { from, text } = act.data;
    const made = this.acts.filter(
      (one) => one.kind === 'requested' && one.node === from && one.request.text === text,
    );
    const delivered = this.acts.filter(
      (one) =>
        one.kind === 'output' &&
        one.node === act.node &&
        one.data.from === from &&
        one.data.text === text,
    );
    return made.length > 0 && delivered.length > made.length ? DELIVERED_AGAIN : undefined;
  }

  #push(event: BroadcastEvent, act: Act<Broadcasting>): void {
    this.events.push(event);
    this.acts.push(act);
  }
}

function nameOf(from: NodeId, number: number): string {
  return `no. ${number} of ${from}`;
}

/**
 * An invariant that runs these checks after every delivery.
 * @param whyOutOfOrder finds the cause if one of `checks` fails
 * @param whyWrongNumber finds the cause if a process delivers a text under a number that is not its own
 */
export function broadcastInvariant<P extends Broadcasting>(
  rule: string,
  checks: readonly Check[],
  whyOutOfOrder: (cluster: Cluster<P>) => StallCause<P> | undefined,
  whyWrongNumber?: (cluster: Cluster<P>) => StallCause<P> | undefined,
): Invariant<P> {
  return invariant<P>(rule, (report, cluster) => {
    const log = new Log();
    return (act) => {
      const length = log.events.length;
      const untrue = log.add(act as Act<Broadcasting>);
      if (untrue !== undefined) {
        const advice = log.adviceFor(act as Act<Broadcasting>);
        const cause = advice === OUT_OF_TURN ? whyWrongNumber?.(cluster) : undefined;
        if (cause === undefined) report(untrue, act, advice);
        else report(`${untrue}. ${cause.sentence}`, act, cause.advice);
      }
      if (log.events.length === length || act.kind !== 'output') return;
      const run = { processes: cluster.nodes, events: log.events };
      for (const check of [checkNoCreation, checkNoDuplication, ...checks]) {
        const verdict = check(run);
        if (verdict.verdict !== 'violated') continue;
        const repeat =
          check === checkNoCreation ? log.adviceOnRepeat(act as Act<Broadcasting>) : undefined;
        const isWrongNumber = check === checkNoCreation && repeat === undefined;
        const whyViolated = checks.includes(check) ? whyOutOfOrder : undefined;
        const cause = (isWrongNumber ? whyWrongNumber : whyViolated)?.(cluster);
        if (cause === undefined) report(verdict.why, act, repeat ?? OWN_ADVICE.get(check));
        else report(`${verdict.why}. ${cause.sentence}`, act, cause.advice);
      }
    };
  });
}

/** Expects that every process has delivered every broadcast. For the end of a run, when no message is under way. */
export function expectNothingLost<P extends Broadcasting>(cluster: Cluster<P>): void {
  const log = new Log();
  for (const act of cluster.acts) log.add(act as Act<Broadcasting>);
  const run = { processes: cluster.nodes, events: log.events };
  for (const verdict of [checkValidity(run), checkAgreement(run)]) {
    if (verdict.verdict === 'holds') continue;
    cluster.expect(false, verdict.why, log.acts[verdict.evidence[0] ?? 0]?.event);
  }
}

/** The number of deliveries that are still missing, over all processes. */
export function undeliveredBroadcasts<P extends Broadcasting>(cluster: Cluster<P>): number {
  // Goals ask this after every event, so it must not go through all acts of the run.
  const deliveries = cluster.outputs().length;
  return cluster.operations.length * cluster.nodes.length - deliveries;
}

/** The texts that a process delivered, in order, as a list in a sentence. */
export function textsDelivered<P extends Broadcasting>(cluster: Cluster<P>, node: NodeId): string {
  const texts = (cluster.acts as readonly Act<Broadcasting>[]).flatMap((act) =>
    act.kind === 'output' && act.node === node ? [`'${act.data.text}'`] : [],
  );
  return texts.join(', ') || 'nothing';
}
