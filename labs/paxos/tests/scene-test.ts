// Parts B and D: tests whose scenes share their beginning.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../contract.ts';
import type { LogCluster } from './log-cluster.ts';
import { lawsWith } from './steering.ts';

/** The code under test, and the rules that each of its clusters has to keep. */
export interface Tested {
  readonly subject: Subject<ReplicatedLog>;
  readonly invariants: ReturnType<typeof lawsWith>;
}

/** A cluster of part D with its first three members. */
export interface Led {
  readonly cluster: LogCluster;
  readonly leader: NodeId;
  readonly second: NodeId;
  readonly third: NodeId;
}

/** Makes a test whose scene calls `begin` for each cluster that it needs. `beginning` makes the cluster. */
export function sceneTest<Options extends readonly unknown[], Begun>(
  about: { readonly id: string; readonly title: string; readonly guide: string },
  beginning: (tested: Tested, ...options: Options) => Promise<Begun>,
  scene: (begin: (...options: Options) => Promise<Begun>) => Promise<void>,
): LabTest {
  const invariants = lawsWith(about.guide);
  return labTest<ReplicatedLog>({
    ...about,
    reading: { work: 'lamport-2001', section: '§3' },
    run: (subject) => scene((...options) => beginning({ subject, invariants }, ...options)),
  });
}
