// Advice for wrong owners under a bound.

import { type Membership, placeOf } from '../../given.ts';
import { ownersByDefinition, walkFrom } from '../definition.ts';
import { adviceOnHiddenPoint } from '../hidden-points.ts';
import { adviceOnTie } from '../tied-points.ts';
import { counted } from '../told.ts';

const MANY_KEYS = 20;
const THE_BOUND = 'Math.ceil(keys.length * percent / (100 * members.length))';
const WALK_ON =
  'Begin at the point of the key’s owner. Walk clockwise, one point at a time, and go on with the first point after the last. Check that the load of a member counts only the keys that it took.';

/** `owners` are wrong for at least one key. */
export function adviceOnBounded(
  membership: Membership,
  bound: number,
  keys: readonly string[],
  owners: readonly string[],
): string {
  if (String(owners) === String(ownersByDefinition(membership, keys))) {
    return (
      `Each key has its owner on the ring: none has walked on. Print your bound and your loads with console.log. The bound should be ${bound}: ${THE_BOUND}. ` +
      'A load counts the keys of a member, not of a point, and rises with each of them: `(loads.get(name) ?? 0) + 1`. Return the member at which the walk ends.'
    );
  }
  const walks = keys.map((key) => walkFrom(membership, key));
  const most = Math.max(...owners.map((name) => loadOf(name, owners)));
  if (most !== bound && firstWrong(walks, owners, most) < 0) {
    return `Your owners are those that a bound of ${most} gives. Print your bound with console.log. It should be ${bound}: ${THE_BOUND}. A member is full when its load is equal to the bound, or greater.`;
  }
  if (fitsSortedKeys(membership, bound, keys, owners)) {
    return 'Your owners are those that sorted keys get. Do not sort the keys: place them in the order of `keys`, and return their owners in that order.';
  }
  const at = firstWrong(walks, owners, bound);
  const [key = '', said = '', walk = []] = [keys[at], owners[at], walks[at]];
  const before = owners.slice(0, at);
  const right = walk.find((name) => loadOf(name, before) < bound);
  const met = walk.map((name) => `${name} (${counted(loadOf(name, before), 'key')})`);
  const cure =
    loadOf(said, before) >= bound
      ? 'Walk on in a loop until a member has room: the next point may be of a full member too, and the walk may need every point of the ring. Count each key for the member that takes it.'
      : (adviceOnTie(membership, key, right, said) ??
        [adviceOnHiddenPoint(membership, key, right), WALK_ON]
          .filter((advice) => advice !== undefined)
          .join(' '));
  return `The first wrong owner is that of ${key}. Its walk meets ${met.join(', ')}, so it ends at ${right}, and yours ends at ${said}. ${cure}`;
}

/** Whether the owners are right for keys that are sorted by text or by place. They may be in that order, or in the given one. */
function fitsSortedKeys(
  membership: Membership,
  bound: number,
  keys: readonly string[],
  owners: readonly string[],
): boolean {
  // The owners of a few keys may fit by chance.
  if (keys.length < MANY_KEYS) return false;
  const { bits } = membership;
  const byPlace = keys.toSorted((a, b) => placeOf(a, bits) - placeOf(b, bits));
  return [keys.toSorted(), byPlace].some((sorted) => {
    const walks = sorted.map((key) => walkFrom(membership, key));
    const reordered = sorted.map((key) => owners[keys.indexOf(key)] ?? '');
    return [owners, reordered].some((some) => firstWrong(walks, some, bound) < 0);
  });
}

/** The index of the first key whose owner is not the first on its walk that has room, or -1. */
function firstWrong(
  walks: readonly (readonly string[])[],
  owners: readonly string[],
  bound: number,
): number {
  return walks.findIndex((walk, at) => {
    const before = owners.slice(0, at);
    return owners[at] !== walk.find((name) => loadOf(name, before) < bound);
  });
}

function loadOf(member: string, owners: readonly string[]): number {
  return owners.filter((owner) => owner === member).length;
}
