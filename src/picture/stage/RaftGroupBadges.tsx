import type { Role, ServerId } from '../../engine/cluster-model';
import { useTexts } from '../../i18n';
import { ROLE_BADGE_SHAPES, serverBadgeStyleOf } from '../primitives/badges';
import { roleBadgeBox, roleBadgePath } from '../primitives/message-glyphs';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';

/** The roles of the servers in several Raft groups; index 0 is the first group. */
export interface RaftGroupRoles {
  /** The group that the rest of the picture shows, from 1. */
  readonly shown: number;
  readonly states: readonly GroupMembers[];
}

interface GroupMembers {
  /** Index 0 is S1. */
  readonly members: readonly { readonly role: Role; readonly status: 'up' | 'paused' | 'crashed' }[];
}

/** α, β, γ …, because Latin letters in badges are roles. */
export const raftGroupLetter = (group: number): string => 'αβγδεζηθι'.charAt(group - 1);

/** The angle of the first badge, a little past 12 o'clock. */
const FIRST_ANGLE = -1.2;
const ANGLE_STEP = 0.52;

/** The roles of one server in all groups: the letter is the group, the shape is the role. */
export function RaftGroupBadges({ id, groups, r }: { id: ServerId; groups: RaftGroupRoles; r: number }) {
  const size = Math.max(8.6, r * 0.24);
  const { stage: texts, common } = useTexts();
  const roles = groups.states.flatMap(({ members }, i) =>
    members[id - 1] === undefined || members[id - 1].status === 'crashed'
      ? []
      : texts.inGroup(raftGroupLetter(i + 1), texts.role[members[id - 1].role]),
  );
  const badges = groups.states.map(({ members }, i) => {
    const member = members[id - 1];
    if (member === undefined || member.status === 'crashed') return null;
    const angle = FIRST_ANGLE + ANGLE_STEP * i;
    return (
      <RaftGroupBadge
        // biome-ignore lint/suspicious/noArrayIndexKey: a group is its place.
        key={i}
        letter={raftGroupLetter(i + 1)}
        role={member.role}
        shown={groups.shown === i + 1}
        size={size}
        x={Math.cos(angle) * r * TIMER_RING_RADIUS_RATIO}
        y={Math.sin(angle) * r * TIMER_RING_RADIUS_RATIO}
      />
    );
  });
  return roles.length === 0 ? null : (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a group is not interactive.
    <g role="img" aria-label={common.labelled(common.server(id), common.parts(roles))}>
      {badges}
    </g>
  );
}

interface RaftGroupBadgeProps {
  letter: string;
  role: Role;
  shown: boolean;
  size: number;
  x?: number;
  y?: number;
}

export function RaftGroupBadge({ letter, role, shown, size, x = 0, y = 0 }: RaftGroupBadgeProps) {
  const shape = ROLE_BADGE_SHAPES[serverBadgeStyleOf(role, 'up')];
  return (
    <g
      className={`badge look-${role}`}
      transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`}
      data-cover={roleBadgeBox(shape, size + 2.6, x, y)}
    >
      <path className={shown ? 'badge-shown' : 'badge-halo'} d={roleBadgePath(shape, size + 2.6)} />
      <path className="badge-halo" d={roleBadgePath(shape, size + 1.2)} />
      <path className="badge-shape" d={roleBadgePath(shape, size)} />
      <text className="badge-letter" fontSize={12} y={4.2}>
        {letter}
      </text>
    </g>
  );
}
