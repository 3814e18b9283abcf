import { caveatOf, chapterAt, chaptersOf, type StorySentence } from '../model/story.ts';
import type { Session } from './session.ts';

const TOLD_AT = 'told at #';

/** The story of a scenario: its sentence at the cursor, and buttons to the sentences before and after. */
export function StoryBar({ session }: { readonly session: Session }) {
  const story = session.story.value;
  if (story.length === 0) return null;
  const here = session.event.value?.n ?? 0;
  const { say, about, number, of, previous, next } = chapterAt(story, here);
  const whose = session.classroom.isFollowing.value ? 'the presenter’s' : 'your';
  const caveat = caveatOf(session.model.value?.trace.header ?? {}, whose);
  return (
    <aside class="story" aria-label="The story">
      <b class="story-place">
        {number}/{of}
      </b>
      <div class="said">
        <p role="status">
          {say}{' '}
          {about !== undefined && about !== here && (
            <button type="button" class="quiet" onClick={() => session.seekNumber(about)}>
              {TOLD_AT}
              {about}
            </button>
          )}
        </p>
        <Room story={story} />
        {caveat !== undefined && <small>{caveat}</small>}
      </div>
      <button
        type="button"
        disabled={previous === undefined}
        onClick={() => previous !== undefined && session.seekNumber(previous)}
      >
        Back
      </button>
      <button
        type="button"
        class="main"
        disabled={next === undefined}
        onClick={() => next !== undefined && session.seekNumber(next)}
      >
        {next === undefined ? 'The end' : 'Next'}
      </button>
    </aside>
  );
}

/** All texts of a story, invisible and on top of each other. They keep the bar as high as the longest, so that nothing moves. */
function Room({ story }: { readonly story: readonly StorySentence[] }) {
  return chaptersOf(story).map((text) => (
    <p key={text} class="room" aria-hidden="true">
      {text} <span class="quiet">{TOLD_AT}000</span>
    </p>
  ));
}
