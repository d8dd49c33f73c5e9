import { useEffect } from 'react';
import { saveWatched } from '../../activities/progress/practice-record';
import { useRulePath } from '../../activities/progress/useRulePath';
import { ruleOfExercise } from '../../content/practice-rules';
import { FAILURE_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { originOfRule } from '../../store/route';
import { Icon } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';

/** The links of an example from Practice. Until it plays, the caption says what to watch. */
export function ExampleHeading({ id }: { readonly id: string }) {
  const store = useAppStore();
  const watch = useTexts(FAILURE_TEXTS).examples[id] ?? null;
  const key = `story/${id}`;
  const path = useRulePath(key, originOfRule(ruleOfExercise(key)?.id ?? 'raft'))!;
  const isNarrow = usePageLayout().form === 'narrow';
  const isAtStart = useAppState(({ playback }) => playback.time === 0 && !playback.playing);
  const isWatched = useAppState(({ playback: { climax, time } }) => climax !== null && time >= climax.at);
  useEffect(() => store.setTask(isAtStart ? watch : null), [store, isAtStart, watch]);
  useEffect(() => void (isWatched && saveWatched(key)), [isWatched, key]);
  return (
    <>
      <a className="button head__back" href={path.skip.address} aria-label={path.skip.label}>
        <Icon name="previous" />
        {!isNarrow && path.skip.label}
      </a>
      <a className="button head__back head__next" href={path.end.address}>
        <span>{path.end.label}</span>
      </a>
    </>
  );
}
