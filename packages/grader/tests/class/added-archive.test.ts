// A student adds an archive that cannot be read, and leaves the earlier code in place.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { commitTo, openClass, takeInHandIn } from '@netsplit/grader';
import { StudentsDesk } from '../intake/handing-in.ts';
import { aRound } from './a-class.ts';

test('the hand-in of an earlier download names an archive that a later one has beside it', async () => {
  const desk = new StudentsDesk();
  const store = await openClass({ out: join(desk.folder, 'results') });
  onTestFinished(async () => {
    await store.close();
    desk.clear();
  });
  const round = await store.beginRound(aRound('twice'), { host: 'jail' }, commitTo([7, 8]));
  for (const file of ['index.ts', 'final.rar']) {
    const path = desk.write({ [file]: '// text\n' }, 'ada');
    await store.addHandIn(round, await takeInHandIn({ name: 'ada', path }, 'first-contact'));
  }
  expect(await store.handIns(round)).toMatchObject([{ attempt: 1, passedOver: ['final.rar'] }]);
});
