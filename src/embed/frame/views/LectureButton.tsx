import { useEffect, useRef } from 'react';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { elementScale } from '../../../ui/css-zoom-rect-patch';
import { useEmbedModel, useEmbedState } from '../embed-context';
import { openLecture } from '../lecture/open-lecture';
import { useShortcutNames } from '../playback/useShortcutNames';

/** The button's distance from the edges of the stage, in pixels. */
const INSET = 6;

/** Puts the button into a corner of the stage where it covers no server, if there is such a corner. */
function moveAside(button: HTMLElement, embed: Element): void {
  button.style.translate = '';
  const stage = embed.querySelector('.embed__stage')?.getBoundingClientRect();
  if (stage === undefined) return;
  const { left, right, top, bottom } = button.getBoundingClientRect();
  const marks = [...embed.querySelectorAll('.server > .hit, .server text, .server .badge-shape')].map((mark) =>
    mark.getBoundingClientRect(),
  );
  const isFree = ([x, y]: readonly [number, number]) =>
    marks.every((m) => m.left >= right + x || m.right <= left + x || m.top >= bottom + y || m.bottom <= top + y);
  const zoom = elementScale(button);
  const inset = INSET * zoom;
  const corners = [stage.right - inset - right, stage.left + inset - left].flatMap((x) =>
    [stage.top + inset - top, stage.bottom - inset - bottom].map((y) => [x, y] as const),
  );
  const [x, y] = corners.find(isFree) ?? corners[0];
  button.style.translate = `${x / zoom}px ${y / zoom}px`;
}

/**
 * Opens the lecture view, for readers without a keyboard. It's hidden in prediction challenges, levels, previews, and
 * embeds without controls.
 */
export function LectureButton() {
  const embed = useEmbedModel();
  const label = useTexts(EMBED_TEXTS).lecture;
  const key = useShortcutNames()('lecture');
  const isOffered = useEmbedState(
    ({ options, exercisePlayer }) =>
      exercisePlayer === null && options.role !== 'preview' && options.controls !== 'none',
  );
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const own = button.current;
    const around = own?.parentElement;
    if (!isOffered || !own || !around) return;
    const place = () => moveAside(own, around);
    // The pointer may already be over the embed.
    if (around.matches(':hover')) place();
    around.addEventListener('pointerenter', place);
    own.addEventListener('focus', place);
    return () => {
      around.removeEventListener('pointerenter', place);
      own.removeEventListener('focus', place);
    };
  }, [isOffered]);
  if (!isOffered) return null;
  return (
    <button
      ref={button}
      type="button"
      className="embed__lecture"
      aria-label={label}
      title={key === undefined ? label : `${label} (${key})`}
      onClick={() => openLecture(embed, false)}
    >
      <svg width="18" height="18" viewBox="0 0 18 18" fill="none" stroke="currentColor" strokeWidth="1.6" aria-hidden>
        <path d="M1.5 2.8h15M3 2.8v8.7h12V2.8M9 11.5v2M5.8 16.2 9 13.5l3.2 2.7" />
      </svg>
    </button>
  );
}
