// A program that calls runTestProgram twice. Both tests fail, and neither has an id.
import { labTest, runTestProgram, subjectOf } from '@netsplit/harness';
import { Node } from '@netsplit/simulator/node';

for (const title of ['first', 'second']) {
  const run = async (subject) => {
    const cluster = subject.cluster({ nodes: { a: 'idle' } });
    await cluster.runFor(1);
    cluster.expect(false, `the ${title} is wrong`);
  };
  const subject = subjectOf({ idle: class extends Node {} });
  await runTestProgram({ tests: [labTest({ title, run })], subject, traceDir: process.env.TRACES });
}
