// A program whose test has an unknown option with the second seed, and another with every seed.
import { labTest, runTestProgram, subjectOf } from '@netsplit/harness';

const slips = labTest({
  title: 'slips',
  run: (subject, { seed }) => {
    subject.cluster({ nodes: {}, always: 1, ...(seed === 2 && { seldom: 1 }) });
  },
});

await runTestProgram({ tests: [slips], subject: subjectOf({}) });
