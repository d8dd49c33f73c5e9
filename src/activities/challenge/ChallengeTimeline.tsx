import { useMemo, useRef, useState } from 'react';
import type { ChallengeInstance } from '../../content/challenges';
import { runOfRaftGroup } from '../../engine/sim';
import { CHALLENGE_LIST_TEXTS, formatInstant, useTexts } from '../../i18n';
import { type TimeAxis, timeToX } from '../../picture/timeline/time-axis';
import { useAppState } from '../../store';
import { useSize } from '../../ui';
import { LanesUpToPlayhead, PlayheadHandle } from '../chapter/LanesUpToPlayhead';
import type { ChallengePhase, ChallengePlayer } from './challenge-player';
import { type RunLanePaths, runLanePaths, traceUntil } from './timeline-paths';
import './run-line.css';

export interface ChallengeTimelineProps {
  readonly player: Pick<ChallengePlayer, 'stretch' | 'look'>;
  readonly situation: Pick<ChallengeInstance, 'run' | 'instant' | 'play'>;
  readonly phase: ChallengePhase;
  /** Only the slider, without the diagram of messages. */
  readonly compact: boolean;
}

const SIDE = 64;
const SIDE_COMPACT = 20;
const TOP = 12;

/** A timeline of the run as far as it has been revealed, with a slider to look back. */
export function ChallengeTimeline({ player, situation, phase, compact }: ChallengeTimelineProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const width = size?.width ?? 0;
  const stretch = player.stretch();
  const { run, until } = stretch;
  const isFrozen = phase === 'predict' || phase === 'locked';
  const axis = useAxis(situation, stretch, isFrozen, compact ? SIDE_COMPACT : SIDE, width);
  const pitch = run.config.servers > 5 ? 8 : 11;
  const group = useAppState((state) => state.session.group);
  const trace = useMemo(() => traceUntil(runOfRaftGroup(run, group), until), [run, group, until]);
  const lanes = useMemo(() => (compact ? [] : trace.spans.map((_, i) => TOP + i * pitch)), [trace, compact, pitch]);
  const drawing = useMemo(() => (compact ? null : runLanePaths(trace, axis, lanes)), [trace, axis, lanes, compact]);
  const bar = compact ? 22 : TOP + trace.spans.length * pitch + 9;
  return (
    <div ref={box} className={`story-line run-line${compact ? ' is-compact' : ''}`}>
      {width === 0 ? null : (
        <>
          <svg className="story-line__svg" width={width} height={bar + 16} aria-hidden="true">
            {drawing === null ? null : <RunLanes drawing={drawing} lanes={lanes} axis={axis} />}
            <path className="story-line__bar" d={`M${axis.left} ${bar}H${axis.right}`} />
            <path className="run-line__moment" d={`M${momentX(axis, situation, stretch)} ${bar - 6}v12`} />
            <PlayheadHandle axis={axis} top={compact ? bar : 0} y={bar} r={7} />
          </svg>
          {compact ? (
            <span className="run-line__label" aria-hidden="true">
              {contents.look}
            </span>
          ) : null}
          <RewindSlider player={player} axis={axis} until={until} phase={phase} y={bar} label={contents.look} />
        </>
      )}
    </div>
  );
}

function momentX(
  axis: TimeAxis,
  { run, instant }: ChallengeTimelineProps['situation'],
  stretch: { readonly run: unknown },
): number {
  return stretch.run === run && instant > axis.from ? Math.round(timeToX(axis, instant)) : axis.left;
}

/** The visible range: some of the past, and only the revealed part of the future, rounded. */
function useAxis(
  { instant, play }: ChallengeTimelineProps['situation'],
  { run, from, until }: ChallengeInstance['play'],
  isFrozen: boolean,
  side: number,
  width: number,
): TimeAxis {
  return useMemo(() => {
    const length = play.until - play.from;
    const step = length > 2_000_000 ? 1_000_000 : 250_000;
    const ahead = Math.ceil(length / step) * step;
    const begin = isFrozen ? instant : from;
    const back = Math.max(0, begin - Math.max(400_000, 0.6 * ahead));
    const isOwn = run === play.run || isFrozen;
    return { from: back, to: isOwn ? begin + ahead : until, left: side, right: Math.max(side + 1, width - side) };
  }, [instant, play, run, from, until, isFrozen, side, width]);
}

interface LookProps {
  readonly player: ChallengeTimelineProps['player'];
  readonly axis: TimeAxis;
  readonly until: number;
  readonly phase: ChallengePhase;
  readonly y: number;
  readonly label: string;
}

/** A slider over the revealed part. */
function RewindSlider({ player, axis, until, phase, y, label }: LookProps) {
  const [value, setValue] = useState(until);
  const [seen, setSeen] = useState({ until, phase });
  // When more is revealed, the slider returns to its end.
  if (seen.until !== until || seen.phase !== phase) {
    setSeen({ until, phase });
    setValue(until);
  }
  const left = axis.left - 8;
  const end = Math.max(axis.left + 1, Math.min(axis.right, timeToX(axis, until)));
  return (
    <input
      className="run-line__look"
      type="range"
      aria-label={label}
      aria-valuetext={formatInstant(value)}
      min={Math.min(Math.round(axis.from), until)}
      max={until}
      step={1000}
      value={value}
      disabled={phase === 'running'}
      style={{ left, width: end - left + 8, top: y - 16 }}
      onChange={(event) => {
        const time = Number(event.target.value);
        // Rounding may place the last step of the slider before the end.
        const exact = until - time < 1000 ? until : time;
        setValue(exact);
        player.look(exact);
      }}
    />
  );
}

interface LanesProps {
  readonly drawing: RunLanePaths;
  readonly lanes: readonly number[];
  readonly axis: TimeAxis;
}

/** The timeline of the whole run, revealed up to the play head. */
function RunLanes({ drawing, lanes, axis }: LanesProps) {
  const { server } = useTexts().common;
  return (
    <LanesUpToPlayhead names={lanes.map((_, i) => server(i + 1))} lanes={lanes} axis={axis}>
      <path className="stage-line is-fault" d={drawing.rails} />
      {Object.entries(drawing.lines).map(([look, d]) => (
        <path key={look} className={`story-line__message ${look}`} d={d} />
      ))}
      {Object.entries(drawing.lanes).map(([look, d]) => (
        <path key={look} className={`server-lane ${look}`} d={d} />
      ))}
      {drawing.crashes.map(({ x, y }) => (
        <path
          key={`${x} ${y}`}
          className="story-line__crash"
          d={`M${x - 3.5} ${y - 3.5}l7 7M${x + 3.5} ${y - 3.5}l-7 7`}
        />
      ))}
    </LanesUpToPlayhead>
  );
}
