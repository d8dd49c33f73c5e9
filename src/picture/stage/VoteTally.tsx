import type { ServerId } from '../../engine/cluster-model';
import type { QuorumCount, VoteState, VoteTallyRow } from '../../engine/trace/decision-evidence';
import { serverName } from '../../i18n/server-display-names';
import { crossPath, formatSvgNumber } from '../primitives/svg-paths';
import type { VoteTallyShape } from './vote-tally-layout';

interface BallotProps {
  /** A row for each deciding configuration. A joint configuration has two, Cold above Cnew. */
  rows: readonly VoteTallyRow[];
  kind: QuorumCount['of'];
  shape: VoteTallyShape;
  /** Its centre. */
  x?: number;
  y: number;
  /** Voters that are counted elsewhere, too. */
  doubled?: readonly ServerId[];
  /** Index 0 is S1. */
  names?: readonly string[];
}

const CLASS_BY_COUNT_KIND: Record<QuorumCount['of'], string> = {
  votes: '',
  promises: '',
  calls: '',
  logs: '',
  answers: 'is-provisional',
  prevotes: 'is-provisional',
  copies: 'is-copies',
};

/** What a server has counted: yes from the left towards the notch of the majority, no from the right. */
export function VoteTally({ rows, kind, shape, x = 0, y, doubled = [], names }: BallotProps) {
  const { width, height, line } = shape;
  // The notch reaches beyond a single row.
  const reach = line / 2 + (rows.length > 1 ? 0 : 2);
  return (
    <g
      className={`ballot ${CLASS_BY_COUNT_KIND[kind]}`}
      transform={`translate(${formatSvgNumber(x)} ${formatSvgNumber(y)})`}
    >
      <rect
        className={`ballot-box ${CLASS_BY_COUNT_KIND[kind]}`}
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={line / 2}
      />
      {rows.length > 1 && (
        <path className="ballot-line" d={`M${formatSvgNumber(-width / 2 + 3)} 0H${formatSvgNumber(width / 2 - 3)}`} />
      )}
      {rows.map((row, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the old configuration is above the new one.
        <g key={i} transform={`translate(0 ${formatSvgNumber(line * (i - (rows.length - 1) / 2))})`}>
          <Row row={row} shape={shape} reach={reach} doubled={doubled} names={names} />
        </g>
      ))}
    </g>
  );
}

interface RowProps {
  row: VoteTallyRow;
  shape: VoteTallyShape;
  /** Half the height of the notch. */
  reach: number;
  doubled: readonly ServerId[];
  names?: readonly string[];
}

type PipState = 'granted' | 'unknown' | 'refused';

const ORDER: readonly PipState[] = ['granted', 'unknown', 'refused'];

/** A response still in transit has not been counted, so its pip stays empty. */
const pipState = (vote: VoteState): PipState => (vote === 'granted' || vote === 'refused' ? vote : 'unknown');

function Row({ row: { voters, votes, majority }, shape: { pip, step, label, font }, reach, doubled, names }: RowProps) {
  const first = (-step * (votes.length - 1)) / 2;
  const pips = ORDER.flatMap((vote) => voters.flatMap((id, i) => (pipState(votes[i]) === vote ? { id, vote } : [])));
  return (
    <>
      {pips.map(({ id, vote }, i) => (
        <VoteDot
          key={id}
          vote={vote}
          voter={id}
          name={names?.[id - 1]}
          x={first + step * i}
          r={pip}
          label={label}
          font={font}
          isDoubled={doubled.includes(id)}
          isSurplus={i >= majority}
        />
      ))}
      <path
        className="ballot-notch"
        d={`M${formatSvgNumber(first + step * (majority - 0.5))} ${formatSvgNumber(-reach)}V${formatSvgNumber(reach)}`}
      />
    </>
  );
}

interface PipProps extends Partial<Pick<VoteTallyShape, 'label' | 'font'>> {
  vote: PipState;
  voter: ServerId;
  name?: string;
  x?: number;
  r: number;
  isDoubled?: boolean;
  /** It came after the majority was there. */
  isSurplus?: boolean;
}

/** A yes is filled and carries its voter's name, a no is crossed out; a vote that is out or on its way is empty. */
export function VoteDot({
  vote,
  voter,
  name = serverName(voter),
  x = 0,
  r,
  label = 'name',
  font = 12,
  isDoubled = false,
  isSurplus,
}: PipProps) {
  return (
    <g
      className={vote !== 'granted' ? undefined : isDoubled ? 'is-broken' : isSurplus ? 'is-surplus' : undefined}
      transform={`translate(${formatSvgNumber(x)} 0)`}
    >
      <circle className={`pip pip-${vote}`} r={r} />
      {vote === 'refused' && <path className="pip-cross" d={crossPath(r * 0.46)} />}
      {vote === 'granted' && label !== 'none' && (
        <text className="pip-name" fontSize={font} y={font * 0.34}>
          {label === 'name' ? [...name].slice(0, 2).join('') : (/^S(\d)$/.exec(name)?.[1] ?? [...name][0])}
        </text>
      )}
    </g>
  );
}
