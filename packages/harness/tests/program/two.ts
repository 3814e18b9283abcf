// A program with two tests that have no ids, of which the second fails.
import fc from 'fast-check';
import {
  clusterProperty,
  type Protocol,
  requests,
  runTestProgram,
  scene,
  subjectOf,
} from '@netsplit/harness';
import { Node } from '@netsplit/simulator/node';

interface Question extends Protocol {
  readonly request: string;
  readonly response: string;
}

class Echo extends Node<never, string, string> {
  override onRequest(id: string, request: string): void {
    this.respond(id, request);
  }
}

const answers = (expected: string) =>
  clusterProperty<Question>({
    // Either the title or the rule tells the two tests apart.
    title: `the answer is ${process.env['ONE_TITLE'] ? 'right' : expected}`,
    violates: `the answer is ${process.env['ONE_TITLE'] ? expected : 'right'}`,
    scene: scene<Question>({
      nodes: { echo: 1 },
      workload: requests<Question>({ to: 'echo', request: fc.constant('yes') }),
      operations: [1, 1],
      withinMs: 10,
      faults: [],
    }),
    check: (cluster) => {
      const answer = cluster.operations[0]?.response;
      cluster.expect(answer === expected, `it was ${answer}, not ${expected}`);
    },
  });

await runTestProgram({
  tests: process.env['TURNED'] ? [answers('no'), answers('yes')] : [answers('yes'), answers('no')],
  subject: subjectOf({ echo: Echo }),
  traceDir: process.env['TRACES'] ?? '.netsplit/failures',
});
