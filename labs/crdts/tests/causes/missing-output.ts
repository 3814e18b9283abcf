// Finds a replica of part B that has merged a state and has not shown the result. No verdict depends on it.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { shownBy } from '../replicas.ts';
import { elementsOf } from '../rules.ts';
import { ONE_TEXT_FOR_TWO_SETS } from '../several-parts/lookalike-sets.ts';
import { told } from '../specifications.ts';

/** Two replicas send the same message and show different sets. A message that never names the element may be a mere digest. */
export const missingOutput: Explainer<Crdts> = (cluster, { kind, sentence, advice }) => {
  if (kind !== 'expectation' || advice === ONE_TEXT_FOR_TWO_SETS) return undefined;
  const nodes = cluster.nodesOf('set');
  const node = nodes.find((one) => sentence.startsWith(`${one} shows`));
  const output = node === undefined ? undefined : shownBy(cluster, node);
  if (output === undefined) return undefined;
  const sent = cluster.sent((act) => act.node === node && act.event > output.event);
  const [first, last] = [sent[0], sent.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const state = told(last.message);
  const shown = elementsOf(output.data.value);
  for (const peer of nodes) {
    if (told(cluster.sent((act) => act.node === peer).at(-1)?.message) !== state) continue;
    const theirs = elementsOf(shownBy(cluster, peer)?.data.value);
    const added = theirs.find((one) => !shown.includes(one) && state.includes(one));
    const removed = shown.find(
      (one) => !theirs.includes(one) && !state.includes(one) && told(first.message).includes(one),
    );
    if (added === undefined && removed === undefined) continue;
    const at = sent.find(({ message }) => told(message) === state) ?? last;
    return {
      sentence: `From #${at.event} on, ${node} sends the same message as ${peer}, ${added === undefined ? `without ${removed}` : `with ${added}`}`,
      at,
      advice: `So ${node} has merged the state, and only its output is missing. Output \`shows\` after each merge that changes the value. A set can shrink, become empty, or change and keep its size.`,
    };
  }
  return undefined;
};
