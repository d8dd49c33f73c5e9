import { LECTURE_TEXTS, useTexts } from '../../i18n';
import { useAppState } from '../../player/store';

export interface OpenAsLectureLinkProps {
  /** The address of the lecture, at the current cue. */
  readonly address: string;
}

/** On large windows: a link that opens the chapter as a lecture. */
export function OpenAsLectureLink({ address }: OpenAsLectureLinkProps) {
  const words = useTexts(LECTURE_TEXTS);
  const { keyName } = useTexts();
  const hasKey = useAppState((state) => state.settings.shortcuts);
  return (
    <div className="try lecture-offer">
      <div>
        <h2>{words.offer}</h2>
        <p>{words.offerAbout}</p>
      </div>
      <a className="button" href={address}>
        {words.offerOpen}
        {hasKey ? <kbd className="key">{keyName('s')}</kbd> : null}
      </a>
    </div>
  );
}
