import { Database } from '../given.ts';

export class SnapshotDatabase extends Database {
  override onRead(transaction: string, key: string): void {
    // Part C, step 4: read the version that was the latest at the transaction's first statement.
  }

  override onAppend(transaction: string, key: string): void {
    // Keep the new list where only this transaction sees it.
  }

  override onCommit(transaction: string): void {
    // Step 5: the first committer wins. Then add a version to each key that was appended to.
  }

  override onRollback(transaction: string): void {
    // Forget the transaction, and call this.abort.
  }
}
