// The log that each server must have by Figure 2, judged by the messages that it has sent and acknowledged.

import type { AppendEntries, Entry, InstallSnapshot } from '../../given.ts';
import { told } from '../commands.ts';

/** No scene makes so many entries. A higher index is wrong, and would fill the memory. */
export const MOST_ENTRIES = 100_000;

export interface ExpectedEntry {
  readonly term: number;
  /** The content in words; absent if no message has shown it. */
  readonly text?: string;
  /** The event in which the server sent or acknowledged the entry. */
  readonly event: number;
}

export function textOf(entry: Entry): string {
  return entry.kind === 'command' ? told(entry.command) : `a ${entry.kind} entry`;
}

export class ExpectedLog {
  /** The entries from index 1 on, also those that a snapshot covers. */
  entries: ExpectedEntry[] = [];
  /** The server has led this term, so its log may go on with entries of it that no message has shown. */
  ownTerm: number | undefined;
  /** The last event in which the server had to replace conflicting entries. */
  conflict: number | undefined;

  /** The term at an index; undefined if the log is not known to reach it. */
  termAt(index: number): number | undefined {
    return index === 0 ? 0 : this.entries[index - 1]?.term;
  }

  mayHave(index: number, term: number): boolean {
    return index >= 0 && index <= MOST_ENTRIES && (this.termAt(index) ?? this.ownTerm) === term;
  }

  /** Notes that the log reaches this index with entries of its own term. */
  reaches(index: number, event: number): void {
    const { entries, ownTerm: term } = this;
    if (term === undefined) return;
    while (entries.length < index) entries.push({ term, event });
  }

  /** Steps 3 and 4 of AppendEntries in Figure 2. */
  append({ prevLogIndex, entries }: AppendEntries, event: number): void {
    this.reaches(prevLogIndex, event);
    for (const [at, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + at;
      if (!this.mayHave(index, entry.term)) {
        if (index <= this.entries.length || this.ownTerm !== undefined) this.conflict = event;
        this.entries.length = index - 1;
        this.ownTerm = undefined;
      }
      if (this.entries[index - 1]?.text !== undefined) continue;
      this.entries[index - 1] = { term: entry.term, text: textOf(entry), event };
    }
  }

  /** Steps 6 and 7 of Figure 13. Returns false if the sender's log does not show the entries of the snapshot. */
  install(snapshot: InstallSnapshot, sender: ExpectedLog | undefined, event: number): boolean {
    const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
    if (this.mayHave(index, term)) {
      this.reaches(index, event);
      return true;
    }
    if (sender?.termAt(index) !== term) return false;
    this.entries = sender.entries.slice(0, index).map((entry) => ({ ...entry, event }));
    this.ownTerm = undefined;
    return true;
  }

  /** A leader may send its entries while it writes them (dissertation §10.2.1), so a crash may take them. */
  crash(): void {
    this.entries = this.entries.filter(({ term }) => term !== this.ownTerm);
  }
}
