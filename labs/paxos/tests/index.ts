import type { LabTest } from '@netsplit/harness';
import { explainedA } from './explained-a.ts';
import { explainedB } from './explained-b.ts';
import { explainedC } from './explained-c.ts';
import { explainedD } from './explained-d.ts';
import { explainedE } from './explained-e.ts';
import { explainedF } from './explained-f.ts';

export const tests: readonly LabTest[] = [
  ...explainedA,
  ...explainedB,
  ...explainedC,
  ...explainedD,
  ...explainedE,
  ...explainedF,
];
