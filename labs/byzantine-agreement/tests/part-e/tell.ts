import type { Cluster } from '@netsplit/harness';
import type { Mining } from '../../contract.ts';
import type { MinerMessage } from '../../given.ts';

/** The attacker m2 sends m1 a message, which then arrives. */
export async function tell(cluster: Cluster<Mining>, message: MinerMessage): Promise<void> {
  cluster.request('m2', { kind: 'send', to: ['m1'], message });
  await cluster.runFor(2);
}
