// Each version of Node.js maps more memory at its start. That must not come out of the submission's share.

import { expect, test } from 'vitest';
import { gradeWithHandler } from './with-handler.ts';

test('the jail leaves a submission 1 GiB to map', async () => {
  const { verdicts } = await gradeWithHandler('if (new Uint8Array(2 ** 30)[1] !== 0) return;');
  expect(verdicts).toMatchObject([{ status: 'passed' }]);
});
