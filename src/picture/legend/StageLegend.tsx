import type { ReactNode } from 'react';
import type { DialogTexts } from '../../i18n';
import type { LegendMessageExample } from '../../i18n/protocol-text-params';
import { ServerBadge, TermChip } from '../marks/badges';
import { MarkView } from '../marks/MarkView';
import type { StageTexts } from '../stage/stage-types';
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
        <LaneItems legend={texts.legend} />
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

function LaneItems({ legend }: Pick<LegendTexts, 'legend'>) {
  return (
    <>
      <Lanes legend={legend} />
      <Item text={legend.laneCut} height={32}>
        <path className="legend-gate legend-gate--cut" d="M-52 0H52" />
        <GateName text="→S3 ×" className="legend-gate-name legend-gate-name--cut" />
      </Item>
      <Item text={legend.laneHold} height={32}>
        <path className="legend-gate" d="M-52 0H52" />
        <GateName text="S3→ ‖" className="legend-gate-name" />
      </Item>
    </>
  );
}

function GateName({ text, className }: { text: string; className: string }) {
  return (
    <>
      <rect className="legend-gate-ground" x="-46" y="-8" width="50" height="16" />
      <text className={className} x="-21" y="4.5" textAnchor="middle">
        {text}
      </text>
    </>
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
      <path className={`server-lane term-2 is-${look}`} d="M-52 0H52" />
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
