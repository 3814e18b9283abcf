import { shorten } from '../../model/shorten.ts';
import type { Surface } from './surface.ts';

/** Shortens words to a width in pixels. The cut is marked, or the answer 123 would read as 12. */
export function fitted(words: string, room: number, context: Surface['context']): string {
  const { width } = context.measureText(words);
  if (width <= room || words.length <= 1) return words;
  return fitted(
    shorten(words, Math.max(1, Math.floor((words.length * room) / width))),
    room,
    context,
  );
}
