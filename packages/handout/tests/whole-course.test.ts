import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { findLabs } from '@netsplit/course';
import { makeHandout } from '../src/index.ts';
import { folderWith } from './scratch.ts';

const course = fileURLToPath(new URL('../../..', import.meta.url));

test('all labs of the course can be handed out together', async () => {
  const { labs } = findLabs({ dir: course, whole: true });
  const out = join(folderWith({}), 'handout');
  await makeHandout({ course, labs, out });
  // No file imports it: `netsplit check` does.
  expect(existsSync(join(out, 'labs/raft/history.ts'))).toBe(true);
}, 120_000);
