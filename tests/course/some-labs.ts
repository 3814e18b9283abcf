/**
 * Whether slow tests, which do the same for every lab, run for this lab. `NETSPLIT_SOME_LABS` names such labs, separated by white
 * space; without it, they run for all labs.
 */
export function isTried(lab: string): boolean {
  const names = process.env['NETSPLIT_SOME_LABS']?.match(/\S+/g);
  return names?.includes(lab) ?? true;
}
