// Limits of real time also pass while the process stands still: it is stopped, the laptop sleeps, or others have the processor.

/** Work that is overdue in so many attempts counts as it is: an endless loop may get little processor time, too. */
const MOST_ATTEMPTS = 3;
/** This much processor time shows a loop, however much a busy machine has lengthened the limit. */
const ENOUGH_CPU_MS = 1000;

/** How many guarded calls of this thread were overdue, by their reason. */
const overdue = { paused: 0, busy: 0 };

/** The processor time that this thread has taken. Other threads may run other tests meanwhile. */
export function cpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

/** Counts a guarded call that took longer than its limit. If it took little processor time, the process was paused. */
export function countOverdue(limitMs: number, usedCpuMs: number): void {
  if (usedCpuMs < Math.min(limitMs / 2, ENOUGH_CPU_MS)) overdue.paused += 1;
  else overdue.busy += 1;
}

/**
 * Does work that makes guarded calls, and does it again if only a pause made a call overdue. The whole work is repeated, because a
 * stopped call cannot go on.
 */
export async function repeatIfPaused<Result>(
  work: () => Result | Promise<Result>,
): Promise<Result> {
  for (let attempt = 1; attempt < MOST_ATTEMPTS; attempt++) {
    const { paused, busy } = overdue;
    const wasPaused = (): boolean => overdue.paused > paused && overdue.busy === busy;
    try {
      const result = await work();
      if (!wasPaused()) return result;
    } catch (thrown) {
      if (!wasPaused()) throw thrown;
    }
  }
  return work();
}
