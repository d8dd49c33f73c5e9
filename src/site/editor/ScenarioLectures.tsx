import { Fragment, useEffect } from 'react';
import { previewOf } from '../../activities/editor/preview';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { listedNames } from '../../presenting/lecture-copies';
import { getSavedLectureStore } from '../../presenting/saved-lectures';
import { holdsScenario, updateTiedSteps } from '../../presenting/scenario-ties';
import { historyState } from '../../store/address/url-writer';
import { useStoreSelector } from '../../ui';
import { BackToListLink } from '../shell/BackToListLink';
import { useBeforeLeaving } from './useBeforeLeaving';

interface ScenarioLecturesProps {
  /** The scenario's key, if it's saved. */
  readonly savedAs: string | undefined;
  /** The text that the picture shows, which lags behind typing. */
  readonly text: string;
  readonly hasError: boolean;
}

function update(key: string | undefined): void {
  if (key !== undefined) updateTiedSteps(key, (text) => previewOf(text).error === null);
}

/** Passes the scenario's changes on to the lectures that hold it, names them, and leads back to the one it came from. */
export function ScenarioLectures({ savedAs, text, hasError }: ScenarioLecturesProps) {
  const texts = useTexts(EDITOR_TEXTS);
  const words = texts.lectures;
  const all = useStoreSelector(getSavedLectureStore());
  // biome-ignore lint/correctness/useExhaustiveDependencies: a text that the picture shows has already been compiled.
  useEffect(() => update(savedAs), [savedAs, text]);
  useEffect(() => () => update(savedAs), [savedAs]);
  useBeforeLeaving(() => update(savedAs));
  const lectures = listedNames(all, texts).map((name, i) => ({ ...all[i], name: words.name(name) }));
  const holders = lectures.filter(({ lecture }) => savedAs !== undefined && holdsScenario(lecture, savedAs));
  const origin = lectures.find(({ id }) => id === historyState().fromLecture);
  if (holders.length === 0 && origin === undefined) return null;
  return (
    <div className="story-editor__lectures wrap">
      {origin && <BackToListLink href={`#teach=${origin.id}`}>{words.back}</BackToListLink>}
      {holders.length > 0 && (
        <p className="quiet">
          {hasError ? words.waiting : words.updated}
          {holders.map(({ id, name }, i) => (
            <Fragment key={id}>
              {i > 0 && words.separator}
              <a href={`#teach=${id}`}>{name}</a>
            </Fragment>
          ))}
        </p>
      )}
    </div>
  );
}
