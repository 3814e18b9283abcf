// Scenes that begin long after time 0. A timer that is set to a point in time fires much too late in them.

export const LATE_START_MS = 10_000;

export const DELAY_NOT_TIME =
  'setTimer takes a delay from now, not a point in time: do not add now() to it. The delay must not depend on how long the node has run.';
