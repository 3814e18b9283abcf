import { join } from 'node:path';
import type { ClassStore, FailureStory, KeptRound, Story } from '@netsplit/grader';
import type { WorkTitles } from '@netsplit/viewer';
import { writeResult } from '../../workspace/write-result.ts';

/** The files that a failure was written to. */
export interface KeptStory {
  readonly test: string;
  readonly seed: number;
  /** The failure in words. */
  readonly text: string;
  /** The run, for `netsplit view`. */
  readonly trace?: string;
  /** A page to step through the run in a browser. */
  readonly page?: string;
}

/** A self-contained page to step through a failure. */
async function pageOf(
  lab: string,
  { test, at }: Story,
  trace: string,
  titles: WorkTitles,
): Promise<string> {
  const { wholePage } = await import('@netsplit/viewer');
  return wholePage({ trace: { text: trace }, name: `${lab} ${test}`, at, titles });
}

/** Writes the text, trace and page of a failure into a folder. */
export async function keepStory(
  folder: string,
  lab: string,
  failure: Story,
  titles: WorkTitles,
): Promise<KeptStory> {
  const { test, text, trace } = failure;
  const path = join(folder, `${lab}-${test}`);
  const kept = { test, seed: failure.seed, text: `${path}.txt` };
  writeResult(kept.text, `${text}\n`);
  if (trace === undefined) return kept;
  const files = { trace: `${path}.trace.ndjson`, page: `${path}.html` };
  writeResult(files.trace, trace);
  writeResult(files.page, await pageOf(lab, failure, trace, titles));
  return { ...kept, ...files };
}

/** The stored failures of a round, for the reports of its students. A trace is read again when it is written, to save memory. */
export async function failureStories(
  store: ClassStore,
  round: KeptRound,
  titles: WorkTitles,
): Promise<readonly FailureStory[]> {
  const stories: FailureStory[] = [];
  for (const submission of new Set((await store.handIns(round)).map((one) => one.submission))) {
    for (const { trace: stored, ...failure } of await store.stories(round, { submission })) {
      const { test, text } = failure;
      const trace = async (): Promise<string> =>
        (await store.stories(round, { submission, test }))[0]?.trace ?? '';
      const story = async (): Promise<string> =>
        pageOf(round.round.lab, failure, await trace(), titles);
      stories.push({ submission, test, text, ...(stored === undefined ? {} : { trace, story }) });
    }
  }
  return stories;
}
