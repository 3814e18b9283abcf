const MB = 1024 * 1024;

/** The bounds of a real cluster. `docs/guides/student/for-real.md` lists them for users. */
export const LIMITS = {
  processes: 100,
  frameBytes: 16 * MB,
  /** Messages from one node to another that the receiver has not handled yet. */
  linkMessages: 1000,
  /** The bytes of these messages, and the bytes that a node has not been able to send yet. */
  queuedBytes: 32 * MB,
  /** The time between two pings of the proxy. */
  heartbeatMs: 1000,
  /** A connection ends after so many heartbeats without a sign of life. A count, so that a laptop may sleep. */
  silentBeats: 30,
  /** A node that is killed after so many may have hung. Most runs are shorter than `silentBeats`. */
  suspectBeats: 5,
  /** Frames, events and messages of one node between two heartbeats. */
  workPerBeat: 200_000,
  /** Connections to one port that have not sent a valid request yet. */
  waitingConnections: 256,
  /** The time that such a connection may take. */
  requestMs: 30_000,
  /** HTTP requests that wait for the cluster. */
  openRequests: 256,
  bodyBytes: 64 * 1024,
  /** The time that a client waits for a node's answer. */
  answerMs: 5000,
  plannedFaults: 10_000,
  /** The trace ends at this size, and the run goes on. */
  traceBytes: 64 * MB,
  /** The run ends when the acts that the checks need have this size as JSON. */
  historyBytes: 128 * MB,
  /** The latest messages, with which the rules explain a violation. */
  messageBytes: 32 * MB,
};

export type Limits = Readonly<typeof LIMITS>;
