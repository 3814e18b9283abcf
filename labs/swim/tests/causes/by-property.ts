// Says which causes the properties look for. They are slow, and in the index the record of failures would run them after every change.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { partC } from '../part-c.ts';
import { partD } from '../part-d.ts';
import { unnoticedAbsence, wrongStanding } from './absent-members.ts';
import { confirmedAgain, oldNews } from './old-news.ts';
import { reusedName } from './reused-name.ts';
import { endlessSuspicion, hastyReport } from './suspicion-times.ts';

export const explainedPartC: readonly LabTest[] = partC.map((test) =>
  test.id === 'C5'
    ? explainedTest(test, oldNews, confirmedAgain, hastyReport, endlessSuspicion, unnoticedAbsence)
    : test,
);

export const explainedPartD: readonly LabTest[] = partD.map((test) =>
  test.id === 'D7'
    ? explainedTest(test, oldNews, reusedName, wrongStanding, endlessSuspicion, unnoticedAbsence)
    : test,
);
