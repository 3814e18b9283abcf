// Part B: two sites change one key in turn.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { compareStamps } from '../../given.ts';
import { allAgree, changes, remove, stampOf, stampText, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { pair } from './pairs.ts';
import { replaceStampsAhead } from './stamps-ahead.ts';

const TURNS = [
  ['s1', write('tea', 'green')],
  ['s2', write('tea', 'black')],
  ['s1', remove('tea')],
  ['s2', write('tea', 'white')],
] as const;

/** A site may add 1 to the clock as well, or round it up. */
const SPARE_MS = 2;

export const ownChanges = labTest<AntiEntropy>({
  id: 'B33',
  title: 'a stamp names its site and exceeds the one before, and each site outputs an item once',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Notation' },
  guide:
    "A new stamp has site: this.id and is greater than that of the entry that it replaces, whichever site made that entry. Take an entry and output 'changed' only if it is newer than yours.",
  run: async (subject) => {
    const cluster = pair(subject);
    for (const [node, request] of TURNS) {
      const asked = cluster.request(node, request);
      await cluster.runFor(1);
      const stamp = stampOf(cluster, asked);
      cluster.expect(
        stamp.site === node,
        `${node} was asked to ${request.kind} "tea", and gave that change the stamp ${stampText(stamp)}, which names another site`,
        asked,
        'A new stamp has site: this.id, whichever site made the entry that it replaces. Otherwise two sites can give one stamp to different values, and their copies never agree.',
      );
      cluster.expect(
        stamp.time <= cluster.nowMs + SPARE_MS,
        `at ${cluster.nowMs - 1} ms ${node} gave a change of "tea" the stamp ${stampText(stamp)}, although no earlier stamp was ahead of the clock. So this change wins against later ones of other sites`,
        asked,
        'The time of a stamp is the greater of two numbers: this.now(), and one more than the time of the entry that it replaces. Add nothing else to it.',
      );
      await cluster.runUntil(() => allAgree(cluster), {
        withinMs: cycles(5),
        what: `both sites have the change that ${node} made`,
      });
      // Both sites begin a contact in each cycle, so the entry arrives once more.
      await cluster.runFor(cycles(0.5));
      if (request.kind !== 'write') continue;
      const [first, second] = changes(cluster).filter(
        (act) => act.node !== node && compareStamps(act.data.stamp, stamp) === 0,
      );
      cluster.expect(
        second === undefined,
        `${second?.node} output a change of "tea" to the version ${stampText(stamp)}, which it has had since #${first?.event}`,
        second,
        "An entry may arrive twice. Take it and output 'changed' only if it is newer than yours: an item with an equal stamp is not.",
      );
    }
    await replaceStampsAhead(subject);
  },
});
