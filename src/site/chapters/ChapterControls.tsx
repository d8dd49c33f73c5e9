import { useTexts } from '../../i18n';
import { Icon, IconButton, UnstyledButton } from '../../ui';
import type { ChapterKeyHandlers } from './chapter-keys-and-swipes';

interface ControlsProps {
  readonly index: number;
  readonly count: number;
  readonly keys: ChapterKeyHandlers;
  /** What the next step does; null: nothing in particular. */
  readonly label: string | null;
  readonly onAgain: () => void;
  /** On phones: in the footer, with the link to the sandbox between the two buttons. */
  readonly narrow?: boolean;
}

/** Back and Next at fixed positions. */
export function ChapterControls({ index, count, keys, label, onAgain, narrow = false }: ControlsProps) {
  const texts = useTexts().pages.story;
  const next = label ?? (index + 1 < count ? texts.next : keys.isLast ? texts.finish : texts.nextChapter);
  return (
    <fieldset className={`controls${narrow ? ' controls--narrow' : ''}`} aria-label={texts.controls}>
      <UnstyledButton className="button controls__back" disabled={index === 0} onClick={keys.back}>
        <Icon name="previous" />
        <span>{texts.back}</span>
      </UnstyledButton>
      {narrow ? (
        <button type="button" className="button controls__hand" onClick={() => keys.takeOver()}>
          <Icon name="hand" size={20} />
          <span>{texts.takeOver}</span>
        </button>
      ) : null}
      <button type="button" className="button button--primary controls__next" onClick={keys.next}>
        <span>{next}</span>
        <Icon name="next" />
      </button>
      <IconButton
        icon={<Icon name="again" />}
        tip="above-end"
        label={texts.again}
        disabled={index === 0}
        onClick={onAgain}
      />
    </fieldset>
  );
}
