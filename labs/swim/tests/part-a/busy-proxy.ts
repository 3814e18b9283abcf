import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS } from '../../given.ts';
import { names, periods } from '../group.ts';
import { amongPuppets, deliver, nextSent, numberOf, sentSince } from '../puppets.ts';
import { answerALowerNumber } from './lower-numbers.ts';

const SIZE = 6;

/** Another member may count its pings from 0. */
async function answerNumberZero(subject: Subject<Swim>, kind: 'ping' | 'ping-req'): Promise<void> {
  const words = kind === 'ping' ? { kind } : { kind, target: 'm3' };
  for (const number of [1, 0]) {
    const cluster = await amongPuppets(subject, 3);
    const asked = await deliver(cluster, { ...words, from: 'm2', number, updates: [] });
    await cluster.runFor(100);
    const isAcked = sentSince(cluster, asked, 'ack').some(
      (act) => act.to === 'm2' && numberOf(act) === number,
    );
    // A1 and A3 report a member that answers none.
    if (!isAcked && number !== 0) return;
    cluster.expect(
      isAcked,
      `m1 got a ${kind} of m2 with number 0, and sent no ack with that number. In the same scene with number 1, it sent one`,
      asked,
      'Another member may count its pings from 0, and `if (number)` takes 0 for none. Compare with undefined instead.',
    );
  }
}

export const busyProxy = labTest<Swim>({
  id: 'A11',
  title:
    'a member asks its proxies though it keeps pinging for others, and acks pings in any order',
  reading: { work: 'das-2002', section: '§3.1, SWIM Failure Detector' },
  guide:
    'First make A9 pass. setTimer replaces a running timer of the same name. A ping for another member must not set the timer of your own probe anew: the period may then end before you have asked a proxy.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, SIZE);
    const probe = await nextSent(cluster, 'ping');
    cluster.cutOneWay('m1', probe.to);
    const [target = 'm2', ...askers] = names(SIZE).filter(
      (one) => one !== 'm1' && one !== probe.to,
    );
    // The periods of the askers begin at different times, so their requests come one by one.
    for (const from of askers) {
      await cluster.runFor(0.8 * ACK_WITHIN_MS);
      await deliver(cluster, { kind: 'ping-req', from, number: 70, target, updates: [] });
    }
    await cluster.runFor(probe.atMs + periods(0.9) - cluster.nowMs);
    cluster.expect(
      sentSince(cluster, probe, 'ping-req').length > 0,
      `m1 probed ${probe.to} (#${probe.event}), got no ack of it for ${periods(0.9)} ms, and asked no proxy. Meanwhile ${askers.length} members asked it to ping ${target}`,
      cluster.delivered(({ node, message }) => node === 'm1' && message.kind === 'ping-req').at(-1),
    );
    await answerALowerNumber(subject, 'ping', 'm2');
    for (const kind of ['ping', 'ping-req'] as const) await answerNumberZero(subject, kind);
  },
});
