import '../../activities/chapter/side-by-side/protocol-comparison.css';
import { useMemo, useRef } from 'react';
import { LanesUpToPlayhead, PlayheadHandle } from '../../activities/chapter/LanesUpToPlayhead';
import type { SideBySideRun } from '../../content/chapters';
import { protocolIdOf } from '../../engine/protocols/kit-registry';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { PROTOCOL_TEXTS, useTexts } from '../../i18n';
import { type TimeAxis, timeToX } from '../../picture/timeline/time-axis';
import { useSize } from '../../ui';

interface WaitsProps {
  readonly runs: readonly SideBySideRun[];
  readonly lanes: readonly number[];
  readonly axis: TimeAxis;
}

interface ClientWaitLanesProps extends Pick<TimeAxis, 'from' | 'to'> {
  readonly runs: readonly SideBySideRun[];
}

const NAME_WIDTH = 160;
const SIDE = 64;
const LANE = 18;

/** One lane for each protocol, showing how long its client waited. */
export function ClientWaitLanes({ runs, from, to }: ClientWaitLanesProps) {
  const { names } = useTexts(PROTOCOL_TEXTS);
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const axis = useMemo(
    () => ({ from, to: to + (to - from) * 0.03, left: NAME_WIDTH, right: Math.max(NAME_WIDTH + 1, width - SIDE) }),
    [from, to, width],
  );
  const lanes = runs.map((_, i) => 12 + i * LANE);
  const height = runs.length * LANE + 6;
  const own = runs.map(({ run }) => names[protocolIdOf(run) as keyof typeof names]);
  return (
    <div ref={box}>
      <svg className="story-line__svg" width={width} height={height} aria-hidden="true">
        <LanesUpToPlayhead names={own} lanes={lanes} axis={axis}>
          <Waits runs={runs} lanes={lanes} axis={axis} />
        </LanesUpToPlayhead>
        <PlayheadHandle axis={axis} top={0} y={height} r={0} />
      </svg>
    </div>
  );
}

function Waits({ runs, lanes, axis }: WaitsProps) {
  const waits = useMemo(() => runs.map((run) => waitsOf(run, axis)), [runs, axis]);
  return waits.map((lane, i) => {
    const y = lanes[i];
    return lane.map(({ serial, from, to, end }) => {
      const [x1, x2] = [Math.max(axis.left, timeToX(axis, from)), timeToX(axis, to)];
      return (
        <g key={`${y} ${serial}`}>
          <path className="wait" d={`M${x1} ${y}H${x2}`} />
          {end === 'ok' ? <path className="wait__answer" d={`M${x2 - 2} ${y}l4 4l7 -8`} /> : null}
          {end === 'fail' ? <path className="wait__refusal" d={`M${x2} ${y - 4}l8 8M${x2} ${y + 4}l8 -8`} /> : null}
        </g>
      );
    });
  });
}

function waitsOf({ run, shift }: SideBySideRun, axis: TimeAxis) {
  const waits: { readonly serial: number; readonly from: number; to: number; end: string | null }[] = [];
  for (const { at, events } of transitionsBetween(createTrace(run), -1, axis.to + shift)) {
    for (const event of events) {
      if (event.type === 'invoke') waits.push({ serial: event.serial, from: at - shift, to: axis.to, end: null });
      if (event.type !== 'return') continue;
      const wait = waits.find(({ serial }) => serial === event.serial);
      if (wait !== undefined) Object.assign(wait, { to: at - shift, end: event.status });
    }
  }
  return waits.filter(({ to }) => to > axis.from);
}
