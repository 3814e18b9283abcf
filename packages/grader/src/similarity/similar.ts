import type { Fingerprint } from './fingerprint.ts';
import { type Passage, passagesOf } from './passages.ts';
import { authorOf, type Compared, SharedHashes } from './shared-hashes.ts';
import { WINDOW_GRAMS } from './winnow.ts';

/** One of two similar submissions. */
export interface SimilarSide {
  readonly student: string;
  /** `reference`: a solution of the lab, which everybody can read. `student` is empty, or `second` for the second one. */
  readonly from: 'class' | 'past' | 'reference';
  readonly term?: string;
  /** Share of its own code that is also in the other one, from 0 to 1. */
  readonly share: number;
}

/** Two similar submissions. A person must judge them. */
export interface SimilarPair {
  /** Always of this class. */
  readonly one: SimilarSide;
  readonly other: SimilarSide;
  /** The longest passages, at most {@link MOST_PASSAGES}. */
  readonly passages: readonly Passage[];
  /** Tokens in all common passages. */
  readonly tokens: number;
}

/** The result of comparing a class. */
export interface Similar {
  readonly netsplitSimilar: 1;
  readonly lab: string;
  readonly class: number;
  readonly past: number;
  /** The most similar pairs first. Pairs whose authors are already linked by other pairs come last. */
  readonly pairs: readonly SimilarPair[];
  /** Number of further similar pairs beyond the limit. */
  readonly leftOff: number;
  /** Students with much code that is ignored because many have it, and is no solution of the lab. All may have copied it. */
  readonly mostlyCommon?: readonly string[];
  /** Files that could be read only in part, with their students. */
  readonly partial: readonly { readonly student: string; readonly file: string }[];
}

export interface SimilarOptions {
  readonly lab: string;
  readonly submissions: readonly Compared[];
  readonly past?: readonly Compared[];
  /** The lab's own solution. */
  readonly reference?: Fingerprint;
  /** The lab's second solution. */
  readonly secondReference?: Fingerprint;
  /** Code that more than this share of the authors have is ignored. Default 0.2. */
  readonly commonShare?: number;
  /** Least common share of one side for a pair to be listed. Default 0.5, or 0.25 with a long passage. */
  readonly leastShare?: number;
}

const COMMON_SHARE = 0.2;
const LEAST_SHARE = 0.25;
/** Least tokens in common: about half a screen. Less proves nothing. */
const LEAST_TOKENS = 120;
/**
 * Below this share a pair needs one passage of {@link LEAST_TOKENS}. Independent solutions of a lab's part have up to 43 % in
 * common, but in passages of at most 90 tokens (measured on each file of both solutions of twelve labs).
 */
const CLEAR_SHARE = 0.5;
/** A submission is mostly common from this share of its hashes, if they are about as many as {@link LEAST_TOKENS} have. */
const MOSTLY_COMMON = { share: 0.75, hashes: 20 };
const MOST_PAIRS = 500;
const MOST_PASSAGES = 12;

/**
 * Finds similar submissions: within a class, with past ones, and with the lab's own solution. Submissions of one author
 * (a student or a group) are not compared.
 *
 * @example
 * const given = gramsIn(starterFiles);
 * const submissions = handedIn.map(({ name, files }) => ({ student: name, print: fingerprintOf(files, given) }));
 * const { pairs } = findSimilar({ lab: 'raft', submissions });
 */
export function findSimilar(options: SimilarOptions): Similar {
  const { lab, submissions, past = [], reference, secondReference } = options;
  const { commonShare = COMMON_SHARE, leastShare = LEAST_SHARE } = options;
  const index = new SharedHashes(submissions, past, commonShare);
  const candidates: Candidate[] = [];
  for (const [student, print] of [
    ['', reference],
    ['second', secondReference],
  ] as const) {
    if (print === undefined) continue;
    for (const submission of submissions) {
      // Do not ignore common code here: many students may have copied the same solution.
      candidates.push(candidateOf(submission, { student, print }, 'reference', () => true));
    }
  }
  for (const [one, other, isPast] of index.pairs(leastShare)) {
    const from = isPast ? 'past' : 'class';
    candidates.push(candidateOf(one, other, from, (hash) => !index.isCommon(hash)));
  }
  const alike = candidates.filter((pair) => likeness(pair) >= leastShare);
  alike.sort((a, b) => likeness(b) - likeness(a));
  const { pairs, leftOff } = listOf(alike, options.leastShare ?? CLEAR_SHARE);
  const explained = new Set(
    pairs.filter(({ other }) => other.from === 'reference').map(({ one }) => one.student),
  );
  return {
    netsplitSimilar: 1,
    lab,
    class: submissions.length,
    past: past.length,
    pairs,
    leftOff,
    mostlyCommon: submissions
      .filter(
        ({ student, print }) =>
          !explained.has(student) &&
          (isMostlyCommon(print, index) || hasLongCommonPassage(print, index)),
      )
      .map(({ student }) => student),
    partial: submissions.flatMap(({ student, print }) =>
      print.partial.map((file) => ({ student, file })),
    ),
  };
}

