import type { Fault, FaultOf } from '../fault/fault.ts';
import { cutWords } from './cut-words.ts';
import { conditionWords } from './link-words.ts';
import { enumerate } from './wording.ts';

const LIES = {
  equivocate: 'equivocates',
  forge: 'forges',
  replay: 'replays',
  silent: 'stays silent',
};

/** A fault in one clause: `the network split: n1 | n2 n3`. */
export function faultSentence(fault: Fault, phase: 'begin' | 'end'): string {
  return phase === 'begin' ? beginning(fault) : ending(fault);
}

/** A fault in two or three words, for a label in a diagram: `split n1 | n2 n3`. */
export function faultLabel(fault: Fault): string {
  switch (fault.kind) {
    case 'partition':
      return `split ${groups(fault)}`;
    case 'cut':
      return fault.links.length > 4
        ? `cut ${fault.shape ?? `${fault.links.length} links`}`
        : `cut ${arrows(fault.links)}`;
    case 'link':
      return `link ${fault.from} → ${fault.to}`;
    case 'hold':
      return `hold ${heldBriefly(fault)}`;
    case 'rule':
      return `rule: ${fault.verdict} ${fault.message ?? 'messages'}`;
    case 'heal':
      return 'heal';
    case 'crash':
      return `${fault.node} down`;
    case 'restart':
      return `${fault.node} restarts`;
    case 'pause':
      return `${fault.node} paused`;
    case 'slow':
      return `${fault.node} slow`;
    case 'clock':
      return `${fault.node} clock ${clockBriefly(fault)}`;
    case 'disk-rot':
      return `${fault.node} disk rots`;
    case 'disk-misdirect':
      return `${fault.node} misdirected write`;
    case 'disk-full':
      return `${fault.node} disk full`;
    case 'disk-slow':
      return `${fault.node} disk slow`;
    case 'lie':
      return `${fault.node} ${LIES[fault.how]}`;
    case 'resume':
      return `${fault.node} resumes`;
  }
}

function beginning(fault: Fault): string {
  switch (fault.kind) {
    case 'partition':
      return `the network split: ${groups(fault)}`;
    case 'cut':
      return `the network is cut ${cutWords(fault)}`;
    case 'link':
      return `the link from ${fault.from} to ${fault.to} now ${conditionWords(fault)}`;
    case 'hold':
      return `messages ${held(fault)} are held back`;
    case 'rule':
      return `a rule: ${ruleWords(fault)}`;
    case 'heal':
      return 'the network healed';
    case 'crash':
      return (fault.afterEffects ?? fault.afterWrite) === undefined
        ? `${fault.node} crashed`
        : `${fault.node} will crash in the middle of a handler`;
    case 'restart':
      return `${fault.node} restarts`;
    case 'pause':
      return `${fault.node} paused`;
    case 'slow':
      return `${fault.node} became slow`;
    case 'clock':
      return `${fault.node}'s clock ${clockWords(fault)}`;
    case 'disk-rot':
      return `a bit flipped on ${fault.node}'s disk${fault.key === undefined ? '' : ` under ${fault.key}`}`;
    case 'disk-misdirect':
      return `${fault.node}'s next write will land in the wrong place`;
    case 'disk-full':
      return `${fault.node}'s disk is full`;
    case 'disk-slow':
      return `${fault.node}'s disk became slow`;
    case 'lie':
      return lieWords(fault);
    case 'resume':
      return `${fault.node}'s faults ended`;
  }
}

