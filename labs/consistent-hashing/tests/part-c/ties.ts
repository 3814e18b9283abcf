import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import type { Membership } from '../../given.ts';
import { expectAnyKeys } from '../any-keys.ts';
import { rendezvousByDefinition } from '../definition.ts';
import { expectNamesAreTexts } from '../tied-names.ts';
import { expectWholeScores } from './close-scores.ts';

const FOUR: Membership = {
  bits: 53,
  points: 1,
  members: ['a', 'b', 'c', 'd'].map((name) => ({ name })),
};

export const equalScoresGoByName = labTest<ConsistentHashing>({
  id: 'C12',
  title:
    'rendezvous: the names decide between equal scores, also between scores of 0, and any text is a key',
  reading: { work: 'thaler-1998', section: 'the algorithm, highest random weight' },
  guide:
    'The score of a member for a key is placeOf(pairName(member, key), bits). A key has an owner even if all its scores are 0: begin the search for the highest score at -1.',
  run: async (subject) => {
    const functions = subject.functions();
    expectNamesAreTexts(functions, 'rendezvousOwners');
    expectAnyKeys(
      functions,
      'rendezvousOwners',
      (keys) => functions.call('rendezvousOwners', FOUR, keys),
      (key) => rendezvousByDefinition(FOUR, key),
    );
    expectWholeScores(functions);
  },
});
