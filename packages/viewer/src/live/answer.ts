import { codeHashIn } from './link-parts.ts';
import type { ServerWord } from './protocol.ts';

/** The result of a search for a run that breaks a law. */
export type Answer = Extract<ServerWord, { say: 'answer' }>;

/** Whether an answer is about this fork, and about the code that the session's link names. */
export function isAnswerFor(answer: Answer, fork: string | undefined, link: string): boolean {
  const isSearched = fork !== undefined && (fork === answer.from || fork === answer.fork);
  return isSearched && answer.codeHash.startsWith(codeHashIn(link));
}
