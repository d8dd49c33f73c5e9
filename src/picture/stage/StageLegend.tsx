import type { ReactNode } from 'react';
import type { DialogTexts } from '../../i18n';
import type { LegendMessageExample } from '../../i18n/protocol-text-params';
import { DeletedEntryGhost } from '../logs/DecisionEvidenceOverlay';
import { RoleBadge, TermChip } from '../primitives/badges';
import { termColorClassName } from '../primitives/canvas-styles';
import type { QuadraticCurve } from '../primitives/geometry';
import { LabelPlacer } from '../primitives/label-placer';
import { requestGlyphPath } from '../primitives/message-glyphs';
import { crossPath, TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { DecisionCard } from './DecisionCard';
import { placeDecisionCard } from './decision-card-layout';
import { MarkView } from './MarkView';
import { MessageGlyph } from './MessageGlyph';
import type { EntryMark, Mark, ServerMark } from './marks';
import { CutLinkMark, HeldLinkGate, PartitionWall } from './NetworkWalls';
import { RaftGroupBadge, raftGroupLetter } from './RaftGroupBadges';
import { IsolationRing } from './ServerParts';
import type { StageTexts } from './stage-types';
import { VoteDot } from './VoteTally';
import '../primitives/symbols.css';
import './stage.css';
import './legend.css';

type LegendTexts = StageTexts & Pick<DialogTexts, 'legend'>;

/** Every symbol of the picture with its meaning, grouped by subject. Symbols without a text are omitted. */
export function StageLegend({
  texts,
  examples = [],
}: {
  texts: LegendTexts;
  examples?: readonly LegendMessageExample[];
}) {
  const { legend } = texts;
  return (
    <div className="legend">
      <Group title={legend.servers}>
        <ServerItems texts={texts} />
      </Group>
      <Group title={legend.travel}>
        <TravelItems texts={texts} />
      </Group>
      <Group title={legend.votes}>
        <VoteItems texts={texts} />
      </Group>
      <Group title={legend.decisions}>
        <DecisionItems texts={texts} />
      </Group>
      <Group title={legend.messages}>
        {examples.length === 0 ? <MessageItems texts={texts} /> : examples.map(exampleItem)}
        <Item text={legend.lost} height={24}>
          <Cross x={0} y={0} thin={false} />
        </Item>
      </Group>
      <Group title={legend.log}>
        <LogItems texts={texts} />
      </Group>
      <Group title={legend.lanes}>
        <LaneItems texts={texts} />
      </Group>
      <Group title={legend.network}>
        <NetworkItems texts={texts} />
      </Group>
    </div>
  );
}

function Group({ title, children }: { title: string; children: ReactNode }) {
  if (title === '') return null;
  return (
    <section>
      <h3>{title}</h3>
      <ul>{children}</ul>
    </section>
  );
}

/**
 * One mark and its description. `width` and `height` are the size of the picture in pixels, with the origin at its
 * centre.
 */
function Item({
  text,
  width = 120,
  height,
  children,
}: {
  text: string;
  width?: number;
  height: number;
  children: ReactNode;
}) {
  if (text === '') return null;
  return (
    <li>
      <svg
        className="marks-svg"
        width={width}
        height={height}
        viewBox={`${-width / 2} ${-height / 2} ${width} ${height}`}
        aria-hidden="true"
      >
        {children}
      </svg>
      <span>{text}</span>
    </li>
  );
}

const PLACE = { key: '', layer: 0, x: 0, y: 0, opacity: 1 };
const RADIUS = 28;

/** The term of the dotted sample. Other protocols, which have no learners, use that style for a server that knows no view: term 0. */
const doubtsTerm = (legend: LegendTexts['legend'], term: number): number => (legend.learner === '' ? 0 : term);

function Marks({ marks, isSelected = false }: { marks: readonly Mark[]; isSelected?: boolean }) {
  return (
    <g className="stage-svg">
      {marks.map((mark) => (
        <MarkView key={mark.type} mark={mark} isSelected={isSelected} reach="none" />
      ))}
    </g>
  );
}

function ServerItems({ texts }: { texts: LegendTexts }) {
  const { legend } = texts;
  const server = ({ role = 'follower', term = 3, ...rest }: Partial<ServerMark>): Mark => ({
    ...{ ...PLACE, type: 'server', id: 2, r: RADIUS, name: texts.server(2), description: '', status: 'up' },
    ...{ role, term, letter: texts.letters[role], termText: texts.chip(term), showsRole: true, apart: null },
    ...{ formerLook: '', former: 0, waiting: 0, ...rest },
  });
  const timer = (fraction: number, isFirst = false): Mark => ({
    ...PLACE,
    ...{ type: 'timer', r: RADIUS * TIMER_RING_RADIUS_RATIO, fraction, isFirst, isFrozen: false },
  });
  const items: readonly (readonly [string, ...Mark[]])[] = [
    [legend.follower, server({}), timer(0.7)],
    [legend.timer, server({}), timer(0.08, true)],
    [legend.precandidate, server({ role: 'precandidate', term: doubtsTerm(legend, 3) }), timer(0.9)],
    [legend.candidate, server({ role: 'candidate', term: 4 }), timer(0.8)],
    [legend.leader, server({ role: 'leader', term: 4 })],
    [legend.learner, server({ apart: 'learner' })],
    [legend.spare, server({ apart: 'spare', term: 0 })],
    [legend.crashed, server({ status: 'crashed' })],
    [legend.paused, server({ status: 'paused', waiting: 2 })],
    [legend.isolated, server({}), timer(0.55)],
    [legend.selected, server({}), timer(0.4)],
  ];
  return (
    <>
      {items
        .filter(([text]) => text !== '')
        .map(([text, ...marks]) => (
          <Item key={text} text={text} height={92}>
            {text === legend.isolated && <IsolationRing r={RADIUS} />}
            <Marks marks={marks} isSelected={text === legend.selected} />
          </Item>
        ))}
      <Item text={legend.groups} height={40}>
        {(['leader', 'follower', 'candidate'] as const).map((role, i) => (
          <RaftGroupBadge
            key={role}
            letter={raftGroupLetter(i + 1)}
            role={role}
            shown={i === 0}
            size={10}
            x={-30 + 30 * i}
          />
        ))}
      </Item>
    </>
  );
}

function TravelItems({ texts: { legend, verdicts, chip, server } }: { texts: LegendTexts }) {
  const cell = {
    ...PLACE,
    type: 'entry',
    width: 60,
    height: 38,
    emphasis: 0,
    degrees: 0,
    solid: 0,
    filled: 0,
  } as const;
  const entry = { ...cell, term: 4, termText: chip(4), termNumber: '4', label: 'x←1', look: 'travelling' } as const;
  const envelope = { ...PLACE, type: 'envelope', width: 60, height: 38, points: 'right', hue: 'hue-append' } as const;
  const items: readonly (readonly [string, Mark])[] = [
    [legend.client, { ...PLACE, type: 'client', r: 15, isDown: false }],
    [legend.request, { ...entry, height: 30, term: 0, termText: '', termNumber: '' }],
    [legend.copy, { ...envelope, entries: [{ ...entry, width: 54, height: 32 }], lines: [] }],
    [legend.unaware, { ...entry, look: 'stored', solid: 1 }],
    [legend.probe, { ...entry, look: 'question', solid: 1, label: verdicts.asksEntry(6) }],
    [legend.counted, { ...PLACE, type: 'pip', r: 10.5, name: server(3), isYes: true, isCopy: true }],
    [legend.pushedOut, { ...entry, look: 'deleted', degrees: 9 }],
    [legend.together, { ...PLACE, type: 'box', width: 90, height: 36, r: 12, look: 'first-group' }],
  ];
  return items
    .filter(([text]) => text !== '')
    .map(([text, mark]) => (
      <Item key={text} text={text} height={50}>
        <Marks marks={[mark]} />
      </Item>
    ));
}

function VoteItems({ texts: { legend } }: { texts: LegendTexts }) {
  return (
    <>
      {(['unknown', 'granted', 'refused'] as const).map((vote) => (
        <Item key={vote} text={legend[vote]} height={24}>
          <VoteDot vote={vote} voter={3} r={10} />
        </Item>
      ))}
    </>
  );
}

const CARD_ROOM = { width: 120, height: 44 };

function DecisionItems({ texts: { legend, verdicts } }: { texts: LegendTexts }) {
  const title = verdicts.decided({
    server: 2,
    asker: 1,
    at: 0,
    question: { type: 'promise' },
    answer: 'no',
    evidence: null,
  });
  const card = placeDecisionCard(
    { look: 'no', title, reason: '', count: null },
    new LabelPlacer(CARD_ROOM),
    { x: 60, y: 22 },
    12,
  );
  return (
    <>
      <Item text={legend.verdict} {...CARD_ROOM}>
        <g transform="translate(-60 -22)">{card && <DecisionCard card={card} />}</g>
      </Item>
      <Item text={legend.compared} height={44}>
        <g className={`log-evidence ${termColorClassName(4)}`}>
          <path className="log-evidence__join" d="M-12 -22V-9m-4 -6l4 6l4 -6" />
          <rect className="log-evidence__theirs" x={-19} y={-7} width={38} height={26} rx={4} />
          <text className="log-evidence__asked" y={10.5} fontSize={13}>
            4?
          </text>
        </g>
      </Item>
      <Item text={legend.refusedSlot} height={24}>
        <path className="log-evidence__refused" d={crossPath(4)} />
      </Item>
      <Item text={legend.deleted} height={24}>
        <g className="log-evidence">
          <DeletedEntryGhost term={4} texts={['4']} box={{ x: -19, y: -9, width: 38, height: 18 }} />
        </g>
      </Item>
      <Item text={legend.breach} height={36}>
        <g className="breach">
          <circle r={14} />
        </g>
      </Item>
    </>
  );
}

const LATER_MARKS = [
  'success',
  'rejected',
  'prevote',
  'pregranted',
  'predenied',
  'handover',
  'snapshot',
  'installed',
  'readindex',
  'readable',
] as const;

function MessageItems({ texts: { message, legend } }: { texts: LegendTexts }) {
  return (
    <>
      {(['vote', 'granted', 'denied'] as const).map((kind) => (
        <Item key={kind} text={message[kind]} height={36}>
          <MessageGlyph kind={kind} />
        </Item>
      ))}
      <Item text={legend.entries} height={36}>
        <MessageGlyph kind="append" terms={legend.snapshot === '' ? [0] : [3, 4, 4]} />
      </Item>
      <Item text={legend.empty} height={36}>
        <MessageGlyph kind="heartbeat" />
      </Item>
      {LATER_MARKS.map((kind) => (
        <Item key={kind} text={message[kind]} height={36}>
          <MessageGlyph kind={kind} />
        </Item>
      ))}
    </>
  );
}

const exampleItem = ({ type, mark, says }: LegendMessageExample) => (
  <Item key={type + mark} text={`${type} · ${says}`} height={36}>
    <MessageGlyph kind={mark} terms={mark === 'append' ? [0] : undefined} />
  </Item>
);

function Cross({ x, y, thin }: { x: number; y: number; thin: boolean }) {
  return (
    <g className={thin ? 'is-ahead' : ''} transform={`translate(${x} ${y})`}>
      <path className="cross-halo" d={crossPath(7)} />
      <path className="cross" d={crossPath(7)} />
    </g>
  );
}

function LogItems({ texts: { legend, verdicts } }: { texts: LegendTexts }) {
  const entry: EntryMark = {
    ...{ ...PLACE, type: 'entry', width: 70, height: 36, term: 4, termText: '', termNumber: '', label: '' },
    ...{ look: 'stored', solid: 1, filled: 1, emphasis: 0, degrees: 0 },
  };
  return (
    <>
      <Item text={legend.committed} height={36}>
        <Cell text={legend.cell} x={0} committed />
      </Item>
      <Item text={legend.uncommitted} height={36}>
        <Cell text={legend.cell} x={0} committed={false} />
      </Item>
      <Item text={legend.numbered} height={36}>
        <Cell text={legend.cell} x={0} committed={false} />
      </Item>
      <Item text={legend.calledOff} height={36}>
        <path className="legend-void" d="M-19 -13H19V13H-19ZM-19 -13L19 13" />
      </Item>
      <Item text={legend.commitLine} height={36}>
        <Cell text={legend.cell} x={-23} committed />
        <Cell text={legend.cell} x={23} committed={false} />
        <path className="legend-commit" d="M0 -18V18" />
      </Item>
      <Item text={legend.members} height={40}>
        <Marks marks={[{ ...entry, label: verdicts.change.add([4]) }]} />
      </Item>
      <Item text={legend.joint} height={40}>
        <g className="stage-svg">
          <rect className="stage-box is-first-group" x={-40} y={-18} width={76} height={24} rx={8} />
          <rect className="stage-box is-second-group" x={-36} y={-6} width={76} height={24} rx={8} />
        </g>
      </Item>
      <Item text={legend.snapshot} height={40}>
        <Marks marks={[{ ...entry, look: 'snapshot', termNumber: '≤ 6', termText: '≤ 6', label: 'x = 5' }]} />
      </Item>
      <Item text={legend.gauge} height={24}>
        <path className="stage-line is-track" d="M-40 0H40" />
        <path className="stage-line is-gauge" d="M-40 0H10" />
      </Item>
      <Item text={legend.matchIndex} height={36}>
        <path className="legend-match" d="M0 -6L7 6H-7Z" />
      </Item>
      <Item text={legend.nextIndex} height={36}>
        <path className="legend-next" d="M0 -6L7 6H-7Z" />
      </Item>
    </>
  );
}

function Cell({ text, x, committed }: { text: string; x: number; committed: boolean }) {
  return (
    <g className={`legend-cell ${termColorClassName(4)}${committed ? '' : ' is-open'}`} transform={`translate(${x} 0)`}>
      <rect x={-19} y={-13} width={38} height={26} rx={3} />
      <text y={4.6} fontSize={13}>
        {text}
      </text>
    </g>
  );
}

function LaneItems({ texts: { legend } }: { texts: LegendTexts }) {
  return (
    <>
      <Lanes legend={legend} />
      <Item text={legend.laneCut} height={24}>
        <path className="legend-gate legend-gate--cut" d="M-52 0H52" />
        <GateName text="→S3 ×" className="legend-gate-name legend-gate-name--cut" />
      </Item>
      <Item text={legend.laneHold} height={24}>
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
    <Item key={look} text={text} height={24}>
      <g className={`look-${look}`}>
        <path className={`legend-lane lane-${look}`} d="M-52 0H52" />
        {look === 'crashed' && <Cross x={-52} y={0} thin />}
        {(look === 'precandidate' || look === 'candidate' || look === 'leader') && (
          <>
            <RoleBadge role={look} r={8.5} x={-50} />
            {look === 'precandidate' && doubtsTerm(legend, 4) === 0 ? null : (
              <TermChip term={4} x={-29} fontSize={12} />
            )}
          </>
        )}
      </g>
    </Item>
  ));
}

const SHORT: QuadraticCurve = { a: { x: -52, y: 0 }, control: { x: 0, y: 0 }, b: { x: 52, y: 0 } };

function NetworkItems({ texts: { legend } }: { texts: LegendTexts }) {
  return (
    <>
      <Item text={legend.wall} height={36}>
        <PartitionWall d="M-44 0H44" />
      </Item>
      <Item text={legend.cut} height={36}>
        <CutLinkMark mark={{ from: 1, to: 2, curve: SHORT, at: 0.6 }} />
      </Item>
      <Item text={legend.hold} height={36}>
        <HeldLinkGate mark={{ from: 1, to: 2, curve: SHORT, at: 0.86 }} />
        <g className="message hue-heartbeat" transform="translate(18 0)">
          <path className="glyph-hollow" d={requestGlyphPath(23, 16)} />
        </g>
        <g className="message hue-heartbeat" transform="translate(-10 0)">
          <path className="glyph-hollow" d={requestGlyphPath(23, 16)} />
        </g>
      </Item>
    </>
  );
}
