import {
  clockWords,
  conditionWords,
  delayWords,
  held,
  lieWords,
  ruleWords,
  type Fault,
  type FaultOf,
  type NetworkConditions,
} from '@netsplit/simulator';
import { joinedNodes } from '../words/node-names.ts';

/** A fault as one readable line: `at 15 ms the network splits into {c1} and {s1}, for 200 ms`. */
export function plannedFault(fault: Fault): string {
  return `at ${fault.atMs} ms ${faultWords(fault)}`;
}

/** A fault as a clause, without its time: `s1 crashes, and restarts after 5 ms`. */
export function faultWords(fault: Fault): string {
  switch (fault.kind) {
    case 'partition':
      return `the network splits into ${fault.groups.map(group).join(' and ')}${lasting(fault)}`;
    case 'cut':
      return `nothing gets from ${fault.links.map(([from, to]) => `${from} to ${to}`).join(', nor from ')}${lasting(fault)}`;
    case 'link':
      return `the link from ${fault.from} to ${fault.to} ${conditionWords(fault)}${lasting(fault)}`;
    case 'crash':
      return `${fault.node} crashes${within(fault)}${fault.disk === 'wiped' ? ' and loses its disk' : ''}${fault.forMs === undefined ? '' : `, and restarts after ${rounded(fault.forMs)} ms`}${unsyncedWrites(fault)}`;
    case 'restart':
      return `${fault.node} restarts`;
    case 'hold':
      return `messages ${held(fault)} have to wait${lasting(fault)}`;
    case 'rule':
      return `a rule begins: ${ruleWords(fault)}${lasting(fault)}`;
    case 'pause':
      return `${fault.node} is paused${lasting(fault, 'it resumes')}`;
    case 'slow':
      return `${fault.node} needs ${delayWords(fault.busyMs)} for each event${lasting(fault, 'it resumes')}`;
    case 'clock':
      return `${fault.node}'s clock ${clockWords(fault)}${isLasting(fault) ? lasting(fault, 'it resumes') : ''}`;
    case 'disk-rot':
      return `a bit flips on ${fault.node}'s disk${fault.key === undefined ? '' : ` under ${fault.key}`}`;
    case 'disk-misdirect':
      return `${fault.node}'s next write lands in the wrong place`;
    case 'disk-full':
      return `${fault.node}'s disk is full${lasting(fault, 'it resumes')}`;
    case 'disk-slow':
      return `a sync of ${fault.node}'s disk takes ${delayWords(fault.syncMs)}${lasting(fault, 'it resumes')}`;
    case 'lie':
      return `${lieWords(fault)}${lasting(fault, 'it resumes')}`;
    case 'resume':
      return `${fault.node} resumes`;
    case 'heal':
      return 'the network heals';
  }
}

/** The simulator counts microseconds. Further digits come from a subtraction. */
function rounded(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

function group(nodes: readonly string[]): string {
  return `{${joinedNodes(nodes, ', ')}}`;
}

function lasting({ forMs }: { readonly forMs?: number }, until = 'it heals'): string {
  return forMs === undefined ? `, until ${until}` : `, for ${rounded(forMs)} ms`;
}

/** Whether a clock fault lasts for a time. A drifting or frozen clock does; a jump happens at one moment. */
function isLasting({ driftPpm, frozen }: FaultOf<'clock'>): boolean {
  return driftPpm !== undefined || frozen !== undefined;
}

/** A network as one readable line: `takes 1 to 10 ms and loses 30 % of its messages`. */
export function networkSentence(network: NetworkConditions): string {
  const { fifo, links = [] } = network;
  const order = fifo === true ? ', keeping their order' : '';
  const others = links.map(
    (link) => `; from ${link.from} to ${link.to} it ${conditionWords(link)}`,
  );
  return `${conditionWords(network)}${order}${others.join('')}`;
}

function within({
  afterEffects,
  afterWrite,
  ignoreTimers,
}: Extract<Fault, { kind: 'crash' }>): string {
  if (afterWrite === '') return ' at its next write';
  if (afterWrite !== undefined)
    return ` just after it writes a key that begins with '${afterWrite}'`;
  if (afterEffects === undefined) return '';
  const effects = afterEffects === 1 ? '1 effect' : `${afterEffects} effects`;
  return ` inside its next handler, after ${effects}${ignoreTimers === true ? ' (timers do not count)' : ''}`;
}

function unsyncedWrites(fault: Extract<Fault, { kind: 'crash' }>): string {
  switch (fault.disk) {
    case 'kept':
      return '; its disk keeps all writes';
    case 'torn':
      return '; its disk may tear an unsynced write';
    case 'reordered':
      return '; its disk keeps some of the unsynced writes';
    default:
      return '';
  }
}