function ending(fault: Fault): string {
  switch (fault.kind) {
    case 'partition':
      return `the split ${groups(fault)} ended`;
    case 'cut':
      return `the cut ${cutWords(fault)} ended`;
    case 'link':
      return `the link from ${fault.from} to ${fault.to} is normal again`;
    case 'hold':
      return `messages ${held(fault)} are no longer held back`;
    case 'rule':
      return `the rule ended: ${ruleWords(fault)}`;
    case 'crash':
      return `${fault.node} comes back`;
    case 'pause':
      return `${fault.node} resumed`;
    case 'slow':
      return `${fault.node} is no longer slow`;
    case 'clock':
      return `${fault.node}'s clock runs normally again`;
    case 'disk-full':
      return `${fault.node}'s disk has room again`;
    case 'disk-slow':
      return `${fault.node}'s disk is no longer slow`;
    case 'lie':
      return `${fault.node} no longer ${LIES[fault.how]}`;
    default:
      return beginning(fault);
  }
}

/** A rule in words: `the 2nd AppendEntries to n3 is dropped`. */
export function ruleWords(rule: FaultOf<'rule'>): string {
  const { nth, message, from, to, verdict, byMs = 0 } = rule;
  const which = nth === undefined ? 'every' : `the ${ordinal(nth)}`;
  const whence = from === undefined ? '' : ` from ${from}`;
  const whither = to === undefined ? '' : ` to ${to}`;
  const fate = {
    deliver: 'arrives once and unharmed',
    drop: 'is dropped',
    delay: `takes ${byMs} ms longer`,
    duplicate: 'arrives twice',
  }[verdict];
  return `${which} ${message ?? 'message'}${whence}${whither} ${fate}`;
}

/** A lie in words: `n1 lies to n2: it changes a value in its vote messages`. */
export function lieWords({ node, how, to, message }: FaultOf<'lie'>): string {
  const messages = message === undefined ? 'messages' : `${message} messages`;
  const deed = {
    equivocate: `changes a value in its ${messages}`,
    forge: `forges ${messages} in the names of others`,
    replay: `replays old ${messages} in place of new ones`,
    silent: `withholds its ${messages}`,
  }[how];
  return `${node} lies to ${to === undefined ? 'everybody' : enumerate(to)}: it ${deed}`;
}

/** A clock fault in words: `jumped 50 ms ahead`. */
export function clockWords({ jumpMs, driftPpm, frozen }: FaultOf<'clock'>): string {
  const words = [
    ...(jumpMs === undefined
      ? []
      : [`jumped ${Math.abs(jumpMs)} ms ${jumpMs < 0 ? 'back' : 'ahead'}`]),
    ...(driftPpm === undefined ? [] : [driftWords(driftPpm)]),
    ...(frozen === undefined ? [] : ['stands still']),
  ];
  return words.length === 0 ? 'is as it was' : enumerate(words);
}

function driftWords(driftPpm: number): string {
  if (driftPpm >= 1e6) return `runs ${1 + driftPpm / 1e6} times as fast`;
  return `${driftPpm < 0 ? 'loses' : 'gains'} ${Math.abs(driftPpm)} µs a second`;
}

/** The messages that a hold affects: `from n1 to n2`, `of n3`. */
export function held({ links = [], nodes = [] }: FaultOf<'hold'>): string {
  return enumerate([
    ...links.map(([from, to]) => `from ${from} to ${to}`),
    ...(nodes.length === 0 ? [] : [`of ${enumerate(nodes)}`]),
  ]);
}

function heldBriefly({ links = [], nodes = [] }: FaultOf<'hold'>): string {
  return [arrows(links), nodes.join(' ')].filter((part) => part !== '').join(', ');
}

function clockBriefly({ jumpMs, driftPpm, frozen }: FaultOf<'clock'>): string {
  if (frozen !== undefined) return 'frozen';
  if (driftPpm !== undefined) return 'drifts';
  return (jumpMs ?? 0) < 0 ? 'jumps back' : 'jumps ahead';
}

function groups(fault: FaultOf<'partition'>): string {
  return fault.groups.map((group) => group.join(' ')).join(' | ');
}

function arrows(links: readonly (readonly [string, string])[]): string {
  return links.map(([from, to]) => `${from} → ${to}`).join(', ');
}

function ordinal(n: number): string {
  const teens = n % 100 >= 11 && n % 100 <= 13;
  return `${n}${teens ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th')}`;
}
