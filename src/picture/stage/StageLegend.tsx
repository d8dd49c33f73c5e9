import type { ReactNode } from 'react';
import type { VoteState } from '../../engine/trace/decision-evidence';
import type { DialogTexts } from '../../i18n';
import type { LegendMessageExample } from '../../i18n/protocol-text-params';
import { termColorClassName } from '../canvas/canvas-styles';
import { DeletedEntryGhost } from '../logs/DecisionEvidenceOverlay';
import { placeDecisionCard } from '../scene/decision-card-layout';
import { pointOnCurve, type QuadraticCurve } from '../scene/geometry';
import { LabelPlacer } from '../scene/label-placer';
import { requestGlyphPath } from '../scene/message-glyphs';
import { stageFontSizes } from '../scene/stage-layout';
import { crossPath, messageTrailPath, remainingRoutePath } from '../scene/svg-paths';
import { serverVoteTallyLayout } from '../scene/vote-tally-layout';
import { MarkView } from '../teaching/MarkView';
import type { Mark } from '../teaching/marks';
import { RoleBadge, serverBadgeStyleOf, TermChip } from './badges';
import { DecisionCard } from './DecisionCard';
import { MessageGlyph } from './MessageGlyph';
import { HeldLinkGate, OneWayCutMark, PartitionWall, PartitionWallHandle } from './NetworkWalls';
import { RaftGroupBadge, raftGroupLetter } from './RaftGroupBadges';
import { SelectionArcs, ServerGraphic } from './ServerNode';
import { ServerVoteTally } from './ServerVoteTally';
import type { StageTexts } from './stage-types';
import type { StageServerState } from './useSlowChangingStageState';
import { VoteDot } from './VoteTally';
import './stage.css';
import '../teaching/teaching.css';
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
  // The messages of other protocols carry no terms.
  const term = examples.length === 0 ? 4 : 0;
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
        <FlightItem text={legend.flying} state="flying" term={term} />
        <FlightItem text={legend.doomed} state="doomed" term={term} />
        <FlightItem text={legend.lost} state="lost" term={term} />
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

const SERVER: StageServerState = {
  id: 2,
  role: 'follower',
  status: 'up',
  term: 3,
  votedFor: 4,
  membership: 'voter',
  half: null,
  ballots: null,
  stateLabel: { state: 'follower', numbers: [] },
  handsOverTo: null,
  isolated: false,
  waiting: 0,
};
const VOTES: VoteState[] = ['granted', 'granted', 'unknown', 'unknown', 'refused'];
const JOINT = [
  { voters: [1, 2, 3], votes: ['granted', 'granted', 'unknown'], majority: 2 },
  { voters: [1, 4, 5], votes: ['granted', 'unknown', 'unknown'], majority: 2 },
] as const;
const RADIUS = 30;

/** The term of the dotted sample. Protocols without votes use that style for a server that knows no view: term 0. */
const doubtsTerm = (legend: LegendTexts['legend'], term: number): number => (legend.voteLine === '' ? 0 : term);

