// Unwritten code fails a long scene before the step that the test is about.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';

/** Part A. The test waits for a vote before it cuts the voter off. */
export const beforeTheCut: Explainer<Transactions> = ({ faults }, { kind }) => {
  if (kind !== 'stalled' || faults.length > 0) return undefined;
  return {
    sentence: 'The test has cut no link yet: it waits for that vote first',
    advice:
      "First make A1 pass. The coordinator asks each participant to prepare, and a participant outputs 'prepared' before it votes yes.",
  };
};

export const silentClients: Explainer<Transactions> = (cluster, { kind }, { part }) => {
  const clients = new Set(cluster.operations.map(({ node }) => node));
  if (kind !== 'stalled' || cluster.sent(({ node }) => clients.has(node)).length > 0)
    return undefined;
  return {
    sentence: 'No client has sent any message, so the cut in this test is not the cause',
    at: cluster.acts.findLast((act) => act.kind === 'requested'),
    advice: `First make ${part}1 pass. A client begins each transaction in onRequest.`,
  };
};
