import type { HandIn } from '../class/records.ts';
import { isoOf } from '../intake/written-time.ts';
import { type HandInFact, withTimeOf } from './hand-in-facts.ts';
import { byEarlierLines, type Party } from './attribution.ts';
import { byKnownTimes } from './hand-in-order.ts';
import { reusedIdDoubts } from './id-change.ts';
import { MINUTE_MS } from './instant.ts';
import type { Student } from './roster.ts';
import { keyOf, StudentIndex } from './student-index.ts';

/** A line of the table of times that gives its time to no hand-in. */
export interface UnusedTime {
  readonly name: string;
  /** Line in the table. */
  readonly line?: number;
  readonly why: string;
}

/**
 * Adds times to hand-ins, found by any name that the roster has for the student. Returns the lines that have no effect, because without
 * its time a hand-in counts as in time.
 *
 * @param used names of hand-ins that have their times already
 * @param timeZone the zone of a platform's local times, which count where the table has none
 * @param seen the lines of earlier rosters: the table may have a student's earlier name
 */
export function withTimes(
  parties: readonly Party[],
  facts: readonly HandInFact[],
  used: ReadonlySet<string>,
  timeZone?: string,
  seen: readonly Student[] = [],
): { readonly parties: readonly Party[]; readonly unused: readonly UnusedTime[] } {
  const groups = parties.map(({ members }) => members);
  const [index, earlierOwnersOf] = [new StudentIndex(groups), byEarlierLines(groups, seen)];
  const timed = new Map(parties.map((party) => [party.members, party]));
  const byName = handInsByName(parties);
  const unused: UnusedTime[] = [];
  const ownersOf = (name: string): readonly (readonly Student[])[] => {
    const today = index.find(name, name);
    return today.length > 0 ? today : earlierOwnersOf(name);
  };
  // The line of a partner without a hand-in must not take the place of the sender's line.
  const { own = [], ofPartners = [] } = Object.groupBy(facts, ({ name }) => {
    const [members = []] = ownersOf(name);
    const party = members.length > 1 ? timed.get(members) : undefined;
    return party !== undefined && ownPlace(name, party) < 0 ? 'ofPartners' : 'own';
  });
  for (const fact of [...own, ...ofPartners]) {
    const { name, attempt, handedInAt, students, line } = fact;
    if (students !== undefined || handedInAt === undefined) continue;
    const about = { name, ...(line === undefined ? {} : { line }) };
    const noteOtherTime = ({ handedInAt: own }: Pick<HandIn, 'handedInAt'> = {}): void => {
      if (Math.abs(Date.parse(own ?? '') - Date.parse(handedInAt)) >= MINUTE_MS)
        unused.push({ ...about, why: `the hand-in has the time ${own} already` });
    };
    const named = byName.get(keyOf(name)) ?? [];
    // The student's further hand-ins may have another name.
    const isBeyondName = named.length > 0 && (attempt ?? 0) > (named.at(-1)?.attempt ?? 0);
    if (used.has(keyOf(name)) && !isBeyondName) {
      noteOtherTime(
        attempt === undefined ? named.at(-1) : named.find((one) => one.attempt === attempt),
      );
      continue;
    }
    const [members, other] = ownersOf(name);
    const party = members === undefined ? undefined : timed.get(members);
    if (party === undefined || other !== undefined) {
      const why =
        party === undefined
          ? 'the roster has no student of this name'
          : 'several students have this name';
      unused.push({ ...about, why });
      continue;
    }
    const place = attempt === undefined ? latestPlace(name, party) : attempt - 1;
    const handIn = party.handIns[place];
    if (handIn === undefined) {
      unused.push({
        ...about,
        why: attempt === undefined ? NOTHING : `there is no hand-in ${attempt}`,
      });
    } else {
      noteOtherTime(handIn);
      const handIns = party.handIns.with(place, withTimeOf(fact, handIn));
      timed.set(party.members, { ...party, handIns });
    }
  }
  return {
    parties: [...timed.values()].map((party) => ({
      ...party,
      handIns: byKnownTimes(
        withEarlierTimes(party.handIns.map((handIn) => inZone(handIn, timeZone))),
      ),
    })),
    unused,
  };
}

/**
 * Takes out the times under an id that two students have had: nothing tells which roster the table was written for.
 *
 * @param seen the lines of earlier rosters
 */
export function withoutReusedIds(
  all: readonly HandInFact[],
  roster: readonly Student[] = [],
  seen: readonly Student[] = [],
): { readonly facts: readonly HandInFact[]; readonly unused: readonly UnusedTime[] } {
  const doubtAbout = reusedIdDoubts(roster, seen);
  const unused: UnusedTime[] = [];
  const facts = all.filter(({ name, line, students, handedInAt }) => {
    const why = students === undefined && handedInAt !== undefined ? doubtAbout(name) : undefined;
    if (why !== undefined)
      unused.push({
        name,
        ...(line !== undefined && { line }),
        why: `${why}; write the student's email`,
      });
    return why === undefined;
  });
  return { facts, unused };
}

/** The hand-ins of each name, in the order of their attempts. */
function handInsByName(parties: readonly Party[]): ReadonlyMap<string, readonly HandIn[]> {
  const byName = new Map<string, readonly HandIn[]>();
  const all = parties.flatMap(({ handIns }) => handIns);
  for (const handIn of all.toSorted((one, other) => one.attempt - other.attempt)) {
    const key = keyOf(handIn.student);
    byName.set(key, [...(byName.get(key) ?? []), handIn]);
  }
  return byName;
}

function inZone(handIn: HandIn, timeZone: string | undefined): HandIn {
  if (handIn.handedInAt !== undefined || handIn.localTime === undefined) return handIn;
  const handedInAt = isoOf(handIn.localTime, timeZone);
  return handedInAt === undefined ? handIn : { ...handIn, handedInAt };
}

/** Exports list only a student's latest hand-in. An earlier one keeps its time from an earlier table. */
function withEarlierTimes(handIns: readonly HandIn[]): readonly HandIn[] {
  const timed: HandIn[] = [];
  let ofAnybody = -Infinity;
  const ofName = new Map<string, number>();
  for (const handIn of handIns.toReversed()) {
    // Each name counts its own attempts, such as that of each member of a group.
    const nextMs = ofName.get(keyOf(handIn.student)) ?? ofAnybody;
    const { listedTimes = [] } = handIn;
    // A table that came before the next hand-in has given that one's time to this one, too.
    const handedInAt =
      handIn.handedInAt ??
      listedTimes.findLast((time) => Date.parse(time) < nextMs) ??
      listedTimes.find((time) => Date.parse(time) === nextMs);
    timed.unshift(handedInAt === undefined ? handIn : { ...handIn, handedInAt });
    if (handedInAt === undefined) continue;
    ofAnybody = Date.parse(handedInAt);
    ofName.set(keyOf(handIn.student), ofAnybody);
  }
  return timed;
}

/** The place of a student's own latest hand-in, or else of the group's. */
function latestPlace(name: string, party: Party): number {
  const own = party.members.length > 1 ? ownPlace(name, party) : -1;
  return own >= 0 ? own : party.handIns.length - 1;
}

/** The place of the latest hand-in that a member of a group has sent; -1 if there is none. */
function ownPlace(name: string, { members, handIns }: Party): number {
  const index = new StudentIndex(members.map((member) => [member]));
  const named = index.find(name, name);
  return handIns.findLastIndex((handIn) =>
    index.ownersOf(handIn).some((owner) => named.includes(owner)),
  );
}

const NOTHING = 'no hand-in is matched with this student';
