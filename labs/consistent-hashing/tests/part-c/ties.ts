import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { expectNamesAreTexts } from '../tied-names.ts';

export const equalScoresGoByName = labTest<ConsistentHashing>({
  id: 'C12',
  title: 'rendezvous: the names decide between equal scores, also between scores of 0',
  reading: { work: 'thaler-1998', section: 'the algorithm, highest random weight' },
  guide:
    'The score of a member for a key is placeOf(pairName(member, key), bits). A key has an owner even if all its scores are 0: begin the search for the highest score at -1.',
  run: async (subject) => expectNamesAreTexts(subject.functions(), 'rendezvousOwners'),
});
