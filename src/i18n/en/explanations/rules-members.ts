/** Rules of membership changes. */
import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import { actingServerName, defineExplanation, singularOrPlural, votersPhrase } from './rule-phrases';

const { server, servers, number } = commonPhrases;

const newcomers = ({ newcomers: ids }: TransitionFacts): string =>
  ids.length === 0 ? 'the new servers' : servers(ids);

/** The IDs in `ids` that aren't in `others`. */
const without = (ids: readonly number[], others: readonly number[]) => ids.filter((id) => !others.includes(id));

/** "Only S4 joins". */
const oneChange = ({ voters, oldVoters }: TransitionFacts): string => {
  const [came, left] = [without(voters, oldVoters), without(oldVoters, voters)];
  return came.length > 0 ? `Only ${server(came[0])} joins` : `Only ${server(left[0] ?? 0)} leaves`;
};

/** Why a change should not have started yet. */
const BROKEN = {
  configJump: 'This run allows several servers to change at once, so the old and new majorities might not overlap.',
  configOverlap: 'The previous change isn’t committed yet, but this run doesn’t wait for it.',
  configBeforeNoop: 'The leader hasn’t committed an entry from its own term yet, but this run doesn’t wait for that.',
};

const broken = ({ broken: rule }: TransitionFacts): string | null =>
  rule === 'configJump' || rule === 'configOverlap' || rule === 'configBeforeNoop' ? BROKEN[rule] : null;

const configuration = (f: TransitionFacts): string =>
  f.index === 0
    ? `the latest configuration in ${actingServerName(f)}’s log`
    : `entry ${f.index} in ${actingServerName(f)}’s log`;

