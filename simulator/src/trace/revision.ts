/**
 * The revision of the simulator's rules, which each trace names. It rises when a correction changes the run of some seed.
 *
 * 1. Traces without a revision.
 * 2. In a crash with `disk: 'reordered'`, no write overtakes a slow sync.
 */
export const SIMULATOR_REVISION = 2;
