// Replicas that take a shortcut in a view change fail lab byzantine-agreement.

import { expect, it } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const CHECK = 'isValidViewChange(viewChange, this.group())';
const SAME_O = 'digestOf(proposed) === digestOf(carriedOver(viewChanges))';

const checkingOnly = (condition: string): Edit => [
  'replica.ts',
  CHECK,
  `isValidViewChange({ ...viewChange, certificates: viewChange.certificates.filter(({ prePrepare: one }, at) => ${condition}) }, this.group())`,
];

const comparingO = (condition: string): Edit => [
  'proofs.ts',
  SAME_O,
  `proposed.length === carriedOver(viewChanges).length && proposed.every((one, at) => carriedOver(viewChanges).some((due, place) => ${condition}))`,
];

it.each<[name: string, id: string, said: RegExp, ...Edit[]]>([
  [
    'only the first view-change of a replica is checked',
    'D41',
    /s2 has a certificate for number 1 with prepares of no replica/,
    checkingOnly('!this.viewChanges.has(viewChange.signer)'),
  ],
  [
    'the certificate of an executed number is not checked',
    'D41',
    /prepares of no replica/,
    checkingOnly('one.sequence > this.executed'),
  ],
  [
    'one certificate of each number is checked',
    'D41',
    /prepares of no replica/,
    checkingOnly(
      'at === viewChange.certificates.findIndex((other) => other.prePrepare.sequence === one.sequence)',
    ),
  ],
  [
    'the requests of O are compared by timestamp',
    'D41',
    /gives number 1 to "x"/,
    comparingO('at === place && one.request?.timestamp === due.request?.timestamp'),
  ],
  [
    'O may repeat a number in place of another',
    'D41',
    /no pre-prepare of its view for number 2/,
    comparingO('digestOf(one) === digestOf(due)'),
  ],
  [
    'max-s leaves out null requests',
    'D31',
    /has the null request/,
    ['proofs.ts', '...latestFirst.map', '...latestFirst.filter((one) => one.request).map'],
  ],
  [
    'a late commit counts in the next view',
    'D42',
    /commits of only s3.*another view/,
    [
      'normal-case.ts',
      'if (vote.view < this.view ||',
      "if (vote.kind === 'commit' && vote.view < this.view) vote = { ...vote, view: this.view }; if (vote.view < this.view ||",
    ],
  ],
])('%s', async (_name, id, said, ...edits) => {
  expect(sentencesOf(await failuresWith('byzantine-agreement', edits, id)).join()).toMatch(said);
});
