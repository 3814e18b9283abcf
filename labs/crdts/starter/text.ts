import {
  type Edit,
  playSession,
  type SessionResult,
  type SessionStep,
  TextEditor,
  type TextType,
} from '../given.ts';

/** Replace `unknown` by your document: the name of the replica, and a tree of characters that refer to each other by id. */
type Document = unknown;

/** Replace `unknown` by your change: the inserted and the removed characters of one edit. */
type Change = unknown;

class SharedText implements TextType<Document, Change> {
  empty(replica: string): Document {
    throw new Error('Part E, step 1: return a document whose tree has only an invisible root');
  }

  edit(document: Document, edit: Edit): Change {
    throw new Error('Part E, step 1: turn the positions into ids, apply the change, and return it');
  }

  apply(document: Document, change: Change): void {
    throw new Error('Part E, step 1: put new characters into the tree, and mark removed ones');
  }

  text(document: Document): string {
    throw new Error('Part E, step 1: return the visible characters in the order of the tree');
  }
}

export class Editor extends TextEditor<Document, Change> {
  override type(): SharedText {
    return new SharedText();
  }
}

export function textSession(steps: readonly SessionStep[]): SessionResult {
  return playSession(new SharedText(), steps);
}
