import type { Bookmark } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { BOOKMARK_TEXTS, useTexts } from '../../i18n';
import { type TimeAxis, timeToX } from '../../picture/timeline/time-axis';
import type { TimelineLayout } from '../../picture/timeline/timeline-lanes';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { titleOfBookmark } from './bookmark-edits';
import './bookmarks.css';

interface BookmarkFlagsProps {
  readonly bookmarks: readonly Bookmark[];
  readonly axis: TimeAxis;
  readonly layout: TimelineLayout;
}

/** The outline of a numbered flag, with its pole at the left edge. */
const FLAG = 'M5 21V1H19V13H5';

const timeOf = (frame: Frame) => frame.time;

/** The flags for the current run's bookmarks. */
export function BookmarkFlags(props: Omit<BookmarkFlagsProps, 'bookmarks'>) {
  const bookmarks = useAppState((state) => state.session.run.bookmarks);
  return bookmarks === undefined ? null : <BookmarkFlagList {...props} bookmarks={bookmarks} />;
}

/** Shows bookmarks as flags on the timeline that jump to their times. Flags outside the visible range are left out. */
function BookmarkFlagList({ bookmarks, axis, layout }: BookmarkFlagsProps) {
  const store = useAppStore();
  const words = useTexts(BOOKMARK_TEXTS);
  const time = useFrameSelector(timeOf);
  const top = (layout.lanes.at(-1) ?? 0) + (layout.lanes.length === 0 ? layout.scrubber - 28 : 5);
  return (
    <ul className="bookmark-marks" aria-label={words.marks}>
      {bookmarks.map((bookmark, i) => {
        const { at } = bookmark;
        const x = timeToX(axis, at);
        if (at < axis.from || at > axis.to) return null;
        const label = words.go(words.name(titleOfBookmark(bookmark), i + 1), at);
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: bookmarks have no other identity.
          <li key={i}>
            <button
              type="button"
              className="bookmark-mark"
              style={{ left: x, top }}
              aria-label={label}
              aria-current={at === time ? 'true' : undefined}
              title={label}
              onPointerDown={(event) => event.stopPropagation()}
              onClick={() => store.pauseAt(at)}
            >
              <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true">
                <path d={FLAG} />
                <text x="12" y="11">
                  {i + 1}
                </text>
              </svg>
            </button>
          </li>
        );
      })}
    </ul>
  );
}