export const membershipRuleExplanations = {
  catchUp: defineExplanation(
    (f) => `Why can’t ${newcomers(f)} vote yet?`,
    (f) =>
      `${actingServerName(f)} was asked to add ${newcomers(f)}, so it first sends ${f.index === 0 ? 'whatever it has' : `the log up to entry ${f.index}`}. For now, ${newcomers(f)} ${singularOrPlural(f.newcomers, 'is a learner', 'are learners')} and can’t vote. That way, commits don’t have to wait for an empty log to catch up.`,
    (f) => `${actingServerName(f)} started bringing ${newcomers(f)} up to date`,
    'A new server catches up as a non-voting learner before the configuration changes.',
  ),
  nextRound: defineExplanation(
    (f) => `Why can’t ${newcomers(f)} vote yet?`,
    (f) =>
      `Catch-up round ${f.round - 1} took at least an election timeout. Round ${f.round} sends ${newcomers(f)} the entries that were appended in the meantime, through entry ${f.index}.`,
    (f) => `${actingServerName(f)} started catch-up round ${f.round} for ${newcomers(f)}`,
    'Entries appended during one catch-up round are sent in the next.',
  ),
  caughtUp: defineExplanation(
    (f) => `Why can ${newcomers(f)} join now?`,
    (f) =>
      `${newcomers(f)} finished the last catch-up round in less than the minimum election timeout, so there can’t be much left to send. Now the configuration can change.`,
    (f) => `${newcomers(f)} caught up`,
    'Catching up ends with a round that takes less than the minimum election timeout.',
  ),
  giveUpCatchUp: defineExplanation(
    (f) => `Why ${singularOrPlural(f.newcomers, 'wasn’t', 'weren’t')} ${newcomers(f)} added?`,
    (f) =>
      `In ${number(10)} tries, ${newcomers(f)} never finished a catch-up round within an election timeout. ${actingServerName(f)} abandons the change because ${singularOrPlural(f.newcomers, 'such a slow voter', 'such slow voters')} would hold up commits.`,
    (f) => `${actingServerName(f)} gave up on ${newcomers(f)}`,
    'A new server that has not caught up after ten rounds is not added.',
  ),
  cancelCatchUp: defineExplanation(
    (f) => `Why ${singularOrPlural(f.newcomers, 'wasn’t', 'weren’t')} ${newcomers(f)} added?`,
    (f) =>
      `${actingServerName(f)} was asked to cancel the change while ${newcomers(f)} ${singularOrPlural(f.newcomers, 'was', 'were')} still catching up. The change had no entry in the log yet, so there’s nothing to undo, and another change can start right away.`,
    (f) => `${actingServerName(f)} canceled the change that would have added ${newcomers(f)}`,
    'Removing a server that’s still catching up cancels its change.',
  ),
  changeMember: defineExplanation(
    () => 'Who votes now?',
    (f) =>
      `${actingServerName(f)} appended entry ${f.index}. From now on, ${votersPhrase(f)}. ${broken(f) ?? `${oneChange(f)}, so every old majority shares a server with every new one.`}`,
    (f) => `${actingServerName(f)} appended entry ${f.index}: ${votersPhrase(f)}`,
    'A single entry adds or removes one server.',
  ),
  beginJoint: defineExplanation(
    () => 'Why are there two majorities now?',
    (f) =>
      `${actingServerName(f)} appended entry ${f.index}, a joint configuration in which ${votersPhrase(f)}. ${broken(f) ?? 'Until it ends, every election and every commit needs a majority of both.'}`,
    (f) => `${actingServerName(f)} appended the joint configuration, entry ${f.index}`,
    'Under a joint configuration, decisions need a majority of both the old and new configurations.',
  ),
  leaveJoint: defineExplanation(
    () => 'Why does the old configuration no longer count?',
    (f) =>
      `The joint entry is now on a majority of both configurations, so the old one can no longer make decisions alone. ${actingServerName(f)} appended entry ${f.index}. From now on, ${votersPhrase(f)}.`,
    (f) => `${actingServerName(f)} appended entry ${f.index}: ${votersPhrase(f)}`,
    'Once the joint configuration is committed, the leader appends the new one.',
  ),
  adoptConfiguration: defineExplanation(
    (f) => `Whose votes does ${actingServerName(f)} count now?`,
    (f) =>
      `According to ${configuration(f)}, ${votersPhrase(f)}. A server uses the latest configuration in its log, committed or not.`,
    (f) =>
      `${actingServerName(f)} uses ${f.index === 0 ? 'a different configuration' : `the configuration in entry ${f.index}`}`,
    'A server uses the latest configuration in its log, committed or not.',
  ),
  rollBackConfiguration: defineExplanation(
    (f) => `Why did ${actingServerName(f)} go back to an earlier configuration?`,
    (f) =>
      `${actingServerName(f)} deleted ${f.index === 0 ? 'an entry' : `entry ${f.index}`}, which held an uncommitted configuration. The previous one applies again, so ${votersPhrase(f)}.`,
    (f) => `${actingServerName(f)} went back to the previous configuration`,
    'Deleting a configuration entry brings back the previous one.',
  ),
  leaveCluster: defineExplanation(
    (f) => `Why does ${actingServerName(f)} leave?`,
    (f) =>
      f.broken === 'removeSelfEarly'
        ? `${actingServerName(f)} has stored entry ${f.index}, in which ${votersPhrase(f)}, but hasn’t committed it. In this run, it leaves immediately, even though the others may still need it to get that entry committed.`
        : `Entry ${f.index} is committed, so ${votersPhrase(f)}. ${actingServerName(f)} stayed on as the leader to get the change committed, and now it steps down.`,
    (f) => `${actingServerName(f)} left the cluster`,
    'A leader that isn’t in the new configuration steps down once that configuration is committed.',
  ),
  refuseSecondChange: defineExplanation(
    (f) => `Why does ${actingServerName(f)} reject the change?`,
    (f) =>
      `${SECOND[f.because === 'catchUp' || f.because === 'joint' ? f.because : 'pending'](f)} Only one membership change can be in progress at a time.`,
    (f) => `${actingServerName(f)} rejected a second change`,
    'A membership change can’t start until the previous one is committed.',
  ),
  refuseEarlyChange: defineExplanation(
    (f) => `Why does ${actingServerName(f)} reject the change?`,
    (f) =>
      `${actingServerName(f)} hasn’t committed an entry in term ${f.term} yet. An earlier leader’s unfinished change could still take effect, so ${actingServerName(f)} has to wait.`,
    (f) => `${actingServerName(f)} rejected a change before its first commit`,
    'A leader can’t change the configuration until it has committed an entry from its own term.',
  ),
};

const SECOND = {
  catchUp: (f: TransitionFacts): string =>
    `${actingServerName(f)} is still bringing ${newcomers(f)} up to date for the previous change.`,
  joint: (f: TransitionFacts): string => `The joint configuration in entry ${f.index} is still in effect.`,
  pending: (f: TransitionFacts): string => `The last change, entry ${f.index}, is not committed yet.`,
};
