// Part A: half of the acceptors are no majority, in either phase.

import type { Subject } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { cutOff, lose, propose, synod } from '../synod.ts';
import { chosenByAMajority, synodLaws } from '../synod-laws.ts';

const ADVICE =
  'Half of the acceptors are no majority: the other half may do something else. In both phases, compare with majority(acceptorsOf(this.peers).length).';

export async function fourAcceptors(subject: Subject<Synod>): Promise<void> {
  const spec = { acceptors: 4, proposers: 1 };
  const halved = synod(subject, { ...spec, invariants: synodLaws });
  cutOff(halved, 'a1', 'a2');
  const asked = propose(halved, 'p1', 'red');
  await halved.runFor(1000);
  halved.expect(
    !asked.answered,
    'p1 could reach two of four acceptors, and answered that a value is chosen',
  );
  const [early] = halved.sent(({ message }) => message.kind === 'Accept');
  halved.expect(
    early === undefined,
    'p1 could reach two of four acceptors, and sent Accept. That needs three promises',
    early,
    ADVICE,
  );
  // All promise, and two accept. The rules fail a proposer that answers.
  const invariants = synodLaws.map((law) =>
    law === chosenByAMajority ? { ...law, advice: ADVICE } : law,
  );
  const promised = synod(subject, { ...spec, invariants });
  for (const to of ['a1', 'a2']) lose(promised, 'Accept', { to });
  propose(promised, 'p1', 'red');
  await promised.runFor(1000);
}
