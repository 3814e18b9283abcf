// Shortens a long script. The steps that the failure speaks of must stay.

/** A long script loses its middle: the first steps set the cluster up, and the last ones led to the failure. */
const FIRST_STEPS = 14;
const LAST_STEPS = 14;
/** Fewer steps than this are not worth a gap. */
const FEWEST_HIDDEN = 5;
/** A kind of request that occurs so often is the test's load. Rarer ones, such as a join, set the scene. */
const OFTEN = 5;

/** A key or a value with a number: `k7`, `v-k7`, `c2.48`. */
const NAME = /\b[A-Za-z][\w.-]*\d\b/g;

/** @param sentence the sentence of the failure */
export function shortScript(script: readonly string[], sentence: string): readonly string[] {
  if (hiddenOf(script) < FEWEST_HIDDEN) return script;
  const steps = withoutOtherRequests(script, new Set(sentence.match(NAME)));
  const hidden = hiddenOf(steps);
  if (hidden < FEWEST_HIDDEN) return steps;
  return [...steps.slice(0, FIRST_STEPS), `… ${hidden} more steps`, ...steps.slice(-LAST_STEPS)];
}

function hiddenOf({ length }: readonly string[]): number {
  return length - FIRST_STEPS - LAST_STEPS;
}

/** Leaves out the load on other keys, if the failure names a key or a value of the load. */
function withoutOtherRequests(
  script: readonly string[],
  names: ReadonlySet<string>,
): readonly string[] {
  const requests = script.map((line) => / asked (\w+)\((.*)/.exec(line) ?? []);
  const load = requests.map(([, kind]) =>
    kind === undefined ? false : requests.filter(([, other]) => other === kind).length >= OFTEN,
  );
  const named = requests.map(([, , fields]) => fields?.match(NAME)?.some((one) => names.has(one)));
  if (!load.some((isLoad, at) => isLoad && named[at] === true)) return script;
  const kept = script.filter((_, at) => load[at] !== true || named[at] === true);
  const left = script.length - kept.length;
  return left < FEWEST_HIDDEN
    ? script
    : [...kept, `… and among these, ${left} steps with requests about other keys or values`];
}
