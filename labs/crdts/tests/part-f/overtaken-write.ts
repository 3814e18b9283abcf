// Part F: a device accepts further updates while one waits for its label.

import { labTest } from '@netsplit/harness';
import type { Crdts, TodoUpdate } from '../../contract.ts';
import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { labelOf } from '../labels.ts';
import { LABELS } from '../readings.ts';
import { replicas } from '../replicas.ts';
import { listedBy, plan } from '../todo-rules.ts';

const LATER: readonly (readonly [name: string, update: TodoUpdate])[] = [
  ['the plan of call', plan('call', 10)],
  ['the finish of call', { kind: 'finish', title: 'call' }],
  ['the undo', { kind: 'undo' }],
];

export const overtakenWrite = labTest<Crdts>({
  id: 'F20',
  title: 'later updates pass an update that waits, and stand before it in the log',
  reading: LABELS,
  guide: 'First make F10 pass. An update becomes a write when its wait ends.',
  run: async (subject) => {
    // The rule of causal order would fail first, with advice that does not mention the wait.
    const cluster = replicas(subject, { todo: 3 }, []);
    cluster.partition(['t1'], ['t2'], ['t3']);
    const after = await labelOf(cluster, 't3', plan('shop', 9));
    const waiting = cluster.request('t2', { ...plan('cook', 9, 10), after });
    await cluster.runFor(GOSSIP_MS);
    for (const [name, update] of LATER) {
      const later = cluster.request('t2', update);
      await cluster.runFor(GOSSIP_MS);
      cluster.expect(
        later.answered,
        `t2 has not answered ${name}, which has no label. Only the earlier plan of cook has to wait`,
        later,
        'Perform an update without a label at once, even while an earlier update waits. An undo does not wait for that update, which is no write yet.',
      );
    }
    cluster.expect(
      !waiting.answered,
      't2 answered the plan of cook without the write that plans shop, although its label stands for that write',
      waiting,
      'First make F10 pass. Every kind of request waits for its label. The writes of t2 cannot stand in for one of t3.',
    );
    cluster.heal();
    cluster.partition(['t1'], ['t2', 't3']);
    await cluster.runUntil(() => waiting.answered, {
      withinMs: SETTLE_MS,
      what: 't2 gets the write of the label, and answers',
    });
    const listed = listedBy(cluster, 't2');
    const log = listed?.data?.tentative;
    cluster.expect(
      Array.isArray(log) && log.includes(waiting.id),
      `t2 answered the plan of cook (${waiting.id}), but it is not among the tentative writes that t2 has output`,
      listed,
      'Output `lists` before you answer, also after a wait. Only the primary commits, and it is away.',
    );
    cluster.expect(
      log?.at(-1) === waiting.id,
      `t2 answered the plan of cook (${waiting.id}) last, but its tentative writes are ${JSON.stringify(log)}`,
      listed,
      'First make F10 pass. Give a waiting update its timestamp when you perform it. It must be above those of all writes in the log, and not only above those of its label.',
    );
  },
});
