// The nodes, the level of isolation and the reading of the parts whose clients talk to several stores.

import { groups, PERCOLATOR, SPANNER } from '../../scenarios/clusters.ts';

export const IN_D = {
  nodes: PERCOLATOR,
  level: 'snapshot-isolation',
  reading: { work: 'peng-dabek-2010', section: '2.2 Transactions' },
} as const;
export const IN_F = {
  nodes: SPANNER,
  level: 'strict-serializable',
  reading: { work: 'corbett-2012', section: '4.1.3 Serving Reads at a Timestamp' },
} as const;
export const IN_G = {
  nodes: groups(1),
  level: 'strict-serializable',
  reading: { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' },
} as const;

export type Part = typeof IN_D | typeof IN_F | typeof IN_G;
