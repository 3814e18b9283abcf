// Puts an anomaly of the isolation checker into words.

import { type Anomaly, describeSteps, type Transaction } from '@netsplit/checkers';

/** A link of a cycle, or several links that lead through successive versions of one key. */
interface Stretch {
  readonly from: Transaction;
  readonly why: string;
  readonly between: readonly Transaction[];
  readonly to: Transaction;
}

function stretchesOf({ links }: Anomaly): readonly Stretch[] {
  const stretches: Stretch[] = [];
  for (const link of links) {
    const last = stretches.at(-1);
    if (last?.why === link.why && link.why.startsWith('made an earlier version'))
      stretches.splice(-1, 1, { ...last, between: [...last.between, link.from], to: link.to });
    else stretches.push({ ...link, between: [] });
  }
  return stretches;
}

function stretchText({ from, why, between: { length }, to }: Stretch): string {
  const writers = length === 1 ? '1 writer' : `${length} writers`;
  return `${from.id} ${why} ${to.id}${length === 0 ? '' : `, with ${writers} between them`}`;
}

export function anomalyText(anomaly: Anomaly): string {
  const { name, why, transactions } = anomaly;
  const stretches = stretchesOf(anomaly);
  const edges = stretches.map(stretchText);
  // Two reads prove a lost update, so the checker gives no edges for it.
  if (name === 'lost-update' && edges.length === 0) {
    const [one, other] = transactions.map(({ id }) => id);
    edges.push(`${one} missed the append of ${other}`, `${other} missed the append of ${one}`);
  }
  const unnamed = new Set(stretches.flatMap(({ between }) => between));
  const members = [...new Set(transactions)]
    .filter((one) => !unnamed.has(one))
    .map((one) => `${one.id} is: ${describeSteps(one)}`);
  const cycle = edges.length === 0 ? [] : [`The cycle: ${edges.join('; ')}`];
  return [`${name}: ${why}`, ...cycle, ...members].join('. ');
}