function ServerItems({ texts }: { texts: LegendTexts }) {
  const { legend } = texts;
  const ballots = legend.voteLine === '' ? null : ballotOf(VOTES);
  const items: { text: string; server: Partial<StageServerState>; timer: number; selected?: boolean }[] = [
    { text: legend.follower, server: {}, timer: 0.7 },
    { text: legend.timer, server: { id: 5 }, timer: 0.08 },
    {
      text: legend.precandidate,
      server: { id: 3, role: 'precandidate', ballots, term: doubtsTerm(legend, 3) },
      timer: 0.9,
    },
    { text: legend.candidate, server: { id: 3, role: 'candidate', term: 4, ballots }, timer: 0.8 },
    { text: legend.leader, server: { id: 4, role: 'leader', term: 4 }, timer: 1 },
    { text: legend.handover, server: { id: 4, role: 'leader', term: 4, handsOverTo: 2 }, timer: 1 },
    { text: legend.joint, server: { id: 1, role: 'leader', term: 4, ballots: JOINT }, timer: 1 },
    { text: legend.learner, server: { id: 6, membership: 'learner' }, timer: 0 },
    { text: legend.spare, server: { id: 7, membership: 'spare', term: 0 }, timer: 0 },
    { text: legend.crashed, server: { id: 1, status: 'crashed' }, timer: 0 },
    { text: legend.paused, server: { id: 1, status: 'paused', waiting: 2 }, timer: 0.4 },
    { text: legend.isolated, server: { id: 5, isolated: true }, timer: 0.55 },
    { text: legend.selected, server: { id: 4, role: 'leader', term: 4 }, timer: 1, selected: true },
  ];
  return (
    <>
      {items.map(({ text, server, timer, selected }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: some have no text, and their order never changes.
        <Item key={i} text={text} height={server.ballots === JOINT ? 164 : server.ballots ? 126 : 100}>
          <ServerPicture server={{ ...SERVER, ...server }} timer={timer} selected={selected} texts={texts} />
        </Item>
      ))}
      <Item text={legend.groups} height={100}>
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

interface ServerPictureProps {
  server: StageServerState;
  timer: number;
  selected?: boolean;
  texts: LegendTexts;
}

const ballotOf = (votes: readonly VoteState[]) => [{ voters: [3, 1, 2, 4, 5], votes, majority: 3 }];

function ServerPicture({ server, timer, selected, texts }: ServerPictureProps) {
  const { membership } = server;
  const apart = membership === 'learner' || membership === 'spare' ? membership : null;
  const look = serverBadgeStyleOf(server.role, server.status, apart);
  return (
    <g className={`look-${look} server${selected ? ' is-selected' : ''}`}>
      <ServerGraphic server={server} r={RADIUS} font={stageFontSizes(RADIUS)} texts={texts} timer={timer} />
      <ServerVoteTally
        server={server}
        ballot={server.ballots && serverVoteTallyLayout(server.ballots, { x: 0, y: 0 }, RADIUS)}
      />
      <SelectionArcs server={server} r={RADIUS} />
    </g>
  );
}

/** What only the teaching stage draws. */
function TravelItems({ texts: { legend, verdicts, chip, server } }: { texts: LegendTexts }) {
  const place = { key: '', layer: 0, x: 0, y: 0, opacity: 1 };
  const cell = {
    ...place,
    type: 'entry',
    width: 60,
    height: 38,
    emphasis: 0,
    degrees: 0,
    solid: 0,
    filled: 0,
  } as const;
  const entry = { ...cell, term: 4, termText: chip(4), termNumber: '4', label: 'x←1', look: 'travelling' } as const;
  const envelope = { ...place, type: 'envelope', width: 60, height: 38, points: 'right', hue: 'hue-append' } as const;
  const items: readonly (readonly [string, Mark])[] = [
    [legend.client, { ...place, type: 'client', r: 15, isDown: false }],
    [legend.request, { ...entry, height: 30, term: 0, termText: '', termNumber: '' }],
    [legend.copy, { ...envelope, entries: [{ ...entry, width: 54, height: 32 }], lines: [] }],
    [legend.unaware, { ...entry, look: 'stored', solid: 1 }],
    [legend.probe, { ...entry, look: 'question', solid: 1, label: verdicts.asksEntry(6) }],
    [legend.counted, { ...place, type: 'pip', r: 10.5, name: server(3), isYes: true, isCopy: true }],
    [legend.pushedOut, { ...entry, look: 'deleted', degrees: 9 }],
    [legend.together, { ...place, type: 'box', width: 90, height: 36, r: 12, look: 'first-group' }],
  ];
  return items
    .filter(([text]) => text !== '')
    .map(([text, mark]) => (
      <Item key={text} text={text} height={50}>
        <g className="teaching-stage">
          <MarkView mark={mark} isSelected={false} reach="none" />
        </g>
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
      <Item text={legend.voteLine} height={24}>
        <path className="vote-line" d="M-52 -4H52" />
        <path className="vote-line is-provisional" d="M-52 4H52" />
      </Item>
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

const SAMPLE_CURVE: QuadraticCurve = { a: { x: -58, y: 8 }, control: { x: 0, y: -12 }, b: { x: 58, y: 8 } };

function FlightItem({ text, state, term }: { text: string; term: number; state: 'flying' | 'doomed' | 'lost' }) {
  const head = state === 'lost' ? 0.6 : 0.5;
  const { x, y } = pointOnCurve(SAMPLE_CURVE, head);
  const end = pointOnCurve(SAMPLE_CURVE, state === 'doomed' ? 0.85 : head);
  return (
    <Item text={text} height={36}>
      <g className="hue-append">
        {state !== 'lost' && (
          <path className="ahead" d={remainingRoutePath(SAMPLE_CURVE, head, state === 'doomed' ? 0.85 : 1)} />
        )}
        <path className={`wake is-${state}`} d={messageTrailPath(SAMPLE_CURVE, 0, head, 2.8)} />
      </g>
      <MessageGlyph kind="append" terms={[term]} x={x} y={y} scale={0.86} state={state} />
      {state !== 'flying' && <Cross x={end.x} y={end.y} thin={state === 'doomed'} />}
    </Item>
  );
}

function Cross({ x, y, thin }: { x: number; y: number; thin: boolean }) {
  return (
    <g className={thin ? 'is-ahead' : ''} transform={`translate(${x} ${y})`}>
      <path className="cross-halo" d={crossPath(7)} />
      <path className="cross" d={crossPath(7)} />
    </g>
  );
}

function LogItems({ texts: { legend } }: { texts: LegendTexts }) {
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
      <Item text={legend.members} height={36}>
        <rect className={`legend-members ${termColorClassName(4)}`} x={-24} y={-14} width={48} height={28} rx={3} />
        <text className="legend-words" y={4.4} fontSize={12}>
          123+4
        </text>
      </Item>
      <Item text={legend.snapshot} height={36}>
        <rect className="legend-snapshot" x={-40} y={-14} width={80} height={28} rx={3} />
        <path className="legend-bars" d="M-34 -8H-20M-34 0H-20M-34 8H-20" />
        <text className="legend-words" x={8} y={4.4} fontSize={12}>
          1 – 6
        </text>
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

/** Diagonal strokes within a cell of 38 by 26 pixels. */
const HATCH = 'M-18 -5L-10 -13M-18 5L0 -13M-16 13L10 -13M-6 13L18 -11M4 13L18 -1M14 13L18 9';

function Cell({ text, x, committed }: { text: string; x: number; committed: boolean }) {
  return (
    <g className={`legend-cell ${termColorClassName(4)}${committed ? '' : ' is-open'}`} transform={`translate(${x} 0)`}>
      <rect x={-19} y={-13} width={38} height={26} rx={3} />
      {!committed && <path className="legend-hatch" d={HATCH} />}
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
        <PartitionWallHandle point={{ x: -44, y: 0 }} end="from" />
        <PartitionWallHandle point={{ x: 44, y: 0 }} end="to" />
      </Item>
      <Item text={legend.cut} height={36}>
        <OneWayCutMark mark={{ from: 1, to: 2, curve: SHORT, at: 0.6 }} />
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
