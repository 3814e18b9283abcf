// The list of an export has the autograder's results of every attempt: hundreds of megabytes for a class. The YAML parser
// needs sixty times a text's size, so the results are cut out beforehand, by their indentation.

import type { Piece } from '../piece.ts';

const RESULTS = /^ +(?:- )?(?=:results:\r?$)/;

/** Returns a filter for the lines of one list, in their order. */
function outsideResults(): (line: string) => boolean {
  let keyColumn = Infinity;
  return (line) => {
    if (keyColumn !== Infinity) {
      const column = line.search(/[^ \r]/);
      // Older versions of libyaml do not indent a closing quote after an empty line.
      if (column === -1 || column > keyColumn || line[column] === "'") return false;
    }
    keyColumn = RESULTS.exec(line)?.[0].length ?? Infinity;
    return true;
  };
}

export function withoutResults(list: string): string {
  return list.split('\n').filter(outsideResults()).join('\n');
}

/** Reads a list, and never holds its results in memory. */
export async function readWithoutResults(list: Piece): Promise<string> {
  const isKept = outsideResults();
  const decoder = new TextDecoder();
  const kept: Buffer[] = [];
  let unfinished = '';
  for await (const chunk of list.chunks?.() ?? [await list.read()]) {
    const lines = decoder.decode(chunk, { stream: true }).split('\n');
    lines[0] = unfinished + (lines[0] ?? '');
    unfinished = lines.pop() ?? '';
    // A part of a string would keep its whole chunk in memory.
    for (const line of lines.filter(isKept)) kept.push(Buffer.from(`${line}\n`));
  }
  return Buffer.concat(kept).toString() + (isKept(unfinished) ? unfinished : '');
}
