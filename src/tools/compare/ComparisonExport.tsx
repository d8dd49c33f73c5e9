import { useCallback } from 'react';
import { frameAt } from '../../engine/trace/frame-at';
import {
  around,
  type DrawingOptions,
  layOut,
  lineAt,
  linesOf,
  type Still,
  svgFileOf,
  viewsOf,
} from '../../figure/draw-stills';
import { DIALOG_TEXTS, PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { describeInLines } from '../../picture/stage/describe-marks';
import { latestViolationAt, useAppState } from '../../store';
import { ImageExport, type PageLook } from '../export/ImageExport';
import { useRulesOffText } from '../export/useRulesOffText';
import { sideView } from './side-view';
import { useComparedRuns, useSideTitles } from './useComparison';
import { useSideCaption, useSideNote } from './useSideCaption';

const SIDE = { width: 620, height: 380, gap: 32, title: 30, leading: 21 };

interface Side extends Still {
  readonly title: string;
  readonly lines: readonly string[];
}

function drawSides(sides: readonly Side[], name: string, options: DrawingOptions) {
  const panels = sides.map((side) => layOut(side, { ...options, width: SIDE.width, height: SIDE.height }));
  const box = around(
    panels.map((panel) => panel.box),
    0,
  );
  const wrapped = sides.map(({ lines }) => linesOf(lines.join('\n'), box.width - 12));
  const drawn = panels.map(({ marks }, i) => (
    <g key={sides[i].title} transform={`translate(${i * (box.width + SIDE.gap)} 0)`}>
      <g transform={`translate(${-box.x} ${SIDE.title - box.y})`}>{viewsOf(marks)}</g>
      {viewsOf([
        lineAt(6, 22, sides[i].title, { font: 18, look: 'strong' }),
        ...wrapped[i].map((line, row) => lineAt(6, SIDE.title + box.height + (row + 1) * SIDE.leading, line)),
      ])}
    </g>
  ));
  const height = SIDE.title + box.height + SIDE.leading * Math.max(...wrapped.map(({ length }) => length)) + 12;
  const described = sides.flatMap((side) => [
    side.title,
    ...side.lines,
    ...describeInLines(side, { texts: options.texts, broken: side.broken }),
  ]);
  const classes = ['stage-svg', `is-${sides[0].view.arrangement}`];
  return svgFileOf(drawn, { width: 2 * box.width + SIDE.gap, height, name, described, classes }, options);
}

/** Exports both sides of the comparison as one image, each with its title and caption. */
export function ComparisonExport() {
  const { comparison } = useTexts(DIALOG_TEXTS);
  const { picture } = useTexts(PLAYBACK_TOOL_TEXTS).share;
  const { stage } = useTexts();
  const runs = useComparedRuns();
  const titles = useSideTitles();
  const captionOf = useSideCaption();
  const noteOf = useSideNote();
  const rulesOff = useRulesOffText();
  const time = useAppState(({ playback }) => playback.time);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the texts follow the language, as `stage` does.
  const draw = useCallback(
    async (look: PageLook) => {
      if (!runs) throw new Error('The runs are still being simulated.');
      const sides = runs.traces.map((trace, side) => ({
        trace,
        time,
        view: sideView(runs, side, frameAt(trace, time)),
        broken: latestViolationAt(trace, time),
        title: titles[side],
        lines: [
          runs.nearMiss ? comparison.nearMiss.whatIf(runs.nearMiss) : '',
          captionOf(runs, side, frameAt(trace, time)),
          noteOf(runs, side, time),
          rulesOff(trace, time),
        ],
      }));
      return drawSides(sides, comparison.region, { ...look, texts: stage });
    },
    [runs, time, titles, stage],
  );
  return (
    <section className="share-part">
      <h3>{picture}</h3>
      <ImageExport draw={draw} />
    </section>
  );
}
