import { expect, test } from 'vitest';
import { suggestedRequests } from '../src/model/suggested-requests.ts';

test('a suggested request names only nodes of the cluster', () => {
  const role = 'process';
  const asked = { id: 'P', role };
  const samples = [
    { role, request: { to: 'p3' }, named: ['p3'] },
    { role, request: { to: ['p2', 'p3'] }, named: ['p2', 'p3'] },
    { role, request: 'tick' },
    { role: 'client', request: 'read' },
  ];
  expect(suggestedRequests(samples, asked, [asked, { id: 'Q', role }])).toEqual([
    '{"to":"Q"}',
    '"tick"',
  ]);
});
