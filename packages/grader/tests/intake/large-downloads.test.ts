import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findClass, takeInHandIn } from '../../src/index.ts';
import { StudentsDesk } from './handing-in.ts';

let desk: StudentsDesk;
beforeEach(() => {
  desk = new StudentsDesk();
});
afterEach(() => desk.clear());

async function takenIn(path: string) {
  const found = await findClass([path], 'raft');
  const handIns = await Promise.all(found.submissions.map((one) => takeInHandIn(one, 'raft')));
  found.close();
  return handIns;
}

const MEBIBYTE = 1024 * 1024;

test('the list of Gradescope may have the results of every attempt', async () => {
  const folder = desk.write({
    'submission_1/index.ts': '',
    'submission_2/index.ts': '',
    'submission_metadata.yml': `---
submission_1:
  :submitters:
  - :name: Émmy
  :results:
    output: 'Older versions of libyaml do not indent the closing quote.

'
    tests:
${`    - output: ${'x'.repeat(1024)}\n`.repeat(65 * 1024)}  :created_at: 2026-10-03 08:00:00 Z
  :history:
  - :results:
      output: |-
        submission_2:
    :created_at: &1 2026-10-02 08:00:00 Z
submission_2:
  :submitters:
  - :name: Max
  :created_at: *1`,
  });
  for (const path of [desk.zip(folder, '-1'), folder]) {
    expect(await takenIn(path)).toMatchObject([
      { student: 'Émmy', handedInAt: '2026-10-03T08:00:00.000Z' },
      { student: 'Max', handedInAt: '2026-10-02T08:00:00.000Z' },
    ]);
  }
});

test('a download that broke off is called damaged, not too large', async () => {
  const zip = `${desk.write({ 'class.zip': 'PK\u0003\u0004' })}/class.zip`;
  truncateSync(zip, 65 * MEBIBYTE);
  expect(await takenIn(zip)).toMatchObject([
    { problem: "'class.zip' is damaged: download it again." },
  ]);
});

test('a damaged entry of a download does not stop the other hand-ins', async () => {
  const zip = desk.zip(desk.write({ 'ada/index.ts': 'a'.repeat(99), 'bob/index.ts': '' }), '-X');
  const bytes = readFileSync(zip);
  bytes[bytes.indexOf('ada/index.ts') + 'ada/index.ts'.length] = 0xff;
  writeFileSync(zip, bytes);
  expect((await takenIn(zip)).map(({ problem }) => problem)).toEqual([
    "'handed-in.zip' is damaged: download it again.",
    undefined,
  ]);
});

test('a large log beside the solution is ignored', async () => {
  const folder = desk.write({ 'index.ts': '', 'out.log': '' });
  for (const [mebibytes, pack] of [
    [2, () => desk.zip(folder)],
    [200, () => folder],
  ] as const) {
    truncateSync(`${folder}/out.log`, mebibytes * MEBIBYTE);
    expect(await takenIn(pack())).toMatchObject([{ submission: { ignored: ['out.log'] } }]);
  }
});
