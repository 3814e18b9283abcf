// Part B: random cases in which no endpoint is asked to transmit to itself. The contract does not say what that means.

import type { Scene } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';

/** The same cases. A text for its own sender goes to another endpoint instead. */
export function withOtherReceivers(scene: Scene<FifoLinks>): Scene<FifoLinks> {
  const redirected = (cases: Scene<FifoLinks>['cases']): Scene<FifoLinks>['cases'] =>
    cases.map((drawn) => ({
      ...drawn,
      operations: drawn.operations.map((operation) => {
        const { node, request } = operation;
        const other = Object.keys(drawn.nodes).findLast((name) => name !== node);
        if (request.to !== node || other === undefined) return operation;
        return { ...operation, request: { ...request, to: other } };
      }),
    }));
  return {
    ...scene,
    cases: redirected(scene.cases),
    casesUnder: (set) => redirected(scene.casesUnder(set)),
  };
}
