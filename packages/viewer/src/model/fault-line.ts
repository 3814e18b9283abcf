import type { Fault } from '@netsplit/simulator/trace';
import { KIND, type Columns } from './columns.ts';
import { cutsLink, type FaultSpan } from './fault-spans.ts';
import { barWords } from './fault-words.ts';
import { groupsOf, groupWords, MOST_GROUPED_NODES } from './picture/groups.ts';

/** A part of a run in which the same faults are active. */
export interface FaultStretch {
  readonly label: string;
  /** Event positions; `to` is undefined if it lasts to the end. */
  readonly from: number;
  readonly to: number | undefined;
}

/**
 * Combines all lasting faults into stretches of a single line. Crashes are left out, because the nodes' lanes show them. Faults
 * that begin together make one stretch.
 */
export function faultLineOf(
  spans: readonly FaultSpan[],
  nodes: readonly string[],
  columns: Columns,
): readonly FaultStretch[] {
  const lasting = spans.filter(({ fault }) => fault.kind !== 'crash');
  // The positions of the events at which a fault begins or ends.
  const borders = new Set(
    lasting.flatMap(({ from, to }) => (to === undefined ? [from] : [from, to])),
  );
  const stretches: FaultStretch[] = [];
  let active: readonly FaultSpan[] = [];
  let next = 0;
  for (const border of [...borders].toSorted((a, b) => a - b)) {
    const first = next;
    while (lasting[next]?.from === border) next += 1;
    active = [...active, ...lasting.slice(first, next)].filter(({ to }) => to !== border);
    const label = labelOf(active, nodes);
    const last = stretches.at(-1);
    let from = border;
    if (last !== undefined && last.to === undefined) {
      if (last.label === label) continue;
      stretches.pop();
      if (areTogether(columns, last.from, border)) from = last.from;
      else stretches.push({ ...last, to: border });
    }
    if (label !== '') stretches.push({ label, from, to: undefined });
  }
  return stretches;
}

/** Whether no time passes between two events, and no message is due. In a run by hand, many may be due at one time. */
function areTogether({ timeUs, kind }: Columns, first: number, second: number): boolean {
  return (
    timeUs[first] === timeUs[second] &&
    kind.subarray(first, second).every((one) => one !== KIND.message && one !== KIND.drop)
  );
}

/** The groups of the network first, then the other faults: `s1 alone · s2 paused`. */
function labelOf(active: readonly FaultSpan[], nodes: readonly string[]): string {
  const groups =
    nodes.length > MOST_GROUPED_NODES
      ? undefined
      : splitWords(
          active.map(({ fault }) => fault),
          nodes,
        );
  const others = active.filter(({ fault }) => groups === undefined || !isCut(fault));
  const rules = others.filter(({ fault }) => fault.kind === 'rule');
  const rest = others.filter(({ fault }) => fault.kind !== 'rule');
  return [
    ...(groups === undefined ? [] : [groups]),
    ...(rest.length > 2 ? [counted(rest, 'faults')] : rest.map(barWords)),
    ...(rules.length > 1 ? [counted(rules, 'rules')] : rules.map(barWords)),
  ].join(' · ');
}

const MOST_NAMED = 4;

/** The count comes first, because a short bar shows no more. */
function counted(spans: readonly FaultSpan[], noun: string): string {
  const names = spans.slice(0, MOST_NAMED).map((span) => barWords(span).replace(/^rule: /, ''));
  return `${spans.length} ${noun}: ${names.join(' · ')}${spans.length > MOST_NAMED ? ' …' : ''}`;
}

/** Names the groups, and says if messages still pass between them in one direction. */
export function splitWords(faults: readonly Fault[], nodes: readonly string[]): string | undefined {
  const groups = groupsOf(nodes, faults);
  const cuts = faults.filter(isCut);
  const passes = (from: string, to: string): boolean =>
    !cuts.some((cut) => cutsLink(cut, from, to));
  const isOneWay = groups.some((group) =>
    nodes.some((to) => !group.includes(to) && group.some((from) => passes(from, to))),
  );
  if (!isOneWay) return groupWords(groups);
  const links = cuts.flatMap((cut) => (cut.kind === 'cut' ? cut.links : []));
  const senders = [...new Set(links.map(([from]) => from))];
  const receivers = [...new Set(links.map(([, to]) => to))];
  const isAll =
    cuts.every(({ kind }) => kind === 'cut') &&
    senders.every((from) => receivers.every((to) => !passes(from, to)));
  return isAll
    ? `cut from ${senders.join(' ')} to ${receivers.join(' ')}`
    : `${groupWords(groups)}, one way`;
}

function isCut({ kind }: Fault): boolean {
  return kind === 'cut' || kind === 'partition';
}
