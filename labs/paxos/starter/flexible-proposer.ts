import type { RequestId } from '@netsplit/simulator/node';
import type { ProposeWith } from '../contract.ts';
import type { Quorums } from '../given.ts';
import { Proposer } from './proposer.ts';

/** Part C, step 1: whether nothing can go wrong with these quorums. Which of them have to meet which? */
export function quorumsMeet(quorums: Quorums): boolean {
  return false;
}

/** Part C: your proposer of part A, with other quorums. */
export class FlexibleProposer extends Proposer {
  override onRequest(id: RequestId, request: ProposeWith): void {
    // Step 2: keep request.quorums. Where does your proposer of part A ask for a majority? Let this class answer these questions in another way.
    super.onRequest(id, request);
  }
}
