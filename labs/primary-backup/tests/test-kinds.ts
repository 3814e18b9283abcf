// Makes the examples and properties of this lab. Each of them notices code that lacks the first step of its part.

import { clusterProperty, explainedTest, labTest, type LabTest } from '@netsplit/harness';
import type { PrimaryBackup } from '../contract.ts';
import { missingFirstStep } from './causes/first-step.ts';

export function example(spec: Parameters<typeof labTest<PrimaryBackup>>[0]): LabTest {
  return explainedTest(labTest(spec), missingFirstStep);
}

export function property(spec: Parameters<typeof clusterProperty<PrimaryBackup>>[0]): LabTest {
  return explainedTest(clusterProperty(spec), missingFirstStep);
}
