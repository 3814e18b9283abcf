import type { Picture } from '@netsplit/simulator';

/** The clocks after each event. For later parts: who has the resource, the delivered texts, and the snapshot. */
export const picture: Picture = [
  {
    draw: 'table',
    title: 'The clocks',
    cells: [
      { output: 'stamped', column: 'time', value: '$time' },
      { output: 'stamped', each: '$vector' },
      { output: 'stamped', column: 'own clock', value: '$physical' },
      { output: 'stamped', column: 'l', value: '$l' },
      { output: 'stamped', column: 'c', value: '$c' },
    ],
  },
  {
    draw: 'table',
    title: 'Who has the resource',
    cells: [
      { output: 'entered', column: 'resource', value: 'has it' },
      { output: 'left', column: 'resource', value: 'gave it back' },
    ],
    signs: { 'has it': 'good', 'gave it back': 'gone' },
  },
  {
    draw: 'table',
    title: 'The order in which each process delivered the texts',
    cells: [{ output: 'delivered', column: '$text', value: '$#' }],
  },
  {
    draw: 'table',
    title: 'Each snapshot: balances, and money on its way from other branches',
    cells: [
      { output: 'recorded', group: '$snapshot', column: 'balance', value: '$balance' },
      { output: 'channel', group: '$snapshot', column: '$from', value: '$amounts' },
    ],
  },
];
