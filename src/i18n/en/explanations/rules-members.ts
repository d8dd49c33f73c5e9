/** Rules of membership changes. */
import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import { actingServerName, defineExplanation, singularOrPlural, votersPhrase } from './rule-phrases';

const { server, servers, number } = commonPhrases;

const newcomers = ({ newcomers: ids }: TransitionFacts): string =>
  ids.length === 0 ? 'the new servers' : servers(ids);

/** The ids that are missing from the other list. */
const without = (ids: readonly number[], others: readonly number[]) => ids.filter((id) => !others.includes(id));

/** "Only S4 joins". */
const oneChange = ({ voters, oldVoters }: TransitionFacts): string => {
  const [came, left] = [without(voters, oldVoters), without(oldVoters, voters)];
  return came.length > 0 ? `Only ${server(came[0])} joins` : `Only ${server(left[0] ?? 0)} leaves`;
};

/** Why a change should not have started yet. */
const BROKEN = {
  configJump: 'Several servers change at once, which this run allows: an old and a new majority need not overlap.',
  configOverlap: 'The change before it is not committed yet, but this run does not wait.',
  configBeforeNoop: 'No entry of the leader’s own term is committed yet, but this run does not wait.',
};

const broken = ({ broken: rule }: TransitionFacts): string | null =>
  rule === 'configJump' || rule === 'configOverlap' || rule === 'configBeforeNoop' ? BROKEN[rule] : null;

const configuration = (f: TransitionFacts): string =>
  f.index === 0
    ? `the latest configuration in the log of ${actingServerName(f)}`
    : `entry ${f.index} in the log of ${actingServerName(f)}`;

