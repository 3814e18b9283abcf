import type { Piece } from './piece.ts';
import { isBlackboardReceipt } from './platforms/blackboard.ts';
import { isCanvasName } from './platforms/canvas.ts';

/** Explains a hand-in whose only file was written by a platform or by `netsplit submit`, and holds no code. */
export function whyNoUpload(pieces: readonly Piece[]): string | undefined {
  const [{ name } = { name: '' }, other] = pieces;
  if (other !== undefined) return undefined;
  if (isBlackboardReceipt(name))
    return 'No file was attached. The attempt on Blackboard may have a text or a comment.';
  if (isCanvasName(name) && /_(text|link)\.html$/.test(name))
    return 'No file was attached: the submission on Canvas is a text or a link.';
  if (name === 'onlinetext.html')
    return 'No file was attached: the submission on Moodle is a text.';
  return name.endsWith('.receipt.json')
    ? 'Only the receipt was handed in. The code is in the archive that `npx netsplit submit` wrote beside it.'
    : undefined;
}
