/** Derives a challenge's question and answer pictures from the facts, options, and rule that it involves. */
import type { Challenge, ChallengeInstance } from '../../content/challenges';
import type { RunSegment } from '../../content/challenges/challenge-builders';
import { coreTopicOf } from '../../content/core-topics';
import { TOURS } from '../../content/tours/catalog';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import type { RuleId } from '../../engine/raft';
import { type AnyProtocolTypes, type AnyRun, isServerToServerPacket, SECOND } from '../../engine/sim';
import { lookOf } from '../../picture/stage/looks';
import { recentHistory } from '../../picture/stage/scene/recent-history';
import type { StagePart } from '../../picture/stage/stage-view';
import { SILENCE, type Step, type StepPicture } from '../../steps/step';
import { pictureOfRun, traceOfStep } from '../../steps/step-stage';
import { requestsIn, withDistinctValues } from '../exercise/distinct-values';

export interface PosedChallenge extends Omit<Challenge, 'draw'> {
  readonly situation: ChallengeInstance;
}

/** These rules involve only a leader and one follower, so majorities don't matter. */
const RULES_OF_A_PAIR: readonly (RuleId | undefined)[] = [
  'sendEntries',
  'sendSnapshot',
  'failConsistencyCheck',
  'stepBack',
  'keepEntries',
  'truncateConflict',
];

/** For these rules, the answer picture shows a tally. */
const RULES_THAT_COUNT: readonly (RuleId | undefined)[] = [
  'beginElection',
  'electAgain',
  'grantVote',
  'refuseStaleLog',
  'commitByCounting',
  'holdBackOldTerm',
  'serveRead',
  'beginJoint',
  'changeMember',
];

const hasHappened = ({ run, instant }: ChallengeInstance, type: 'restart' | 'changeMembers'): boolean =>
  run.actions.some(({ at, action }) => at <= instant && action.type === type);

/** The parts of the picture that a question needs. */
function pictureOf({ id, logs, client, situation }: PosedChallenge): StepPicture {
  const { run, instant, facts, rule, notes } = situation;
  const named = [...new Set(Object.values(facts).flatMap((fact) => ('servers' in fact ? fact.servers : [])))];
  const hasOnlyWrites = requestsIn(run).every(({ type }) => type === 'put');
  const isAboutValues = !hasOnlyWrites || Object.values(facts).some((fact) => 'text' in fact);
  // The tours store single words, so a question about them never shows keys.
  const keys = !protocolKitOf(run).hasRoles || (isAboutValues && coreTopicOf(id) === undefined);
  // The first tour doesn't show indexes or empty entries.
  const indexes = coreTopicOf(id)?.challenges[id].chapter !== TOURS[0].id || 'entry' in facts;
  const isTimeoutForced = run.actions.some(({ at, action }) => at >= instant && action.type === 'expireTimer');
  const needs = {
    logs,
    client,
    keys,
    indexes,
    values: client && (keys || isAboutValues),
    // A server that's made to time out may have the fullest ring of all.
    timers: notes?.type === 'timers' || !(logs || client || isTimeoutForced),
  };
  const unneeded = (Object.keys(needs) as (keyof typeof needs)[]).filter((part) => !needs[part]);
  const servers = situation.drawn ?? (RULES_OF_A_PAIR.includes(rule) && named.length === 2 ? named : null);
  return {
    arrangement: pictureOfRun(run, logs).arrangement,
    without: [...unneeded, 'verdicts', 'clock'],
    focus: servers && { servers, client: client && situation.drawn !== undefined },
    look: !logs && hasHappened(situation, 'restart') ? 'voteExercise' : 'exercise',
    pointers: 'nextIndex' in facts ? 'both' : undefined,
  };
}

const drawnRun = (run: AnyRun, { without }: StepPicture) => (without?.includes('keys') ? withDistinctValues(run) : run);

const leavingOut = (picture: StepPicture, ...parts: StagePart[]): StepPicture => ({
  ...picture,
  without: [...(picture.without ?? []), ...parts],
});

/**
 * The messages to hide in a question's picture. Client messages, heartbeats, replies, and messages that won't arrive
 * are always hidden. The others in flight are shown only if they all come from one server.
 */
function idleMessagesAt(step: Step): number[] {
  const trace = traceOfStep(step);
  const { journeys, frame } = recentHistory(trace, step.time);
  const news = journeys.filter(({ flight: { packet, dropReason }, end }) => {
    if (!isServerToServerPacket<AnyProtocolTypes>(packet) || end !== undefined || dropReason !== null) return false;
    const { mark, positive } = trace.kit.appearanceOf(packet);
    return mark !== 'heartbeat' && positive === null && frame.servers[packet.to - 1].status !== 'crashed';
  });
  const told = new Set(news.map(({ flight }) => flight.packet.from)).size === 1 ? news : [];
  return journeys.filter((one) => !told.includes(one)).map(({ flight }) => flight.key);
}

/** Whether the picture needs tallies, which show the configuration. */
const needsCounts = ({ situation }: PosedChallenge): boolean => hasHappened(situation, 'changeMembers');

/** If the question is about a write that's still to come, an earlier write's result would look like its answer. */
function answersSince({ situation: { run, instant } }: PosedChallenge): number | undefined {
  const [next] = requestsIn({ ...run, actions: run.actions.filter(({ at }) => at > instant) });
  return next?.type === 'put' ? instant : undefined;
}

export function questionStep(posed: PosedChallenge): Step {
  const { run, instant } = posed.situation;
  const picture = posed.hidesCommits ? leavingOut(pictureOf(posed), 'commit') : pictureOf(posed);
  const step = { id: 'question', run: drawnRun(run, picture), time: instant, sentence: SILENCE };
  return {
    ...step,
    picture: { ...(needsCounts(posed) ? picture : leavingOut(picture, 'tallies')), isQuestion: true },
    about: { untold: idleMessagesAt(step), timers: true, answersSince: answersSince(posed) },
  };
}

/** In a segment longer than this, messages are hidden because they would only flicker. */
const LONGEST_WITH_MESSAGES = 2 * SECOND;

/** The first and last steps of a segment, which shows either the outcome or an example of one of the choices. */
export function outcomeSteps(posed: PosedChallenge, { run: played, from, until }: RunSegment): [Step, Step] {
  const picture = pictureOf(posed);
  const run = drawnRun(played, picture);
  const { decidedAt, play, rule, tally, parts, untold } = posed.situation;
  const counts = needsCounts(posed) || lookOf(picture).showsVotes || RULES_THAT_COUNT.includes(rule);
  const hidden: StagePart[] = counts && tally === undefined ? [] : ['tallies'];
  // Without a tally, the reader counts the votes from the servers' labels.
  const look = tally === null && parts.some(({ id }) => id === 'votes') ? 'voteExercise' : picture.look;
  if (until - from > LONGEST_WITH_MESSAGES) hidden.push('messages');
  const question = questionStep(posed);
  const isDecided = decidedAt !== undefined && played === play.run;
  const last = {
    id: 'outcome',
    run,
    time: isDecided ? decidedAt : until,
    sentence: SILENCE,
    picture: leavingOut({ ...picture, look }, ...hidden),
    about: {
      ...(isDecided ? { timers: true, messages: true, untold } : { since: until + 1, messages: false }),
      claim: tally ?? undefined,
      answersSince: answersSince(posed),
    },
  };
  return [{ ...question, run, time: from === posed.situation.instant ? question.time : from }, last];
}
