import type { TraceHeader } from '@netsplit/simulator/trace';

/** A sentence of a scenario's story. Without `n`, it stands before the first event. */
export interface StorySentence {
  readonly say: string;
  readonly n?: number | undefined;
}

/** The part of a story that is shown at an event. */
export interface Chapter {
  readonly say: string | undefined;
  /** The number of the event that the sentence is about; undefined before the first such event. */
  readonly about: number | undefined;
  readonly number: number;
  readonly of: number;
  /** The numbers of the events that the sentences before and after are about. */
  readonly previous: number | undefined;
  readonly next: number | undefined;
}

/** A caveat for a run of other code than the reference: a caption is bound to an event, and cannot tell whether that went wrong. */
export function caveatOf(
  { subject }: Pick<TraceHeader, 'subject'>,
  whose = 'your',
): string | undefined {
  return subject === undefined || subject === 'solution'
    ? undefined
    : `The captions tell what right code does. The events are those of ${whose} code.`;
}

/** Finds the latest sentence up to event `here`. Sentences about the same event are joined. */
export function chapterAt(story: readonly StorySentence[], here: number): Chapter {
  const events = [...new Set(story.flatMap(({ n }) => (n === undefined ? [] : [n])))];
  const at = events.findLastIndex((n) => n <= here);
  const about = events[at];
  const sentences = story.filter(({ n }) => n === about).map(({ say }) => say);
  return {
    say: about === undefined ? sentences[0] : sentences.join(' '),
    about,
    number: at + 1,
    of: events.length,
    previous: events.findLast((n) => n < here),
    next: events.find((n) => n > here),
  };
}

/** The texts that a story shows one after the other: the text before all events, and one for each event that it is about. */
export function chaptersOf(story: readonly StorySentence[]): readonly string[] {
  const events = [0, ...story.flatMap(({ n }) => n ?? [])];
  return [...new Set(events.map((n) => chapterAt(story, n).say ?? ''))];
}
