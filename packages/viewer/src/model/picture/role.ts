import type { Encoded, EncodedFields } from '@netsplit/simulator/trace';

/** A node's role in its protocol, as far as its state shows it. */
export interface Role {
  /** A word from the state, such as `leader` or `candidate`; `pre-vote` for a candidate in a pre-vote. */
  readonly word: string | undefined;
  readonly isLeading: boolean;
  /** The node's term, view or epoch. */
  readonly term: number | undefined;
  /** The state's own word for the term: `term`, `view` or `epoch`. */
  readonly termWord: string;
}

const LEADING = /^(leader|primary|master|coordinator|sequencer)$/i;
const ROLE =
  /^(follower|candidate|learner|observer|backup|secondary|replica|head|middle|tail|alive|suspect|dead|prepared|committed|aborted)$/i;
const IS_LEADING = /^(is|am)_?(leader|primary|master|coordinator)$/i;
const TERM = /^(current_?|curr?_?|my_?|own_?)?(term|view|epoch)(_?number)?$/i;
/**
 * Names of fields that are true during Raft's pre-vote, in which a candidate asks whether it could win an election before it
 * raises its term. Other states have a role for this: see `PRE_CANDIDATE`.
 */
const IS_PRE_VOTE = /^(is|am)?_?(in|a)?_?(pre_?vot(e|ing)|pre_?candidate|only_?asking)$/i;
const PRE_CANDIDATE = /^pre[-_ ]?candidate$/i;
/** Roles stand near the top of a state. Deeper values are data. */
const DEEPEST = 3;
/** A field such as `m2` or `t1` describes another node or a transaction. */
const OF_ANOTHER = /\d$/;

/**
 * Finds a node's role by the words of its state, since each student names the fields differently. It looks at
 * strings and booleans in plain objects, not in lists. Of two fields, the one nearer to the top counts.
 */
export function roleOf(state: EncodedFields): Role {
  let word: string | undefined;
  let isLeading = false;
  let isPreVote = false;
  let term: number | undefined;
  let termWord = 'term';
  const objects = [{ fields: state, depth: 1 }];
  for (const { fields, depth } of objects) {
    for (const [name, value] of Object.entries(fields)) {
      if (OF_ANOTHER.test(name)) continue;
      if (typeof value === 'string' && (LEADING.test(value) || ROLE.test(value))) {
        word ??= value.toLowerCase();
        isLeading ||= LEADING.test(value);
      } else if (typeof value === 'string' && PRE_CANDIDATE.test(value)) {
        word ??= 'pre-vote';
      } else if (value === true && IS_LEADING.test(name)) {
        isLeading = true;
      } else if (value === true && IS_PRE_VOTE.test(name)) {
        isPreVote = true;
      } else if (typeof value === 'number' && TERM.test(name)) {
        if (term === undefined) termWord = TERM.exec(name)?.[2]?.toLowerCase() ?? termWord;
        term ??= value;
      } else if (isObject(value) && depth < DEEPEST) {
        objects.push({ fields: value, depth: depth + 1 });
      }
    }
  }
  if (isPreVote && word === 'candidate') word = 'pre-vote';
  return { word: word ?? (isLeading ? 'leader' : undefined), isLeading, term, termWord };
}

/** Whether a changed field may be a new role. This check is faster than reading whole states. */
export function mayBeRole(name: string, value: Encoded | undefined): boolean {
  if (IS_PRE_VOTE.test(name)) return true;
  return value !== undefined && roleOf({ [name]: value }).word !== undefined;
}

export function isObject(value: unknown): value is EncodedFields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
