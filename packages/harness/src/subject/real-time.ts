// Trusted nodes run with the real globals. With the real clock, a lease never expires in a run, and its test passes for nothing.

import { Node } from '@netsplit/simulator';
import { warnOnce } from '@netsplit/simulator/parts';

const REAL_CALL =
  /(?<![.\w])(Date\.now|Temporal\.Now\.\w+|performance\.now|new Date(?=\(\))|Math\.random|setTimeout|setInterval)\(/;

const COMMENTS = /\/\*[^]*?\*\/|(?<!:)\/\/.*/g;

function replacementOf(call: string): string {
  if (call === 'Math.random') return 'this.random';
  return call.startsWith('set') ? 'this.setTimer()' : 'this.now()';
}

/** Reads the text of a class and of its base classes, so it misses the calls of other functions. */
export function warnOfRealTime(NodeClass: unknown): void {
  for (
    let one = NodeClass;
    typeof one === 'function' && one !== Node;
    one = Object.getPrototypeOf(one)
  ) {
    const call = REAL_CALL.exec(String(one).replaceAll(COMMENTS, ''))?.[1];
    if (call === undefined) continue;
    warnOnce(
      `${one.name || 'a node'} calls ${call}(), which the simulation does not control: use ${replacementOf(call)}`,
    );
  }
}
