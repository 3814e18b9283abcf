// Every failed probe has to lead to a report.

import { type Act, invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { nodeOf, PERIOD_MS, type MemberId } from '../../given.ts';
import { isBad } from '../group.ts';

interface OpenProbe {
  /** The numbers of its pings and ping-reqs. An ack with any of them answers it. */
  readonly numbers: Set<number>;
  readonly to: NodeId;
  readonly sentMs: number;
  /** Messages that the member may have taken for the ack. */
  readonly lookalikes: string[];
  /** The prober's first new belief about another member since the ping. */
  news?: Act<Swim>;
}

interface Prober {
  name: MemberId;
  /** The last event that was not a message. A ping sent in it is the member's own probe. */
  ownEvent: number;
  /** Probes that still have to be acked or reported. A new belief about the target ends that, too. */
  open: OpenProbe[];
  /** The nodes that this member has reported already. Another failed probe of them needs no report. */
  readonly reported: Set<NodeId>;
  /** Node → when the last probe of it began. Another ping to it in the same period is part of that probe. */
  readonly beganMs: Map<NodeId, number>;
}

const KEEP_THE_PROBE =
  'Keep the probe until its own ack comes or the period is over, and then judge it. An ack or news about another member does not end it. As a proxy, ping once, when the ping-req arrives: a ping from a timer counts as your own probe.';

/**
 * The counterpart of `noReportWithoutAReason`. If a member's belief about its target changes during the probe, the member
 * may report the failed probe or not: both are correct. So may a member that takes a new name (part D).
 */
export const everyProbeIsJudged = invariant<Swim>(
  'a member whose probe was not acked is reported when the period is over',
  (report) => {
    const probers = new Map<NodeId, Prober>();
    return (act) => {
      const { node, event, atMs } = act;
      for (const [name, { open }] of probers) {
        const [first] = open;
        if (first === undefined || atMs <= first.sentMs + PERIOD_MS + 1) continue;
        const { numbers, to, sentMs, lookalikes, news } = first;
        const sentence = `${name} probed ${to} at ${sentMs} ms with number ${[...numbers].join(' or ')}, no ack of ${to} under that number came within a period, and ${name} has not reported it`;
        if (lookalikes.length > 0)
          report(`${sentence}. These do not answer the probe: ${lookalikes.join(', ')}`);
        else if (news === undefined) report(sentence, act, KEEP_THE_PROBE);
        else
          report(
            `${sentence}. Meanwhile it got news of another member (#${news.event})`,
            news,
            KEEP_THE_PROBE,
          );
      }
      if (act.kind === 'crashed') probers.delete(node);
      if (act.kind === 'started') {
        probers.set(node, {
          name: node,
          ownEvent: event,
          open: [],
          reported: new Set(),
          beganMs: new Map(),
        });
      }
      const prober = probers.get(node);
      if (prober === undefined) return;
      if (act.kind === 'timer') prober.ownEvent = event;
      if (act.kind === 'output') {
        const other = nodeOf(act.data.member);
        if (other === node && act.data.member !== prober.name) {
          prober.name = act.data.member;
          prober.open = [];
        }
        prober.open = prober.open.filter(({ to }) => to !== other);
        if (event !== prober.ownEvent) for (const probe of prober.open) probe.news ??= act;
        if (isBad(act.data.state)) prober.reported.add(other);
        else prober.reported.delete(other);
      }
      if (act.kind === 'delivered' && act.message.kind === 'ack') {
        const { number, member } = act.message;
        const about = nodeOf(member);
        prober.open = prober.open.filter((one) => !one.numbers.has(number) || one.to !== about);
      }
      if (act.kind === 'delivered') {
        for (const { to, numbers, lookalikes } of prober.open) {
          const hasItsNumber = act.message.kind === 'ack' && numbers.has(act.message.number);
          if (act.from === to || hasItsNumber) {
            lookalikes.push(`the ${act.message.kind} from ${act.from} (#${event})`);
          }
        }
      }
      if (act.kind !== 'sent') return;
      const { message, to } = act;
      if (message.kind === 'ping-req') addNumber(prober, message.target, message.number);
      if (message.kind !== 'ping' || event !== prober.ownEvent) return;
      if (atMs < (prober.beganMs.get(to) ?? -Infinity) + PERIOD_MS - 1) {
        addNumber(prober, to, message.number);
        return;
      }
      prober.beganMs.set(to, atMs);
      if (prober.reported.has(to)) return;
      prober.open.push({ numbers: new Set([message.number]), to, sentMs: atMs, lookalikes: [] });
    };
  },
  {
    isTimed: true,
    advice:
      'When the period is over, ask whether an ack came for this very probe: under its number, and about the member that you pinged. Your own pings and those for others need numbers from one count, or the ack for another ends your own probe.',
  },
);

function addNumber({ open }: Prober, target: NodeId, number: number): void {
  open.findLast(({ to }) => to === target)?.numbers.add(number);
}
