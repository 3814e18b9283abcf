/** A note on the rows that were read with a doubt; none if there are no such rows. */
export function noteOn(
  rows: readonly { readonly line: number }[],
  doubt: string,
  advice: string,
): string[] {
  const [first] = rows;
  if (first === undefined) return [];
  return [`${doubt} (${rows.length} in all, the first in line ${first.line}): ${advice}`];
}

export function noteOnUnsure(rows: readonly { readonly line: number }[]): string[] {
  return noteOn(
    rows,
    'an operation with an error or without success counts as unknown',
    'a field outcome can say ok or fail',
  );
}
