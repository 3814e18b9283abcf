// How soon after its timer was set a server may stand for election.

import { ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../given.ts';

/** A server that counts ticks, or syncs late, may seem to be early by a little. */
export const TOO_EARLY_MS = ELECTION_TIMEOUT_MIN_MS - HEARTBEAT_MS;
