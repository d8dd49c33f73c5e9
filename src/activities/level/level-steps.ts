/** The pictures of a level. A decision about a request focuses on its sender and the reader's server. */
import type { PendingLevelDecision } from '../../content/levels/judge-decisions';
import { type BeAServerLevel, USER_PLAYED_SERVER_ID } from '../../content/levels/level-types';
import type { MistakeConsequence } from '../../content/levels/mistake-consequences';
import type { Microseconds, Run } from '../../engine/sim';
import { recentHistory } from '../../picture/stage/scene/recent-history';
import type { StagePart } from '../../picture/stage/stage-view';
import { SILENCE, type Step, type StepPicture } from '../../steps/step';
import { traceOfStep } from '../../steps/step-stage';
import { withDistinctValues } from '../exercise/distinct-values';

const you = USER_PLAYED_SERVER_ID;

const isAboutEntries = ({ decides }: BeAServerLevel) => decides.some((decision) => decision.endsWith('Entries'));

function pictureOf(level: BeAServerLevel, hasCounts: boolean): StepPicture {
  // Voters compare logs, which can only differ if somebody has written.
  const hasLogs = isAboutEntries(level) || level.run.actions.some(({ action }) => action.type === 'clientRequest');
  const without: StagePart[] = ['verdicts', 'clock', 'keys', 'values', 'client', 'timers'];
  if (!hasCounts) without.push('tallies');
  if (!hasLogs) without.push('logs');
  return { arrangement: hasLogs ? 'rows' : 'ring', without, you, look: 'exercise' };
}

/**
 * A step that shows the cluster without messages. If a mistake violated a property of the logs, it focuses on the
 * servers involved.
 */
export function clusterStep(
  level: BeAServerLevel,
  run: Run,
  time: Microseconds,
  harm: MistakeConsequence | null = null,
): Step {
  const violation = harm?.type === 'broken' ? harm.violation : null;
  const isOfLogs = violation !== null && violation.property !== 'electionSafety';
  const picture = pictureOf(level, violation === null ? !isAboutEntries(level) : !isOfLogs);
  const focus = isOfLogs ? { servers: [...violation.servers, you] } : null;
  return {
    id: 'cluster',
    run: withDistinctValues(run),
    time,
    sentence: SILENCE,
    picture: { ...picture, focus, isHarm: violation !== null },
    about: { since: time + 1, messages: false },
  };
}

export function decisionStep(level: BeAServerLevel, run: Run, due: PendingLevelDecision): Step {
  const isRequest = due.decision === 'grantVote' || due.decision === 'acceptEntries' || due.decision === 'keepEntries';
  const servers = isRequest ? [due.message.from, you] : undefined;
  const step = { id: 'decision', run: withDistinctValues(run), time: due.at - 1, sentence: SILENCE };
  const { journeys } = recentHistory(traceOfStep(step), step.time);
  const arrivals = journeys.flatMap(({ flight, end }) => (end || flight.packet.to !== you ? [] : flight.arrivesAt));
  return {
    ...step,
    // A tally would give away the answer.
    picture: { ...pictureOf(level, false), focus: servers && { servers }, isVeiled: !isRequest },
    about: {
      since: Math.min(due.at, ...arrivals),
      servers,
      heartbeats: due.decision === 'acceptEntries',
    },
  };
}
