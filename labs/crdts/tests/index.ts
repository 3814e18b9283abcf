import type { LabTest } from '@netsplit/harness';
import { explainedTests } from './explained-tests.ts';
import { ownEditor } from './part-e/own-editor.ts';

export const tests: readonly LabTest[] = [...explainedTests, ownEditor];
