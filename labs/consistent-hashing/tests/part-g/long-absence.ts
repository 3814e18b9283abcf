// Part G: a member stays out of reach for minutes.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import type { Item } from '../causes/sent-values.ts';
import { deed } from '../causes/unanswered.ts';
import { allowForBackoff, patientStoreOf, waitForMinutes } from '../long-outage.ts';
import {
  allIn,
  eventually,
  EVENTUALLY_MS,
  firstKeyOf,
  get,
  keepersOf,
  kept,
  listed,
  put,
  type Store,
  stored,
} from '../store.ts';

const KEEP_THE_HINT =
  'A hint may be the only copy of a write. Keep it and send it again until its keeper confirms, however long that takes. Do so also after a leave, when this.isMember() is false.';

/** A hint is the only copy of a write. In the second run, its holder wants to leave. */
export async function holdHintsForLong(subject: Subject<ConsistentHashing>): Promise<void> {
  for (const isLeaving of [false, true]) {
    const store = await patientStoreOf(subject, { nodes: 2, copies: 1 });
    const key = firstKeyOf('n1', store.nodes);
    store.partition(['n1'], ['n2']);
    await stored(store, 'n2', key, 'one', { sloppy: true });
    const leave = isLeaving ? store.request('n2', { kind: 'leave' }) : undefined;
    await waitForMinutes(store);
    const story = `n2 stood in for n1 when "one" was written under ${key}, and could not reach n1 for minutes`;
    store.expect(
      allIn(await kept(store, 'n2', key)).includes('one'),
      `${story}. Now n2 does not have the value`,
      store.operations.at(-1),
      KEEP_THE_HINT,
    );
    store.expect(
      leave?.response?.kind !== 'done',
      `${story}. It answered a leave with done, although it has the only copy`,
      leave,
      'A member that is done is switched off. A leave waits until no key and no hint is left, however long that takes.',
    );
    store.heal();
    await expectAtFounder(store, { key, value: 'one' }, story, KEEP_THE_HINT);
  }
}

export async function compareAfterLong(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await patientStoreOf(subject, { nodes: 2, copies: 2 });
  await stored(store, 'n2', 'k3', 'before', { w: 2 });
  store.partition(['n1'], ['n2']);
  const plain = { key: 'k1', value: 'one' };
  const empty = [
    { key: '', value: 'two' },
    { key: 'k2', value: '' },
  ];
  for (const { key, value } of [plain, ...empty]) await stored(store, 'n2', key, value);
  await waitForMinutes(store);
  store.heal();
  await expectAtFounder(
    store,
    plain,
    'The keeper n1 missed a write, and was cut off for minutes',
    'Never stop comparing, and leave out no member: one that has been silent for long is still a keeper.',
  );
  for (const write of empty) {
    await expectAtFounder(
      store,
      write,
      'The keeper n1 missed three writes, and has got that of k1',
      'Compare and repair an empty key and an empty value like any other. An empty text is false in a condition.',
    );
  }
}

export async function reachAStandInAfterLong(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await patientStoreOf(subject, { nodes: 3, copies: 2 });
  const [asked = '', away = '', standIn = ''] = keepersOf(store.nodes, 3, 'k1');
  store.partition([asked], [away, standIn]);
  const requests = [
    put(store, asked, 'k1', 'one', { w: 2, sloppy: true }),
    get(store, asked, 'k1', 2, true),
  ];
  await waitForMinutes(store);
  store.heal();
  store.partition([asked, standIn], [away]);
  await allowForBackoff(store, () => requests.every(({ answered }) => answered));
  for (const request of requests) {
    await store.runUntil(() => request.answered, {
      withinMs: EVENTUALLY_MS,
      what: `${asked} is asked to ${deed(request)}, and answers`,
      cause: () => ({
        sentence: `${asked} was cut off for minutes. Since then it reaches ${standIn}, which can stand in for ${away}`,
        at: request,
        advice:
          'Ask silent stand-ins again as long as the request waits. Set no limit on the tries or on the time.',
      }),
    });
  }
}

async function expectAtFounder(
  store: Store,
  { key, value }: Item,
  story: string,
  advice: string,
): Promise<void> {
  const problem = async (): Promise<string | undefined> => {
    const { values } = await kept(store, 'n1', key);
    if (values.includes(value)) return undefined;
    return `${story}. The network has healed, and n1 has ${listed(values)} under "${key}" instead of "${value}"`;
  };
  await allowForBackoff(store, async () => (await problem()) === undefined);
  await eventually(store, problem, advice);
}
