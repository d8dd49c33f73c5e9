/** The variables that a picture can show for each server, and the room that their columns need. */
import { isMember } from '../../engine/cluster-model';
import { MILLISECOND } from '../../engine/sim';
import type { ServerView } from '../../engine/trace/frame-types';
import type { ServerVariable } from '../../engine/trace/step-subject';
import { estimateTextWidth } from '../primitives/geometry';
import type { StageInstant } from '../stage/scene/stage-instant';

interface Column {
  /** The title where there's little room. */
  readonly brief?: string;
  /** Whether the leader keeps this variable for each follower. */
  readonly isLeaders?: boolean;
  /** Returns undefined if the server has no such variable right now. */
  read(server: ServerView, scene: StageInstant, leader: ServerView | null): number | string | undefined;
}

/** A crash clears a server's memory. */
const ofRunning =
  (name: 'commitIndex' | 'lastApplied'): Column['read'] =>
  (server) =>
    server.status === 'crashed' ? undefined : server[name];

const ofFollower =
  (name: 'nextIndex' | 'matchIndex'): Column['read'] =>
  ({ id }, _, leader) => {
    const isTracked =
      leader && (isMember(leader.configuration, id) || leader.leaderActivity?.catchUp?.newcomers.includes(id));
    return isTracked && id !== leader.id ? leader[name]?.[id] : undefined;
  };

const COLUMNS: Record<ServerVariable, Column> = {
  commitIndex: { brief: 'commit', read: ofRunning('commitIndex') },
  lastApplied: { brief: 'applied', read: ofRunning('lastApplied') },
  nextIndex: { brief: 'next', isLeaders: true, read: ofFollower('nextIndex') },
  matchIndex: { brief: 'match', isLeaders: true, read: ofFollower('matchIndex') },
  timeout: {
    read: ({ timer }, { texts }) =>
      timer?.kind === 'election' ? texts.verdicts.timeLeft(Math.round(timer.total / MILLISECOND)) : undefined,
  },
  configuration: { read: ({ configuration }, { texts }) => texts.verdicts.change.members(configuration.voters) },
};

/** On a stage narrower than this, the full titles would leave too little room for the logs. */
const WIDTH_FOR_TITLES = 1000;
/** The sizes of a title and of a value, and the space between two columns, in ems. */
const SIZES = { usual: { title: 0.87, value: 1.2, gap: 0.5 }, brief: { title: 1, value: 1, gap: 0.35 } };

export const variablesOf = ({ subject, view }: StageInstant): readonly ServerVariable[] =>
  subject.variables ?? view.variables ?? [];

/** The columns with their widths in ems, which depend on the cluster's size but not on its present values. */
export function columnsOf(scene: StageInstant) {
  const { options, texts, frame } = scene;
  const isBrief = options.size.width < WIDTH_FOR_TITLES;
  const fonts = SIZES[isBrief ? 'brief' : 'usual'];
  const samples: Partial<Record<ServerVariable, string>> = {
    timeout: texts.verdicts.timeLeft(999),
    configuration: texts.verdicts.change.members(frame.servers.map(({ id }) => id)),
  };
  return variablesOf(scene).map((name) => {
    const title = (isBrief && COLUMNS[name].brief) || (texts.verdicts.variables.titles[name] ?? name);
    const needs = [estimateTextWidth(title, fonts.title), estimateTextWidth(samples[name] ?? '9→9', fonts.value)];
    return { ...COLUMNS[name], name, title, fonts, width: Math.max(...needs) + fonts.gap };
  });
}
