// Explains a wait in part C by a new server that has stopped asking for the state.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import type { Service } from '../service-types.ts';
import { placeWithoutState } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** Finds that a new server has asked the one before it, lacks the state, and has been silent for long. */
export function unrepeatedRequest(
  cluster: Service,
  newcomer: NodeId,
  before: NodeId,
): StallCause<PrimaryBackup> | undefined {
  const traffic = new Traffic(cluster);
  const request = traffic.lastSent(newcomer, before);
  if (request === undefined || traffic.isRecent(request)) return undefined;
  if (placeWithoutState(cluster, newcomer) === undefined) return undefined;
  return {
    sentence: `${newcomer} has not output 'joined', and ${traffic.toldSilence(newcomer, before)}`,
    at: request,
    advice: `A new server asks for the state again and again, until it has it. ${before} may not know the chain yet when a request comes, and a request or the state may be lost.`,
  };
}
