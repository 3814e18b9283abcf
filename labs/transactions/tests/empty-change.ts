import { begin, settle } from './commit-rules.ts';
import { ends, type Run } from './run.ts';

/** Parts A and B. Commits t1, in which the change of p2 is the empty text. */
export async function commitsAnEmptyChange(cluster: Run): Promise<void> {
  cluster.request('p2', { kind: 'work', transaction: 't1', change: '' });
  await ends(
    cluster,
    begin(cluster, 't1', 'p2'),
    'committed',
    'all participants had their work. The change of p2 is the empty text',
    "An empty change is work too. Check whether the work has come, because `if (change)` is false for ''.",
  );
  await settle(cluster);
}
