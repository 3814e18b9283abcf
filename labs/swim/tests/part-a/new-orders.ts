import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods, probesOf } from '../group.ts';
import { amongPuppets } from '../puppets.ts';
import { shuffleAllMembers } from './long-rounds.ts';

const OTHERS = 8;
const ROUNDS = 12;
/** 8 members have 5,040 orders in a circle. Fewer than one of 10²⁰ correct runs has fewer than four in 12 rounds. */
const LEAST_CIRCLES = 4;

export const newOrders = labTest<Swim>({
  id: 'A14',
  title: 'a new round has a new order, and not only a new beginning',
  reading: { work: 'das-2002', section: '§4.3, Round-Robin Probe Target Selection' },
  guide:
    'First make A5 pass. Shuffle the whole list with this.random.shuffle for each round. A random start in a fixed list is no shuffle: two members that probe the same target once then do so for the rest of the round.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, OTHERS + 1);
    await cluster.runFor(periods(ROUNDS * OTHERS - 1));
    const probes = probesOf(cluster, 'm1');
    const rounds = Array.from({ length: ROUNDS }, (_, round) =>
      probes.slice(round * OTHERS, (round + 1) * OTHERS).map(({ to }) => to),
    );
    const circles = new Set(
      rounds.map((round) => {
        const start = round.indexOf('m2');
        return [...round.slice(start), ...round.slice(0, start)].join();
      }),
    );
    const [first, second] = rounds.map((round) => round.join(', ') || 'nobody');
    cluster.expect(
      circles.size >= LEAST_CIRCLES,
      `m1 probed ${first} in its first round, and ${second} in its second. Apart from where they begin, its ${ROUNDS} rounds have ${circles.size === 1 ? 'the same order' : `only ${circles.size} orders`}`,
      probes[2 * OTHERS - 1],
    );
    await shuffleAllMembers(subject);
  },
});
