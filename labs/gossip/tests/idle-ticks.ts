// Right code may have one timer that always runs. The event limits of large clusters leave room for it.

import { CYCLE_MS } from '../given.ts';

/** The handout lets such a timer fire every 50 ms. */
export const TICKS_PER_CYCLE = CYCLE_MS / 50;
