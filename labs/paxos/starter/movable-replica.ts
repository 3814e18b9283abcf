import { Replica } from './replica.ts';

/** Part D: your replica of part B. The members of its log change. */
export class MovableReplica extends Replica {
  // Step 1: which replicas are the members? Where does your replica of part B ask for a majority?

  override onStart(): void {
    // At first: replicasOf([this.id, ...this.peers]).slice(0, FIRST_MEMBERS)
    super.onStart();
  }
}
