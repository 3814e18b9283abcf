// Tells from the text after a local edit which step of that edit went wrong.

import type { Edit } from '../../given.ts';

/** Each character of a session is unique. `hasTombstones` says whether the replica has got a remove before this edit. */
export function causeOfWrongEdit(
  before: string,
  { at, remove, insert }: Edit,
  text: string,
  hasTombstones: boolean,
): string {
  const only = (whole: string, among: string): string =>
    whole
      .split('')
      .filter((one) => among.includes(one))
      .join('');
  const kept = before.slice(0, at) + before.slice(at + remove);
  const positions = /[\uD800-\uDFFF]/.test(before)
    ? ". Positions count UTF-16 units, so an emoji takes two: split('') gives these units, and for … of does not"
    : '';
  const visible = hasTombstones ? '. A position counts only visible characters' : '';
  if (insert.split('').some((one) => !text.includes(one)))
    return 'An inserted character is missing. Check that each character gets an id that no other has, that the edit puts it into the tree, and that the walk reaches it';
  if (text.split('').some((one, index) => text.indexOf(one) !== index))
    return 'A character is there twice. Check that the edit puts each one into the tree once, and that the walk visits it once';
  if (text.split('').some((one) => !(before + insert).includes(one)))
    return 'The text has a character that was not there, and that this edit does not insert. The method text leaves out the root and all tombstones';
  const old = only(text, before);
  if (old.length !== kept.length || only(old, kept) !== old)
    return remove === 0
      ? 'An old character is gone, although the edit removes nothing. Check that a new character takes neither the id of another one nor its place among the children'
      : `The edit has to remove exactly "${before.slice(at, at + remove)}". Check that it marks the characters from \`at\` to just before \`at + remove\`, and that the method text leaves out marked ones. If the edit calls apply, that must not take a remove for a copy of an earlier change with the same counter${visible}${positions}`;
  if (old !== kept)
    return 'The old characters have changed their order. An edit only adds leaves to the tree, and a walk must not change the tree';
  if (only(text, insert) !== insert)
    return 'The inserted characters are in the wrong order. Each one after the first becomes the right child of the one before it. As siblings, they would stand in the order of their ids';
  const tombstones =
    hasTombstones || remove > 0 ? '. Tombstones count as children, and as next characters' : '';
  return `The insert is in the wrong place. It becomes the right child of the character at \`at - 1\`, or of the root, only if that has no right child. Otherwise it becomes the left child of the next character in the walk${tombstones}${visible}${positions}`;
}
