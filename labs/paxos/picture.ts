import type { Picture } from '@netsplit/simulator';

/** The promise and the accepted proposal of each acceptor, the chosen value, and in part B each replica's votes and log. */
export const picture: Picture = [
  {
    draw: 'table',
    title: 'The acceptors: the last promise and the last acceptance of each',
    cells: [
      { message: 'Promised', column: 'promised', value: '$ballot' },
      { message: 'Accepted', column: 'accepted ballot', value: '$ballot' },
      { message: 'Accepted', column: 'value', value: '$value' },
    ],
    isSaved: true,
  },
  {
    draw: 'table',
    title: 'The proposers: which value each answered is chosen',
    cells: [{ response: 'chosen', column: 'chosen', value: '$value' }],
  },
  {
    draw: 'table',
    title: 'The votes: which slots each replica has accepted, or takes for chosen',
    cells: [
      { output: 'accepted', column: '$slot', value: 'accepted', about: '$command' },
      { output: 'chosen', column: '$slot', value: 'chosen', about: '$command' },
    ],
    signs: { accepted: 'doubt', chosen: 'good' },
    isSaved: true,
  },
  {
    draw: 'table',
    title: 'The log: what the command in each slot gave, at each replica that applied it',
    cells: [{ output: 'applied', column: '$slot', value: '$result' }],
  },
];
