/** "What if?" on a slide. The instructor makes a move, or edits a log in a scenario, and the slide shows the result. */

import { useMemo, useState } from 'react';
import { withoutUsualTerms } from '../activities/editor/table-edits';
import { useLogAnswers } from '../activities/editor/useLogAnswers';
import { useTableEditor } from '../activities/editor/useTableEditor';
import { candidatesOf, tableOfFrame } from '../engine/log-questions';
import { compileScenario, type LogTable, parseLesson } from '../engine/scenario-text';
import { scenarioOfTable } from '../engine/scenario-text/from-run/print-scene';
import { upgradedTextOf } from '../engine/scenario-text/tables/print-table';
import { frameAt } from '../engine/trace/frame-at';
import type { Frame } from '../engine/trace/frame-types';
import { ANSWER_TEXTS, EDITOR_TEXTS, useTexts } from '../i18n';
import type { StagePart } from '../picture/stage/stage-view';
import { SERVER_MOVES } from '../steps/cluster-actions';
import { useAppState, useAppStore, useFrameSelector } from '../store';
import { ByHand } from '../views/by-hand/ByHand';
import type { HandOptions } from '../views/by-hand/hand-on-store';
import { LiveStage, type LiveStageProps } from '../views/LiveStage';
import { StageMenu, type StageMenuState } from '../views/StageMenu';
import { useSiteMenus } from '../views/useSiteMenus';
import { useLecturePermissions, useLectureState, useNarratedSlideStep } from './lecture-hooks';
import type { SlideStep } from './plan/lecture-plan';

/** The logs on the stage as a table. Null during playback, or if a table can't express the cluster's state. */
function usePausedTable(): LogTable | null {
  const { run, trace } = useAppState(({ session }) => session);
  const time = useAppState(({ playback }) => (playback.playing ? null : playback.time));
  return useMemo(() => {
    const table = time === null ? '' : tableOfFrame(frameAt(trace, time));
    if (typeof table === 'string') return null;
    const typed = time === 0 ? parseLesson(upgradedTextOf(run) ?? '') : null;
    return typed?.ok && typed.value.scenes.length === 1 ? typed.value.scenes[0].table : withoutUsualTerms(table);
  }, [run, trace, time]);
}

/** The length of the longest log, or null unless the cluster is being directed by hand. */
const longestHeldLog = ({ isByHand, servers }: Frame) =>
  isByHand ? Math.max(...servers.map(({ log }) => log.index)) : null;

/** The timers are held, and the logs and the votes are what a move changes. */
const partsHiddenByHand = ({ picture }: SlideStep): StagePart[] => [
  ...(picture?.without?.filter((part) => part === 'keys' || part === 'indexes') ?? []),
  ...(['timers', 'clock', 'tallies', 'values'] as const),
];

export function WhatIfStage(props: LiveStageProps<SlideStep>) {
  const store = useAppStore();
  const { improvised } = useLectureState();
  const allows = useLecturePermissions();
  const mayChange = allows('write');
  const sites = useSiteMenus(allows);
  const { run, picture } = useNarratedSlideStep();
  const [menu, setMenu] = useState<StageMenuState | null>(null);
  const task = useMemo(() => {
    const lesson = parseLesson(run.text ?? '');
    return lesson.ok ? lesson.value.scenes.flatMap(({ steps }) => steps).find(({ goal }) => goal) : undefined;
  }, [run.text]);
  const longest = useFrameSelector(longestHeldLog);
  const isTyped = useAppState(({ session }) => session.run.text !== undefined);
  const paused = usePausedTable();
  // Until the first move by hand, the logs of a typed scenario that isn't a puzzle are a table to edit.
  const editsTable = isTyped && task === undefined && longest === null;
  const table = editsTable ? paused : null;
  const hidesLogs = longest === null && picture?.without?.includes('logs');
  const hand: HandOptions = {
    allows: (id) => allows(id) && !((editsTable || hidesLogs) && id === 'write'),
    words: picture?.words,
    hasReads: task?.allows?.includes('read'),
  };
  const commands = { server: SERVER_MOVES.filter(allows), message: [] };
  const show = (next: LogTable) => {
    const compiled = compileScenario(scenarioOfTable(next, store.frame()));
    if (compiled.ok) store.openRun(compiled.value.run, compiled.value.end);
  };
  // Only the logs are editable here, because a click on a server selects it, as in every lecture.
  const editor = useTableEditor(mayChange ? table : null, show, { servers: false });
  const { view } = props;
  const entries =
    improvised && table !== null ? table.firstIndex - 1 + Math.max(...table.rows.map(({ log }) => log.length)) : null;
  const viewAt = (step: SlideStep) => ({
    ...(typeof view === 'function' ? view(step) : view),
    ...(entries !== null && { entries }),
    ...(longest !== null && { entries: longest + 1, without: partsHiddenByHand(step), subject: { heartbeats: true } }),
  });
  return (
    <>
      <LiveStage
        {...props}
        view={viewAt}
        onMenu={(target, anchor) => target.type === 'server' && setMenu({ target, anchor })}
        overlay={(layout, columns, marks) => (
          <>
            {editor.overlay(layout, columns)}
            <ByHand layout={layout} columns={columns} marks={marks} isPuzzle={task !== undefined} {...hand} />
            {sites.overlay(layout, columns, marks)}
          </>
        )}
      />
      {menu && <StageMenu state={menu} commands={commands} hand={hand} onClose={() => setMenu(null)} />}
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
  const words = useTexts(EDITOR_TEXTS).whatIf;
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
