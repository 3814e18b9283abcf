// Brightspace names a student only by a personal name and a number that no roster has. A class has several assignments.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  attribute,
  type ClassStore,
  commitTo,
  openClass,
  rememberRoster,
  seenStudents,
  type Student,
  takeOverAnswers,
} from '@netsplit/grader';
import { aRound, aSubmission } from './a-class.ts';

const ADA = { id: 'ada', name: 'Ada Lovelace' };
const WEI = { id: 'wchen', name: 'Wei Chen' };
const NAMESAKE = { id: 'wchen2', name: 'Wei Chen' };

let folder: string;
let store: ClassStore;

/** Begins a round of another lab, and returns the student of each hand-in, or the reason why it waits. */
async function assignment(
  name: string,
  roster: readonly Student[],
  senders: Readonly<Record<string, string>>,
  answers: Readonly<Record<string, string>> = {},
): Promise<Record<string, string | undefined>> {
  const round = await store.beginRound(
    { ...aRound(name), lab: name },
    { host: 'jail' },
    commitTo([7, 8]),
  );
  for (const [brightspaceId, sender] of Object.entries(senders)) {
    const student = `${sender}_${brightspaceId}`;
    const submission = await aSubmission(`${name} ${student}`);
    const who = { brightspaceId, name: sender };
    await store.addHandIn(round, { student, who, path: student, submission, digest: student });
    const answer = answers[brightspaceId];
    if (answer !== undefined) await store.assign(round, student, answer);
  }
  await rememberRoster(store, round, roster);
  await takeOverAnswers(store, round);
  const [handIns, seen] = [await store.handIns(round), await seenStudents(store, round)];
  const { parties, unclaimed } = attribute(handIns, roster, seen);
  return Object.fromEntries([
    ...parties.flatMap((party) =>
      party.handIns.map(({ who }) => [who?.brightspaceId, party.members[0]?.id]),
    ),
    ...unclaimed.map(({ handIn, why }) => [handIn.who?.brightspaceId, why]),
  ]);
}

const ALL = { 1: 'Ada Lovelace', 3: 'Wei Chen', 4: 'Wei Chen' };

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'netsplit-answers-'));
  store = await openClass({ out: folder });
  await assignment('first', [ADA, WEI, NAMESAKE], ALL, { 1: 'nobody', 3: 'wchen', 4: 'wchen2' });
});

afterAll(async () => {
  await store.close();
  rmSync(folder, { recursive: true, force: true });
});

test('an answer that tells namesakes apart also holds in the next assignment, and no other does', async () => {
  expect(await assignment('second', [ADA, WEI, NAMESAKE], ALL)).toEqual({
    1: 'ada',
    3: 'wchen',
    4: 'wchen2',
  });
});

test('the file of a namesake who has left before the round began waits', async () => {
  const waits = 'another student of this name has left the roster';
  expect(await assignment('third', [ADA, WEI], { 4: 'Wei Chen' })).toEqual({ 4: waits });
  expect(await assignment('fourth', [ADA, WEI], ALL)).toMatchObject({ 1: 'ada', 3: 'wchen' });
});

test('a file waits if its student had another number in an earlier assignment', async () => {
  const roster = [{ id: 'klee', name: 'Kim Lee' }];
  expect(await assignment('fifth', roster, { 5: 'Kim Lee' })).toEqual({ 5: 'klee' });
  expect(await assignment('sixth', roster, { 5: 'Kim Lee' })).toEqual({ 5: 'klee' });
  expect(await assignment('seventh', roster, { 6: 'Kim Lee' })).toEqual({
    6: 'this name had another number on Brightspace in an earlier round',
  });
  expect(await assignment('eighth', roster, { 5: 'Kim Lee' }, { 5: 'klee' })).toEqual({
    5: 'klee',
  });
  expect(await assignment('ninth', roster, { 5: 'Kim Lee' })).toEqual({ 5: 'klee' });
});

test('the number of a group, or of a student in another class, makes no file wait', async () => {
  const roster = [{ id: 'jgray', name: 'Jim Gray' }];
  await assignment('other class', [{ id: 'gray2', name: 'Jim Gray' }], { 7: 'Jim Gray' });
  await assignment('same id', [{ id: 'jgray', name: 'Joan Gray' }], { 70: 'Joan Gray' });
  await assignment('in teams', roster, { 80: 'Team 1 - Jim Gray' });
  expect(await assignment('new teams', roster, { 90: 'Team 1 - Jim Gray' })).toEqual({
    90: 'jgray',
  });
  expect(await assignment('alone', roster, { 8: 'Jim Gray' })).toEqual({ 8: 'jgray' });
});
