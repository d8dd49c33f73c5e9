/** "What if?" on a slide. The instructor makes a move, or edits a log in a scenario, and the slide shows the result. */

import { useMemo } from 'react';
import { withoutUsualTerms } from '../activities/example/table-edits';
import { useLogAnswers } from '../activities/example/useLogAnswers';
import { useTableEditor } from '../activities/example/useTableEditor';
import { candidatesOf, tableOfFrame } from '../engine/log-questions';
import { compileScenario, type LogTable, parseLesson } from '../engine/scenario-text';
import { frameAt } from '../engine/trace/frame-at';
import { ANSWER_TEXTS, EXAMPLE_TEXTS, useTexts } from '../i18n';
import { useAppState, useAppStore } from '../store';
import { LiveStage, type LiveStageProps } from '../views/LiveStage';
import { useSiteMenus } from '../views/useSiteMenus';
import { useLecturePermissions, useLectureState } from './lecture-hooks';
import type { SlideStep } from './plan/lecture-plan';
import { useSlideBoard } from './useSlideBoard';
import { textOfEdit } from './what-if/text-of-edit';

/** The logs on the stage as a table. Null during playback, or if a table can't express the cluster's state. */
function usePausedTable(): LogTable | null {
  const { run, trace } = useAppState(({ session }) => session);
  const time = useAppState(({ playback }) => (playback.playing ? null : playback.time));
  return useMemo(() => {
    const table = time === null ? '' : tableOfFrame(frameAt(trace, time));
    if (typeof table === 'string') return null;
    const typed = time === 0 ? parseLesson(run.text ?? '') : null;
    return typed?.ok && typed.value.scenes.length === 1 ? typed.value.scenes[0].table : withoutUsualTerms(table);
  }, [run, trace, time]);
}

export function WhatIfStage(props: LiveStageProps<SlideStep>) {
  const store = useAppStore();
  const { improvised } = useLectureState();
  const allows = useLecturePermissions();
  const mayChange = allows('write');
  const board = useSlideBoard(mayChange && allows('expireTimer'));
  const sites = useSiteMenus(allows);
  const paused = usePausedTable();
  const table = board.editsTable ? paused : null;
  const show = (next: LogTable) => {
    const compiled = compileScenario(textOfEdit(next, store.frame(), store.getState().session.run.config.sites));
    if (compiled.ok) store.openRun(compiled.value.run, compiled.value.tableAt);
  };
  // Only the logs are editable here, because a click on a server selects it, as in every lecture.
  const editor = useTableEditor(mayChange ? table : null, show, { servers: false });
  const { view } = props;
  const entries =
    improvised && table !== null ? table.firstIndex - 1 + Math.max(...table.rows.map(({ log }) => log.length)) : null;
  const viewAt = (step: SlideStep) => ({
    ...(typeof view === 'function' ? view(step) : view),
    ...(entries !== null && { entries }),
    ...board.view,
  });
  return (
    <>
      <LiveStage
        {...props}
        view={viewAt}
        overlay={(layout, columns, marks) => (
          <>
            {editor.overlay(layout, columns)}
            {board.overlay(layout, columns, marks)}
            {sites.overlay(layout, columns, marks)}
          </>
        )}
      />
      {board.words}
      {editor.menu}
      {sites.menu}
    </>
  );
}

/**
 * Says whether the edited logs are possible, who can win an election, and which entries are safe, briefly enough to fit
 * on a slide.
 */
export function WhatIfAnswers() {
  const texts = useTexts(ANSWER_TEXTS);
  const words = useTexts(EXAMPLE_TEXTS).whatIf;
  const table = usePausedTable();
  const search = useLogAnswers(table);
  if (table === null) return null;
  const answers = search?.phase === 'done' ? search.answers : null;
  const winners = candidatesOf(table).flatMap(({ name, canWin }) => (canWin ? name : []));
  const fates = (['safe', 'open', 'doomed'] as const).flatMap((fate) => {
    const entries = answers?.entries.filter((entry) => entry.fate === fate) ?? [];
    return entries.length === 0
      ? []
      : fate === 'safe'
        ? words.safe(entries[entries.length - 1].index)
        : words[fate](entries);
  });
  const isImpossible = answers !== null && answers.possible.answer !== 'yes';
  const rest = isImpossible ? [texts.questions.possible, texts.possibility(answers.possible)] : fates;
  return <p>{[words.winners(winners), ...rest, words.leadsBack].join(' ')}</p>;
}
