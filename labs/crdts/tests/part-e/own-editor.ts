// Part E: the node around the text. In TypeScript it is given. Programs in other languages write it themselves.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS } from '../../given.ts';
import { FUGUE } from '../readings.ts';
import { ask, cut, expectSettled, expectShown, reboot, replicas } from '../replicas.ts';
import { updatesAreLocal } from '../rules.ts';
import { edit } from './text-cases.ts';

/** More than ten changes, so that their numbers have two digits. */
const LETTERS = 'abcdefghijkl';

export const ownEditor: LabTest = labTest<Crdts>({
  id: 'E20',
  title: 'an editor keeps all changes across a restart, and passes on those of others',
  reading: FUGUE,
  guide:
    "First make E1 pass. If you do not extend the given TextEditor: write and sync each change before you answer or send it, also the changes of others. In onStart, apply them in the order of their numbers; as texts, '10' comes before '9'. Send a peer all changes that it lacks, not only your own.",
  run: async (subject) => {
    const cluster = replicas(subject, { editor: 3 }, [updatesAreLocal]);
    cut(cluster, ['e1', 'e2'], ['e1', 'e3']);
    for (const [at, letter] of LETTERS.split('').entries()) {
      await ask(cluster, 'e1', edit(at, letter));
    }
    await reboot(cluster, 'e1');
    expectShown(cluster, ['e1'], LETTERS, 'it answered these edits alone, and restarted');
    await ask(cluster, 'e1', edit(LETTERS.length, 'm'));
    const text = `${LETTERS}m`;
    cluster.heal();
    cluster.crash('e3');
    await expectSettled(cluster, text, 'e1 typed the last letter after its restart');
    await cluster.runFor(GOSSIP_MS);
    cluster.crash('e1');
    await reboot(cluster, 'e2');
    await reboot(cluster, 'e3');
    await expectSettled(cluster, text, 'e2 had shown this before its restart, and e1 is down');
  },
});
