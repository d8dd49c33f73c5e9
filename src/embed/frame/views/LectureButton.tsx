import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { IconButton } from '../../../ui';
import { useEmbedModel, useEmbedState } from '../embed-context';
import { openLecture } from '../lecture/open-lecture';
import { useShortcutNames } from '../playback/useShortcutNames';

/** Opens the lecture view, for readers without a keyboard. It's hidden in previews. */
export function LectureButton() {
  const embed = useEmbedModel();
  const label = useTexts(EMBED_TEXTS).lecture;
  const key = useShortcutNames()('lecture');
  if (useEmbedState(({ options }) => options.role === 'preview')) return null;
  return (
    <IconButton
      tip="above-end"
      className="embed__lecture"
      label={label}
      hint={key}
      icon={
        <svg width="16" height="16" viewBox="0 0 18 18" fill="none" stroke="currentColor" strokeWidth="1.6" aria-hidden>
          <path d="M1.5 2.8h15M3 2.8v8.7h12V2.8M9 11.5v2M5.8 16.2 9 13.5l3.2 2.7" />
        </svg>
      }
      onClick={() => openLecture(embed, false)}
    />
  );
}
