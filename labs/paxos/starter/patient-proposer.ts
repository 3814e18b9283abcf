import type { NodeId, RequestId, TimerName } from '@netsplit/simulator/node';
import type { Propose } from '../contract.ts';
import type { Alive, SynodMessage } from '../given.ts';
import { Proposer } from './proposer.ts';

/** Part F: your proposer of part A, with a failure detector. */
export class PatientProposer extends Proposer {
  // Two fields: the proposers that it suspects, and how long each of the others may be silent.

  override onRequest(id: RequestId, request: Propose): void {
    // Step 2: say that you are up, again and again: sayAlive(this). And expect to hear the others.
    super.onRequest(id, request);
  }

  override onMessage(from: NodeId, message: SynodMessage | Alive): void {
    if (message.kind === 'Alive') {
      // Step 2: that proposer is up. Did you suspect it? Then your time-out was too short.
    } else super.onMessage(from, message);
  }

  override onTimer(timer: TimerName): void {
    // Step 2: which proposer has been silent for too long? Step 3: which one begins the next ballot?
    super.onTimer(timer);
  }
}
