import { Database } from '../given.ts';

/** End each statement with this.finish or this.abort. A statement waits for as long as you call neither. */
export class LockingDatabase extends Database {
  override onRead(transaction: string, key: string): void {
    // Part C, step 1: finish with the list of the key. Step 2: take a shared lock first.
  }

  override onAppend(transaction: string, key: string): void {
    // Step 2: take an exclusive lock. Step 3: before any wait, look for a cycle of waits.
  }

  override onCommit(transaction: string): void {
    // Apply the appends, free the locks, and let waiting statements go on.
  }

  override onRollback(transaction: string): void {
    // Drop the appends, and free the locks.
  }
}
