// Edits of the reference of paxos that several test files use.

import type { Edit } from './edited-reference.ts';

/** A leader gives each copy of a request a slot. That is allowed. */
export const EACH_COPY_TAKES_A_SLOT: Edit = ['replica.ts', '!this.isUnderWay(request)', 'true'];
