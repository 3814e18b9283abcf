import type { Picture } from '@netsplit/simulator';
import { SHARDS } from './given.ts';

/** The group of each shard as each master knows it, and the shards that each server serves. */
export const picture: Picture = [
  {
    draw: 'table',
    title: 'The group of each shard',
    cells: Array.from({ length: SHARDS }, (_, shard) => ({
      output: 'configuration',
      column: String(shard),
      value: `$shards.${shard}`,
    })),
  },
  {
    draw: 'table',
    title: 'The shards that are served',
    cells: [
      { output: 'serves', column: '$shard', value: 'served' },
      { output: 'stops', column: '$shard', value: 'given away' },
    ],
    signs: { served: 'good', 'given away': 'gone' },
  },
];
