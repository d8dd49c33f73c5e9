/** The pictures of a worksheet exercise, which show the cluster at the moment that the question is about. */
import { type ReactNode, useMemo } from 'react';
import { ServerNoteList, serverNotesAt, shortServerNotes } from '../../activities/challenge/server-notes';
import type { Challenge, ChallengeInstance } from '../../content/challenges';
import { protocolIdOf } from '../../engine/protocols/kit-registry';
import { runOfRaftGroup } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { describeInLines } from '../../picture/stage/describe-marks';
import { Stage } from '../../picture/stage/Stage';
import { StageDescription } from '../../picture/stage/StageDescription';
import type { StagePart, StageView } from '../../picture/stage/stage-view';
import { ProtocolTextsProvider } from '../../store/texts/ProtocolTextsProvider';
import { latestOperations } from '../../views/client/latest-operations';
import { OperationList } from '../../views/client/RecentOperations';

const STAGE = { width: 352, height: 256 };
/** The width of the paper between its margins. */
const WIDTH = 696;
const heightOfLogs = (servers: number) => 32 + 24 * servers;
/** What the logs' picture leaves to the ring above it. */
const BESIDE_LOGS: readonly StagePart[] = [
  'messages',
  'client',
  'values',
  'timers',
  'tallies',
  'captions',
  'verdicts',
  'clock',
];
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
      <div className="exercise__parts column">{children}</div>
    </div>
  );
}

interface PicturesProps {
  readonly situation: ChallengeInstance;
  readonly challenge: Pick<Challenge, 'logs' | 'hidesCommits'>;
  /** The heading for the clients' operations, or null to leave them out. */
  readonly clients: string | null;
  /** The exercise's name, which labels its tables. Null in an exported image, whose alt text is marked `data-alt`. */
  readonly name: string | null;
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
  const { app, common, stage } = useTexts();
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { trace, frame, groups } = useMemo(() => stillOf(situation), [situation]);
  if (frame.time === 0) return <div className="exercise__parts column">{children}</div>;
  const notes = shortServerNotes(situation) ?? serverNotesAt(situation.notes, frame, contents);
  const operations = clients === null ? [] : latestOperations(frame, OPERATIONS);
  const ring: StageView = { arrangement: 'ring', without: ['logs', 'values', 'client'], notes, isQuestion: true };
  const cluster = (
    <Stage trace={trace} time={frame.time} view={ring} texts={stage} size={STAGE} reducedMotion groups={groups} />
  );
  const without: readonly StagePart[] = hidesCommits ? [...BESIDE_LOGS, 'commit'] : BESIDE_LOGS;
  const view: StageView = { arrangement: 'rows', without, isQuestion: true };
  const rows = { trace, time: frame.time, view, texts: stage };
  const linesOf = (view: StageView) => describeInLines({ trace, time: frame.time, view }, { texts: stage });
  return (
    <>
      {name === null && (
        <p hidden data-alt>
          {[...new Set((logs ? [ring, view] : [ring]).flatMap(linesOf))].join(' ')}
        </p>
      )}
      <Row stage={cluster}>
        {notes !== undefined && frame.servers.length > MAX_LABELED_SERVERS ? (
          <div data-alt>
            <ServerNoteList notes={notes} />
          </div>
        ) : null}
        {children}
      </Row>
      {logs ? (
        <div className="exercise__logs">
          <div aria-hidden="true" inert>
            <Stage {...rows} size={{ width: WIDTH, height: heightOfLogs(frame.servers.length) }} reducedMotion />
          </div>
          {name !== null && (
            <StageDescription {...rows} heading={common.labeled(app.regions.describe, name)} isInFigure />
          )}
        </div>
      ) : null}
      {hidesCommits ? <p data-alt>{stage.verdicts.commitsHidden}</p> : null}
      {operations.length === 0 ? null : (
        <div className="exercise__clients" data-alt>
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
