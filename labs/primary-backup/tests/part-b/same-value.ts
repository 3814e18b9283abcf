// Compares a long value before and after a fail-over, and names only its first difference.

import { answerTo, get } from '../clients.ts';
import type { Service } from '../service.ts';

/** Reads a key, and fails unless it holds what `primary` answered before it crashed. Each write is a word of its own. */
export async function expectSameValue(
  cluster: Service,
  key: string,
  before: string,
  primary: string,
): Promise<void> {
  const asked = cluster.request('c1', get(key));
  const after = await answerTo(cluster, asked, `: ${primary} has crashed`);
  if (after === before) return;
  const [had, has] = [before.split(' '), String(after).split(' ')];
  const at = [...had, ''].findIndex((word, index) => word !== has[index]);
  const [old = '', now = ''] = [had[at], has[at]];
  const wrong = `${key} has another value since ${primary} crashed`;
  const twice = has.find((word, index) => word !== '' && has.indexOf(word) < index);
  if (twice !== undefined) {
    const advice =
      'The backup has performed a command twice. A forwarded command may arrive again, also after later ones: tell a copy by its number, as the primary does. If it came again under a new number, look at the primary: it has to take the confirmed command out of its queue, and no other.';
    const again = cluster.outputs('stored').find(
      ({ data }) =>
        String(data?.value)
          .split(' ')
          .filter((word) => word === twice).length > 1,
    );
    cluster.expect(false, `${wrong}: it holds the append '${twice}' twice`, again ?? asked, advice);
  }
  const lost = had.length > 1 ? had.find((word) => word !== '' && !has.includes(word)) : undefined;
  if (lost !== undefined) {
    const advice =
      'The backup has missed a command. The primary sends each command until the backup confirms that very one, and the backup confirms only what it has performed. The primary then performs and answers the confirmed command, and no other one of its queue.';
    cluster.expect(false, `${wrong}: the append '${lost}' is missing`, asked, advice);
  }
  cluster.expect(
    false,
    `${wrong}: word ${at + 1} of that value is '${now}', and was '${old}' before`,
    asked,
  );
}
