// The lottery of a double spend. Its name decides it: neither the seed nor the miners have a say.

import { digestOf } from '../../given.ts';

/** From this far behind, an attacker with q = 0.3 has a chance of 1 in 900. */
const GIVES_UP_AT = 8;

export interface Lottery {
  /** The finder of each block. m1 stands for the honest miners, and m2 is the attacker. */
  readonly finders: readonly ('m1' | 'm2')[];
  readonly drawsLevel: boolean;
}

/** Draws blocks until the honest miners have z, and the attacker has drawn level or given up. */
export function drawLottery(q: number, z: number, name: string): Lottery {
  const finders: ('m1' | 'm2')[] = [];
  let [honest, secret] = [0, 0];
  while (honest < z || (secret < honest && honest - secret < GIVES_UP_AT)) {
    const lot = (parseInt(digestOf([name, honest + secret]).slice(1), 36) % 1e6) / 1e6;
    finders.push(lot < q ? 'm2' : 'm1');
    if (lot < q) secret += 1;
    else honest += 1;
  }
  return { finders, drawsLevel: secret >= honest };
}

/** The races of test E8. */
export function fixedLotteries(): readonly Lottery[] {
  return Array.from({ length: 100 }, (_, run) => drawLottery(0.3, 3, `race ${run}`));
}