export const membershipRuleExplanations = {
  catchUp: defineExplanation(
    (f) => `Why ${singularOrPlural(f.newcomers, 'does', 'do')} ${newcomers(f)} not vote yet?`,
    (f) =>
      `${actingServerName(f)} was asked to add ${newcomers(f)} and sends ${f.index === 0 ? 'what there is' : `the log up to entry ${f.index}`} first. Until then ${newcomers(f)} ${singularOrPlural(f.newcomers, 'is a learner', 'are learners')} without a vote, so that no majority has to wait for an empty log.`,
    (f) => `${actingServerName(f)} began to bring ${newcomers(f)} up to date`,
    'A new server catches up as a learner, without a vote, before the members change.',
  ),
  nextRound: defineExplanation(
    (f) => `Why ${singularOrPlural(f.newcomers, 'does', 'do')} ${newcomers(f)} still not vote?`,
    (f) =>
      `Round ${f.round - 1} of catching up took an election timeout or longer. Round ${f.round} sends ${newcomers(f)} what was appended meanwhile, up to entry ${f.index}.`,
    (f) => `${actingServerName(f)} began round ${f.round} for ${newcomers(f)}`,
    'What was appended during one round of catching up is sent in the next.',
  ),
  caughtUp: defineExplanation(
    (f) => `Why can ${newcomers(f)} join now?`,
    (f) =>
      `The last round of catching up took ${newcomers(f)} less than the shortest election timeout, so little can be missing. Now the members change.`,
    (f) => `${newcomers(f)} caught up`,
    'Catching up ends with a round that takes less than the shortest election timeout.',
  ),
  giveUpCatchUp: defineExplanation(
    (f) => `Why ${singularOrPlural(f.newcomers, 'is', 'are')} ${newcomers(f)} not added?`,
    (f) =>
      `In ${number(10)} rounds ${newcomers(f)} never caught up within an election timeout. ${actingServerName(f)} gives up the change, because ${singularOrPlural(f.newcomers, 'such a slow voter', 'such slow voters')} would hold up commits.`,
    (f) => `${actingServerName(f)} gave up on ${newcomers(f)}`,
    'A new server that has not caught up after ten rounds is not added.',
  ),
  changeMember: defineExplanation(
    () => 'Who votes now?',
    (f) =>
      `${actingServerName(f)} appended entry ${f.index}: from here on ${votersPhrase(f)}. ${broken(f) ?? `${oneChange(f)}, so every old majority shares a server with every new one.`}`,
    (f) => `${actingServerName(f)} appended entry ${f.index}: ${votersPhrase(f)}`,
    'One server is added or removed by one entry.',
  ),
  beginJoint: defineExplanation(
    () => 'Why are there two majorities now?',
    (f) =>
      `${actingServerName(f)} appended entry ${f.index}, a joint configuration: ${votersPhrase(f)}. ${broken(f) ?? 'Until it ends, every election and every commit needs a majority of both.'}`,
    (f) => `${actingServerName(f)} appended the joint configuration, entry ${f.index}`,
    'The joint configuration begins: decisions need a majority of both old and new.',
  ),
  leaveJoint: defineExplanation(
    () => 'Why does the old configuration no longer count?',
    (f) =>
      `A majority of the old configuration and one of the new store the joint one, so nobody can decide with the old one alone any more. ${actingServerName(f)} appended entry ${f.index}: from here on ${votersPhrase(f)}.`,
    (f) => `${actingServerName(f)} appended entry ${f.index}: ${votersPhrase(f)}`,
    'Once the joint configuration is committed, the new one follows.',
  ),
  adoptConfiguration: defineExplanation(
    (f) => `Whose votes does ${actingServerName(f)} count now?`,
    (f) =>
      `By ${configuration(f)}, ${votersPhrase(f)}. A server uses the latest configuration in its log, committed or not.`,
    (f) =>
      `${actingServerName(f)} uses ${f.index === 0 ? 'another configuration' : `the configuration of entry ${f.index}`}`,
    'A server uses the latest configuration in its log, committed or not.',
  ),
  rollBackConfiguration: defineExplanation(
    (f) => `Why did ${actingServerName(f)} go back to an earlier configuration?`,
    (f) =>
      `${actingServerName(f)} deleted ${f.index === 0 ? 'an entry' : `entry ${f.index}`} with a configuration that was never committed. The previous one applies again: ${votersPhrase(f)}.`,
    (f) => `${actingServerName(f)} went back to the previous configuration`,
    'Deleting a configuration entry brings back the previous one.',
  ),
  leaveCluster: defineExplanation(
    (f) => `Why does ${actingServerName(f)} leave?`,
    (f) =>
      f.broken === 'removeSelfEarly'
        ? `${actingServerName(f)} has only stored entry ${f.index}, by which ${votersPhrase(f)}. It has no vote there and leaves at once in this run, although the others may still need its vote to commit that entry.`
        : `Entry ${f.index} is committed: ${votersPhrase(f)}, and ${actingServerName(f)} no longer does. It led until now so that the change could be committed; now it steps down.`,
    (f) => `${actingServerName(f)} left the cluster`,
    'A leader that is not in the new configuration steps down once it is committed.',
  ),
  refuseSecondChange: defineExplanation(
    (f) => `Why does ${actingServerName(f)} refuse the change?`,
    (f) =>
      `${SECOND[f.because === 'catchUp' || f.because === 'joint' ? f.because : 'pending'](f)} The members change one step at a time.`,
    (f) => `${actingServerName(f)} refused a second change`,
    'The members change one step at a time: the last change has to be committed.',
  ),
  refuseEarlyChange: defineExplanation(
    (f) => `Why does ${actingServerName(f)} refuse the change?`,
    (f) =>
      `${actingServerName(f)} leads term ${f.term}, but no entry of that term is committed yet. A change by an earlier leader may still take effect or vanish, so ${actingServerName(f)} waits until it knows.`,
    (f) => `${actingServerName(f)} refused a change before its first commit`,
    'No member changes before an entry of the leader’s own term is committed.',
  ),
};

const SECOND = {
  catchUp: (f: TransitionFacts): string =>
    `${actingServerName(f)} is still bringing ${newcomers(f)} up to date for the previous change.`,
  joint: (f: TransitionFacts): string => `The joint configuration of entry ${f.index} is still in force.`,
  pending: (f: TransitionFacts): string => `The last change, entry ${f.index}, is not committed yet.`,
};
