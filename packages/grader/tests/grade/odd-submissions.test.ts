// An error of the grader counts against its machine, and three of them stop a class. So a submission must cause none.

import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { expect, test } from 'vitest';
import { ZipFile } from 'yazl';
import { gradeSubmission } from '../../src/index.ts';
import { StudentsDesk } from '../intake/handing-in.ts';
import { labDirOf } from '../jail/two-hosts.ts';

test.for([
  ['a file with the name of a folder', { 'a.ts': '', 'a.ts/b.ts': '' }, 'a file and a folder'],
  ['a name of more than 255 bytes', { [`${'é'.repeat(200)}.ts`]: '' }, 'too long'],
  ['an import of a long name', { 'index.ts': `import './${'a'.repeat(50_000)}.ts';` }, 'no file'],
  ['an import with a zero byte', { 'index.ts': "import './a\\0.ts';" }, 'no file'],
  ['a long line of mistakes', { 'index.ts': 'fetch;'.repeat(1000) }, 'more problems'],
] as const)('%s gets a short message', async ([, files, says], { onTestFinished }) => {
  const desk = new StudentsDesk();
  onTestFinished(() => desk.clear());
  const zip = new ZipFile();
  for (const [name, text] of Object.entries({ 'index.ts': '', ...files }))
    zip.addBuffer(Buffer.from(text), name);
  zip.end();
  const submission = join(desk.folder, 'odd.zip');
  await pipeline(zip.outputStream, createWriteStream(submission));
  const lab = { lab: 'first-contact', labDir: labDirOf('first-contact') };
  const { problem } = await gradeSubmission({
    ...lab,
    submission,
    tests: [],
    seeds: [1],
    host: 'direct',
  });
  expect(problem?.length).toBeLessThan(30_000);
  expect(problem).toContain(says);
});
