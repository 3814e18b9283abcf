/**
 * When the text that grows the tree is broadcast. A node may ask its neighbours for their texts at its start. If the first text
 * were there by then, it would come twice by one link, and a right node would prune that link.
 */
export const FIRST_TEXT_AT_MS = 1000;