/** Lists first the pairs that link new authors: forty copies of one solution make 780 pairs, which would hide all others. */
function listOf(
  alike: readonly Candidate[],
  clearShare: number,
): Pick<Similar, 'pairs' | 'leftOff'> {
  const pairs: SimilarPair[] = [];
  let leftOff = 0;
  const tryToList = (candidate: Candidate): boolean => {
    if (pairs.length === MOST_PAIRS) {
      leftOff += 1;
      return false;
    }
    const pair = similarPairOf(candidate);
    const tokens =
      likeness(candidate) >= clearShare ? pair.tokens : (pair.passages[0]?.tokens ?? 0);
    if (tokens < LEAST_TOKENS) return false;
    pairs.push(pair);
    return true;
  };
  const links = new Map<string, string>();
  const rootOf = (author: string): string => {
    const next = links.get(author);
    return next === undefined ? author : rootOf(next);
  };
  const linked: Candidate[] = [];
  for (const candidate of alike) {
    const one = rootOf(`class ${authorOf(candidate.one)}`);
    const other = rootOf(`${candidate.from} ${authorOf(candidate.other)}`);
    if (one === other) linked.push(candidate);
    else if (tryToList(candidate)) links.set(other, one);
  }
  for (const candidate of linked) tryToList(candidate);
  return { pairs, leftOff };
}

function isMostlyCommon(print: Fingerprint, index: SharedHashes): boolean {
  const hashes = hashesOf(print);
  const common = [...hashes].filter((hash) => index.isCommon(hash)).length;
  return common >= Math.max(MOSTLY_COMMON.hashes, MOSTLY_COMMON.share * hashes.size);
}

/** Own code beside a long passage that many have copied must not hide that passage. */
function hasLongCommonPassage({ files }: Fingerprint, index: SharedHashes): boolean {
  return files.some(({ hashes, tokens }) => {
    let first = 0;
    return hashes.some((hash, at) => {
      // A gap is code that the lab gives.
      if ((tokens[at] ?? 0) - (tokens[at - 1] ?? 0) > WINDOW_GRAMS) first = at;
      if (!index.isCommon(hash)) first = at + 1;
      return (tokens[at] ?? 0) - (tokens[first] ?? Infinity) >= 2 * LEAST_TOKENS;
    });
  });
}

/** A candidate pair. */
interface Candidate {
  readonly one: Compared;
  readonly other: Compared;
  readonly from: SimilarSide['from'];
  readonly share: number;
  readonly shareOfOther: number;
  isCounted(hash: number): boolean;
}

function candidateOf(
  one: Compared,
  other: Compared,
  from: SimilarSide['from'],
  isCounted: (hash: number) => boolean,
): Candidate {
  const share = shareIn(one.print, other.print, isCounted);
  const shareOfOther = shareIn(other.print, one.print, isCounted);
  return { one, other, from, share, shareOfOther, isCounted };
}

function likeness({ share, shareOfOther }: Candidate): number {
  return Math.max(share, shareOfOther);
}

function similarPairOf(pair: Candidate): SimilarPair {
  const { one, other, from, share, shareOfOther, isCounted } = pair;
  const passages = passagesOf(one.print, other.print, isCounted);
  const term = other.term === undefined ? {} : { term: other.term };
  return {
    one: { student: one.student, from: 'class', share },
    other: { student: other.student, from, ...term, share: shareOfOther },
    passages: passages.slice(0, MOST_PASSAGES),
    tokens: passages.reduce((sum, { tokens }) => sum + tokens, 0),
  };
}

/** Share of one submission's hashes that are in the other. */
function shareIn(
  one: Fingerprint,
  other: Fingerprint,
  isCounted: (hash: number) => boolean,
): number {
  const others = hashesOf(other);
  let all = 0;
  let found = 0;
  for (const { hashes } of one.files) {
    for (const hash of hashes) {
      if (!isCounted(hash)) continue;
      all += 1;
      if (others.has(hash)) found += 1;
    }
  }
  return all === 0 ? 0 : found / all;
}

const sets = new WeakMap<Fingerprint, ReadonlySet<number>>();

/** Cached, because each submission is compared with many. */
function hashesOf(print: Fingerprint): ReadonlySet<number> {
  let hashes = sets.get(print);
  if (hashes === undefined) {
    hashes = new Set(print.files.flatMap((file) => file.hashes));
    sets.set(print, hashes);
  }
  return hashes;
}
