// A helper object may keep a reference to its node, in order to send and to set timers. That is the only
// cycle that a state may have. A pass over a node's fields stops there.

let owner: object | undefined;

/** Names the node whose fields a pass is about to visit. `undefined` ends the pass. */
export function setOwner(node: object | undefined): void {
  owner = node;
}

export function isOwner(value: object): boolean {
  return value === owner;
}
