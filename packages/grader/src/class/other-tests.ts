import { labHash } from '@netsplit/harness';
import { handedOutLabHash } from '@netsplit/harness/host';
import { testsHash } from '@netsplit/harness/tests-hash';
import type { FoundHandIn } from './kept.ts';

/** Returns a check whether the student of a hand-in had other tests than this lab has. */
export function otherTestsCheck(
  labDir: string,
): (handIn: Pick<FoundHandIn, 'submission'>) => boolean {
  const ours = [labHash(labDir), handedOutLabHash(labDir)];
  const imported = testsHash(labDir);
  return ({ submission }) => {
    const theirs = submission?.manifest?.labHash;
    return (
      theirs !== undefined && !ours.includes(theirs) && submission?.manifest?.testsHash !== imported
    );
  };
}
