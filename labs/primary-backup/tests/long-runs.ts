// The limits of scenes that wait for minutes, or have many nodes.

/** A node that gives up after 10, 30 or 60 seconds has done so by then. */
export const OVER_A_MINUTE_MS = 62_000;

/** The budget of such a scene. In right code, each node may have a timer that ticks every few milliseconds. */
export const MANY_EVENTS = 600_000;
