import { createHash } from 'node:crypto';

// The name of a mutant gives its mistake away, so a hunt uses a code name.

const LOOKS =
  'amber ashen banded brass bright broad copper crested crimson dappled dark dotted dusky fiery fleet forked gilded glossy golden green hooded horned ivory jewelled lesser little long lucky marbled marsh masked mossy mottled night noble ochre painted pale patched pearly pied plumed polished quiet ringed river rosy ruddy russet sable sandy scarlet shy silver small spotted striped tawny thorny velvet violet white winged woolly';
const BUGS =
  'ant antlion aphid bee beetle billbug borer botfly bumblebee burnet butterfly caddis chafer cicada clearwing cockchafer crane-fly cricket damselfly darter dragonfly earwig emperor firefly flea fritillary froghopper gall-wasp gnat grasshopper hawkmoth hopper horntail hornet hoverfly katydid lacewing ladybird leafhopper locust longhorn mantis mayfly midge mosquito moth owlfly pond-skater sawfly scarab shieldbug silverfish skipper snakefly springtail stick-insect stonefly swallowtail termite thrips treehopper wasp weevil whirligig';

type KeptNames = Readonly<Record<string, string>>;

/**
 * Makes code names for mutants: `amber-beetle`. If two get the same, the later one gets another.
 *
 * @param kept mutant → the name that it keeps
 */
export function codeNames(
  mutants: readonly string[],
  kept: KeptNames = {},
): ReadonlyMap<string, string> {
  const names = new Map(Object.entries(kept));
  const taken = new Set(names.values());
  for (const mutant of mutants) {
    if (names.has(mutant)) continue;
    let name = codeName(mutant);
    for (let salt = 2; taken.has(name); salt++) name = codeName(`${mutant} ${salt}`);
    taken.add(name);
    names.set(mutant, name);
  }
  return names;
}

/**
 * The names that must be written down when a lab's mutants change, so that a student's plans and catches stay with their
 * mistakes. Undefined if no name would change.
 */
export function namesToKeep(
  before: ReadonlyMap<string, string>,
  mutants: readonly string[],
): KeptNames | undefined {
  let kept: KeptNames | undefined;
  for (;;) {
    const now = codeNames(mutants, kept);
    const changed = [...before].filter(([mutant, name]) => (now.get(mutant) ?? name) !== name);
    if (changed.length === 0) return kept;
    kept = { ...kept, ...Object.fromEntries(changed) };
  }
}

function codeName(text: string): string {
  const hash = createHash('sha256').update(text).digest();
  return `${pick(LOOKS, hash.readUInt16BE(0))}-${pick(BUGS, hash.readUInt16BE(2))}`;
}

function pick(words: string, number: number): string {
  const all = words.split(' ');
  return all[number % all.length] ?? words;
}
