import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { MAGLEV_TABLE_SIZE, placeOf } from '../../given.ts';
import { maglevByDefinition } from '../definition.ts';
import { placed } from '../placement.ts';

const NAMES = ['n9', 'n10', 'n2', 'n100', 'N3'];
const SIZES = [7, 13, 31];
const KEYS = Array.from({ length: 20 }, (_, index) => `k${index + 1}`);

export const allAgreeOnMaglev = labTest<ConsistentHashing>({
  id: 'C11',
  title: 'Maglev: names are sorted as texts, and the size of the ring changes no owner',
  reading: { work: 'eisenbud-2016', section: '3.4 Consistent Hashing' },
  guide:
    'Sort the names as < compares texts: N3, n10, n9. A key’s entry is placeOf(key, 53) % MAGLEV_TABLE_SIZE, whatever membership.bits says.',
  run: async (subject) => {
    const functions = subject.functions();
    for (const size of SIZES) {
      const table = String(functions.call('maglevTable', NAMES, size));
      const expected = String(maglevByDefinition(NAMES, size));
      functions.expect(
        table === expected,
        `the members take turns in the order ${NAMES.toSorted().join(', ')}. So the table of ${size} entries is ${expected}, and maglevTable gives ${table}`,
      );
    }
    const membership = { members: NAMES.map((name) => ({ name })), points: 1, bits: 8 };
    const table = functions.call('maglevTable', NAMES, MAGLEV_TABLE_SIZE);
    for (const [key, owner] of placed(functions, 'maglevOwners', membership, KEYS)) {
      const entry = placeOf(key, 53) % MAGLEV_TABLE_SIZE;
      functions.expect(
        owner === table[entry],
        `the membership has 8 bits, which Maglev does not use. ${key} has entry ${entry}, where your table has ${table[entry]}, and maglevOwners says ${owner}`,
      );
    }
  },
});
