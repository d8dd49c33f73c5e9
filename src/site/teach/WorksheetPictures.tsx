/** The pictures of a worksheet exercise, which show the cluster at the moment that the question is about. */
import { type ReactNode, useMemo } from 'react';
import { ServerNoteList, serverNotesAt, shortServerNotes } from '../../activities/challenge/server-notes';
import type { Challenge, ChallengeInstance } from '../../content/challenges';
import { protocolIdOf } from '../../engine/protocols/kit-registry';
import { runOfRaftGroup } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { LogTable } from '../../picture/logs/LogTable';
import { Stage } from '../../picture/stage/Stage';
import { ProtocolTextsProvider } from '../../store/texts/ProtocolTextsProvider';
import { latestOperations } from '../../views/client/latest-operations';
import { OperationList } from '../../views/client/RecentOperations';
import { minReadableLogHeight } from '../../views/log-pane-height';

const STAGE = { width: 352, height: 256 };
/** The width of the paper between its margins. */
const WIDTH = 696;
/** How many of the clients' latest operations to show. */
const OPERATIONS = 2;

interface RowProps {
  readonly stage: ReactNode;
  /** Shown beside the cluster. */
  readonly children: ReactNode;
}

function Row({ stage, children }: RowProps) {
  return (
    <div className="exercise__row">
      <div className="exercise__stage" style={STAGE} aria-hidden="true" inert>
        {stage}
      </div>
      <div className="exercise__parts">{children}</div>
    </div>
  );
}

interface PicturesProps {
  readonly situation: ChallengeInstance;
  readonly challenge: Pick<Challenge, 'logs' | 'hidesCommits'>;
  /** The heading for the clients' operations, or null to leave them out. */
  readonly clients: string | null;
  /** The exercise's name, which labels its tables. */
  readonly name: string;
  /** Shown beside the cluster. */
  readonly children: ReactNode;
}

/** With more servers than this, the picture has no room for notes beside them. */
const MAX_LABELED_SERVERS = 5;

/** Shows the cluster, the logs, and the clients, leaving out any that have nothing to show. */
export const WorksheetPictures = (props: PicturesProps) => (
  <ProtocolTextsProvider protocol={protocolIdOf(props.situation.run)}>
    <SituationPictures {...props} />
  </ProtocolTextsProvider>
);

function SituationPictures({ situation, challenge: { logs, hidesCommits }, clients, name, children }: PicturesProps) {
  const { stage } = useTexts();
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { trace, frame, groups } = useMemo(() => stillOf(situation), [situation]);
  if (frame.time === 0) return <div className="exercise__parts">{children}</div>;
  const notes = shortServerNotes(situation) ?? serverNotesAt(situation.notes, frame, contents);
  const operations = clients === null ? [] : latestOperations(frame, OPERATIONS);
  const cluster = (
    <Stage
      trace={trace}
      time={frame.time}
      view={{ arrangement: 'ring', without: ['logs', 'values', 'client'], notes, isQuestion: true }}
      texts={stage}
      size={STAGE}
      reducedMotion
      groups={groups}
    />
  );
  return (
    <>
      <Row stage={cluster}>
        {notes !== undefined && frame.servers.length > MAX_LABELED_SERVERS ? <ServerNoteList notes={notes} /> : null}
        {children}
      </Row>
      {logs ? (
        <LogTable
          frame={frame}
          trace={trace}
          of={name}
          hidesCommits={hidesCommits}
          selected={situation.select ?? null}
          width={WIDTH}
          height={minReadableLogHeight(frame.servers.length)}
        />
      ) : null}
      {hidesCommits ? <p>{stage.verdicts.commitsHidden}</p> : null}
      {operations.length === 0 ? null : (
        <div className="exercise__clients">
          <strong>{clients}</strong>
          <OperationList rows={operations} count={operations.length} />
        </div>
      )}
    </>
  );
}

function stillOf({ run, instant }: ChallengeInstance) {
  const traces = Array.from({ length: run.config.groups ?? 1 }, (_, i) => createTrace(runOfRaftGroup(run, i + 1)));
  return { trace: traces[0], frame: frameAt(traces[0], instant), groups: traces };
}
