// Part F: messages with the first commits arrive after those with later ones.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { PRIMARY, SETTLE_MS } from '../../given.ts';
import { COMMITMENT } from '../readings.ts';
import { ask, cut, replicas, settle } from '../replicas.ts';
import { logsOnlyGrow, plan, todoRules, uncommitted } from '../todo-rules.ts';

const LATE_MS = 2 * SETTLE_MS;
const ADVICE =
  'A late message may have fewer commits than you, also one of the primary. Add only the commits that follow yours, and never shorten your list.';

export const lateCommits = labTest<Crdts>({
  id: 'F31',
  title: 'a late message takes back no commit, and adds none twice',
  reading: COMMITMENT,
  guide: `First make F2 pass. ${ADVICE}`,
  run: async (subject) => {
    const rules = todoRules.map((rule) =>
      rule === logsOnlyGrow ? { ...rule, advice: ADVICE } : rule,
    );
    for (const [from, other] of [
      [PRIMARY, 't3'],
      ['t3', PRIMARY],
    ] as const) {
      const cluster = replicas(subject, { todo: 3 }, rules);
      cut(cluster, ['t2', other]);
      const forMs = SETTLE_MS / 2;
      cluster.inject({ kind: 'link', atMs: 0, forMs, from, to: 't2', delayMs: LATE_MS });
      await ask(cluster, PRIMARY, plan('shop', 9));
      await cluster.runFor(forMs);
      await ask(cluster, PRIMARY, plan('cook', 10));
      await cluster.runFor(LATE_MS);
      await settle(cluster, () => uncommitted(cluster));
    }
  },
});
