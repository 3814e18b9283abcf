import { expect, it } from 'vitest';
import { anonymised } from '../../src/gradebook/pseudonyms.ts';
import { receivedOf } from '../../src/gradebook/received.ts';
import { followUps } from '../../src/report/follow-up.ts';
import { book, handIn, verdicts } from './a-class.ts';

const classWith = (...files: string[]) =>
  book({ handIns: [handIn('ada', { files })], verdicts: verdicts('hash-of-ada', ['B1']) });

it.each(['in/final.zip', 'in/src.rar', 'in/lab_ada_index(1).ts'])(
  '%s beside index.ts is not called graded',
  (file) => {
    const all = classWith('in/lab_ada_index.ts', file);
    expect(receivedOf(all, []).find((row) => row.file === file)?.result).toBe('ignored');
    expect(followUps(all)[0]?.why).toContain(`the solution may be in '${file.slice(3)}'`);
  },
);

it('an archive does not hide another file that may hold the solution', () => {
  const files = ['in/ada_1_index.ts', 'in/ada_2_final.ts', 'in/ada_3_pictures.7z'];
  const handIns = [handIn('ada', { files, passedOver: ['final.ts', 'pictures.7z'] })];
  expect(followUps(book({ handIns, verdicts: verdicts('hash-of-ada', ['B1']) }))[0]?.why).toBe(
    "the solution may be in 'final.ts' or 'ada_3_pictures.7z', which is not graded",
  );
});

it('an archive without a loose index.ts is graded', () => {
  const all = classWith('in/final.zip', 'in/notes.ts');
  expect(receivedOf(all, []).map(({ result }) => result)).toEqual(['graded', 'graded']);
  expect(followUps(all)).toEqual([]);
});

it('names a file that the intake passed over, unless all tests pass', () => {
  const handIns = [handIn('ada', { passedOver: ['raft-go/node.go'] })];
  const failing = (...tests: string[]) =>
    followUps(book({ handIns, verdicts: verdicts('hash-of-ada', tests) }));
  expect(failing('B1')[0]?.why).toBe(
    "the solution may be in 'raft-go/node.go', which is not graded",
  );
  expect(failing()).toEqual([]);
});

it('a file that was ignored and is a hand-in now has one row', () => {
  const rows = receivedOf(classWith('in/final.zip'), [{ path: 'in/final.zip', why: 'a copy' }]);
  expect(rows.map(({ result }) => result)).toEqual(['graded']);
});

it('an anonymous gradebook has none of these names of files', () => {
  const handIns = [handIn('ada', { files: ['lovelace.zip'], passedOver: ['lovelace/node.go'] })];
  expect(JSON.stringify(anonymised(book({ handIns }), 'a secret'))).not.toContain('lovelace');
});
