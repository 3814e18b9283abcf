// A false checkpoint state shows only later, in a reply or a view-change. These explainers name the state.

import type { Explainer } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';

/** For scenes in which the request of c2 never commits. */
export const stateOfNewView: Explainer<Pbft> = (cluster, { sentence }) => {
  if (!sentence.includes('has a request of c2')) return undefined;
  const [at] = cluster.delivered(
    ({ from, message }) =>
      from !== 's3' &&
      message.kind === 'new-view' &&
      message.viewChanges.some(({ checkpoints }) =>
        checkpoints.some(({ state }) => 'c2' in state.last),
      ),
  );
  return (
    at && {
      at,
      sentence:
        'A checkpoint message inside the new-view has that request in its state, and only s4 has signed that state',
      advice:
        'Take a state from a new-view only if 2f + 1 replicas have signed that very state and number. If you let a proof have needless messages, take the state from those that are equal, not from the first or the last.',
    }
  );
};

export const unequalStates: Explainer<Pbft> = (_cluster, { sentence }) =>
  sentence.includes('has another state')
    ? {
        sentence: 'Messages with different states do not count together',
        advice:
          'Compare whole states with digestOf: the text, and each timestamp and result in `last`. Put only the 2f + 1 equal messages into the proof.',
      }
    : undefined;
