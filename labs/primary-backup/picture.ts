import type { Picture } from '@netsplit/simulator';

/** The present view or chain, and what each server stores. */
export const picture: Picture = [
  {
    draw: 'table',
    title: 'The present view',
    cells: [
      { output: 'view', column: 'view', value: '$number' },
      { output: 'view', column: 'primary', value: '$primary' },
      { output: 'view', column: 'backup', value: '$backup' },
    ],
  },
  {
    draw: 'table',
    title: 'The present chain',
    cells: [
      { output: 'chain', column: 'chain', value: '$number' },
      { output: 'chain', column: 'from head to tail', value: '$servers' },
    ],
  },
  {
    draw: 'table',
    title: 'The last output “stored” for each key',
    cells: [
      { output: 'copied', column: 'copied in view', value: '$view' },
      { output: 'joined', column: 'copied in chain', value: '$chain' },
      { output: 'stored', column: '$key', value: '$value' },
    ],
  },
];
