import type { Picture } from '@netsplit/simulator';

/** The step debugger draws these beside a run. */
export const picture: Picture = [
  {
    draw: 'table',
    title: 'Decisions',
    cells: [{ output: 'obeys', column: 'order', value: '$order' }],
  },
  {
    draw: 'table',
    title: 'The last vote for each sequence number',
    cells: [
      { message: 'pre-prepare', column: '$sequence', value: 'pre-prepared', about: '$digest' },
      { message: 'prepare', column: '$sequence', value: 'pre-prepared', about: '$digest' },
      { message: 'commit', column: '$sequence', value: 'prepared', about: '$digest' },
    ],
    signs: { 'pre-prepared': 'doubt', prepared: 'good' },
  },
  {
    draw: 'table',
    title: 'Replicas',
    cells: [
      { message: 'reply', column: 'last result', value: '$result' },
      { message: 'checkpoint', column: 'last checkpoint', value: '$sequence' },
      { message: 'view-change', column: 'asked for view', value: '$view' },
    ],
  },
  {
    draw: 'tree',
    title: 'Blocks with their payees, and the tip of each miner',
    output: 'adopts',
    id: '$hash',
    parent: '$block.parent',
    label: '$block.payment.to',
    ancestors: { message: 'block', digestOf: '$block' },
  },
];
