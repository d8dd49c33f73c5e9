import type { ReactNode } from 'react';
import type { DialogTexts } from '../../i18n';
import type { LegendMessageExample } from '../../i18n/protocol-text-params';
import { ServerBadge, TermChip } from '../marks/badges';
import { MarkView } from '../marks/MarkView';
import type { StageTexts } from '../stage/stage-types';
import { LANE_STYLES } from '../timeline/timeline-drawing';
import { legendGroups } from './legend-marks';
import '../primitives/symbols.css';
import '../marks/marks.css';
import './legend.css';

type LegendTexts = StageTexts & Pick<DialogTexts, 'legend'>;

interface StageLegendProps {
  readonly texts: LegendTexts;
  /** Example messages for a protocol other than Raft. */
  readonly examples?: readonly LegendMessageExample[];
}

/**
 * The main marks of the stage and the timeline with their meanings, grouped by subject. Marks without a text are
 * omitted.
 */
export function StageLegend({ texts, examples = [] }: StageLegendProps) {
  return (
    <div className="legend">
      {legendGroups(texts, texts.legend, examples).map(({ title, height, items }) => (
        <Group key={title} title={title}>
          {items.map(([text, ...marks]) => (
            <Item key={text} text={text} height={height}>
              {marks.map((mark) => (
                <MarkView key={mark.key} mark={{ ...mark, isAside: true }} />
              ))}
            </Item>
          ))}
        </Group>
      ))}
      <Group title={texts.legend.lanes}>
        <Lanes legend={texts.legend} />
      </Group>
    </div>
  );
}

function Group({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section>
      <h3>{title}</h3>
      <ul>{children}</ul>
    </section>
  );
}

const WIDTH = 124;

/** One mark and its description. The origin is at the center of the mark's picture. */
function Item({ text, height, children }: { text: string; height: number; children: ReactNode }) {
  if (text === '') return null;
  return (
    <li>
      <svg
        className="marks-svg"
        width={WIDTH}
        height={height}
        viewBox={`${-WIDTH / 2} ${-height / 2} ${WIDTH} ${height}`}
        aria-hidden="true"
      >
        {children}
      </svg>
      <span>{text}</span>
    </li>
  );
}

function Lanes({ legend }: Pick<LegendTexts, 'legend'>) {
  const lanes = [
    ['follower', legend.laneFollower],
    ['precandidate', legend.lanePrecandidate],
    ['candidate', legend.laneCandidate],
    ['leader', legend.laneLeader],
    ['crashed', legend.laneCrashed],
    ['paused', legend.lanePaused],
  ] as const;
  return lanes.map(([look, text]) => (
    <Item key={look} text={text} height={32}>
      <path
        d="M-52 0H52"
        style={{ stroke: look === 'crashed' || look === 'paused' ? 'var(--edge)' : 'var(--term-2-line)' }}
        strokeWidth={LANE_STYLES[look].width}
        strokeDasharray={LANE_STYLES[look].dash?.join(' ')}
      />
      {look === 'crashed' || look === 'paused' ? (
        <ServerBadge look="follower" status={look} term={2} x={-50} />
      ) : (
        <>
          {look !== 'follower' && <ServerBadge look={look} term={2} x={-50} />}
          <TermChip term={2} x={look === 'follower' ? -48 : -33} />
        </>
      )}
    </Item>
  ));
}
