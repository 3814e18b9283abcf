import type { GameView } from '../../live/protocol.ts';

const WORDS = { open: 'So far', won: 'Won', lost: 'Lost' };

/** The goal of the game that the reader plays by hand, and the score at the end of the fork. A goal speaks to the player, so a page that follows has only the score. */
export function GameNote({
  game: { goal, state, say },
  isPlayer,
}: {
  readonly game: GameView;
  readonly isPlayer: boolean;
}) {
  return (
    <div class={`live-note ${state === 'lost' ? 'problem' : 'word'}`} role="status">
      <p>
        {isPlayer ? goal : 'The presenter plays.'} <b>{WORDS[state]}:</b> {say}
      </p>
    </div>
  );
}
