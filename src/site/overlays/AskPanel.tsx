/** Checks the paused sandbox's logs: whether they're possible, who can win an election, and which entries are safe. */
import { useMemo, useState } from 'react';
import { LogQuestions } from '../../activities/editor/LogQuestions';
import { impossibilityIn, useLogAnswers, useStoryAnswers } from '../../activities/editor/useLogAnswers';
import { hasCutLink, tableOfFrame } from '../../engine/log-questions';
import { startingTableOf } from '../../engine/log-questions/impossible-start';
import { scenarioOfTable } from '../../engine/scenario-text/from-run/print-scene';
import type { Run } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { StepSubject } from '../../engine/trace/step-subject';
import { ANSWER_TEXTS, EDITOR_TEXTS, useTexts } from '../../i18n';
import { Stage } from '../../picture/stage/Stage';
import { useAppState, useAppStore } from '../../store';
import { navigate } from '../../store/address/url-writer';
import { editorAddress } from '../../store/route';
import { Button, Icon } from '../../ui';

export function AskPanel() {
  const store = useAppStore();
  const words = useTexts(EDITOR_TEXTS).answers;
  const { playing, time } = useAppState(({ playback }) => playback);
  const revision = useAppState(({ session }) => session.revision);
  if (!playing) return <PausedCluster key={`${revision} ${time}`} time={time} />;
  return (
    <Button icon={<Icon name="pause" />} onClick={store.pause}>
      {words.pause}
    </Button>
  );
}

const ROW_HEIGHT = 46;

function PausedCluster({ time }: { readonly time: number }) {
  const { stage } = useTexts();
  const { notApplicable, cutsIgnored } = useTexts(ANSWER_TEXTS);
  const words = useTexts(EDITOR_TEXTS).answers;
  const trace = useAppState(({ session }) => session.trace);
  const frame = useMemo(() => frameAt(trace, time), [trace, time]);
  const table = useMemo(() => tableOfFrame(frame), [frame]);
  const run = trace.run as Run;
  const start = useMemo(() => (typeof table === 'string' ? null : startingTableOf(run)), [table, run]);
  const search = useStoryAnswers(typeof table === 'string' ? null : table, run, time, useLogAnswers(start));
  const [pointed, setPointed] = useState<StepSubject | null>(null);
  if (typeof table === 'string') return <p>{notApplicable[table]}</p>;
  const entries = table.firstIndex - 1 + Math.max(...table.rows.map(({ log }) => log.length));
  const subject = pointed ?? { cells: impossibilityIn(search)?.cells };
  const without = ['messages', 'tallies', 'timers', 'client', 'values', 'verdicts'] as const;
  return (
    <div className="sections">
      <div style={{ height: ROW_HEIGHT * table.rows.length + 20 }} inert>
        <Stage trace={trace} time={time} texts={stage} view={{ arrangement: 'rows', subject, entries, without }} />
      </div>
      {hasCutLink(frame) ? <p>{cutsIgnored}</p> : null}
      {search === null ? null : (
        <LogQuestions
          table={table}
          search={search}
          onPoint={setPointed}
          onPlay={(text) => navigate(editorAddress(text))}
        />
      )}
      <p className="quiet">
        {words.messagesLost} <a href={editorAddress(`${scenarioOfTable(table, frame)}\n`)}>{words.edit}</a>
      </p>
    </div>
  );
}
