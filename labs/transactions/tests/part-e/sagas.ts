// The reading and the request that tests of part E share.

import type { Saga } from '../../contract.ts';

export const BACKWARD_RECOVERY = {
  work: 'garcia-molina-salem-1987',
  section: '4 Backward Recovery',
};
export const SERVICES = ['s1', 's2', 's3'];

export function saga(refusedBy?: string, services = SERVICES): Saga {
  return {
    kind: 'saga',
    steps: services.map((service) => ({ service, isPossible: service !== refusedBy })),
  };
}
