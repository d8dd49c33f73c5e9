/** What has just happened, for screen readers. */
import { commonPhrases } from '../core/common-phrases';

const { server, servers, capital } = commonPhrases;

/** The voters in a configuration. `next` is the new half of a joint configuration, and is otherwise empty. */
interface ConfigurationVoters {
  readonly voters: readonly number[];
  readonly next: readonly number[];
}

interface AnnouncementFacts {
  readonly leader: { readonly server: number; readonly term: number } | null;
  readonly candidates: readonly number[];
  readonly preCandidates: readonly number[];
  readonly steppedDown: readonly number[];
  readonly lostQuorum: readonly number[];
  readonly left: readonly number[];
  readonly handover: { readonly from: number; readonly to: number; readonly failed: boolean } | null;
  readonly learners: readonly number[];
  readonly gaveUp: boolean;
  readonly configuration: ConfigurationVoters | null;
  readonly rolledBack: readonly number[];
  readonly installed: readonly number[];
  readonly crashed: readonly number[];
  readonly restarted: readonly number[];
  readonly paused: readonly number[];
  readonly resumed: readonly number[];
  readonly network: 'cut' | 'healed' | null;
}

const members = ({ voters, next }: ConfigurationVoters): string =>
  next.length === 0
    ? `The ${voters.length === 1 ? 'only voter is now' : 'voters are now'} ${servers(voters)}`
    : `Joint configuration: decisions need a majority of ${servers(voters)} and a majority of ${servers(next)}`;

export const announcementSentence = (facts: AnnouncementFacts): string => {
  const sentences: string[] = [];
  const say = (ids: readonly number[], verb: string) => {
    if (ids.length > 0) sentences.push(`${servers(ids)} ${verb}.`);
  };
  say(facts.crashed, 'crashed');
  say(facts.restarted, 'restarted');
  say(facts.paused, 'paused');
  say(facts.resumed, 'resumed');
  if (facts.network !== null)
    sentences.push(facts.network === 'cut' ? 'The network is partitioned.' : 'The network has healed.');
  say(facts.lostQuorum, 'lost contact with a majority and stepped down');
  say(facts.left, 'left the cluster');
  say(facts.steppedDown, 'stepped down');
  if (facts.handover !== null) {
    const { from, to, failed } = facts.handover;
    sentences.push(
      failed
        ? `${server(from)} abandoned the leadership transfer.`
        : `${server(from)} is transferring leadership to ${server(to)}.`,
    );
  }
  say(facts.preCandidates, facts.preCandidates.length === 1 ? 'asks for pre-votes' : 'ask for pre-votes');
  say(facts.candidates, facts.candidates.length === 1 ? 'starts an election' : 'start elections');
  if (facts.leader !== null)
    sentences.push(`${server(facts.leader.server)} is the leader in term ${facts.leader.term}.`);
  say(facts.learners, facts.learners.length === 1 ? 'is catching up as a learner' : 'are catching up as learners');
  if (facts.gaveUp) sentences.push('The new servers were too slow and were not added.');
  if (facts.configuration !== null) sentences.push(`${members(facts.configuration)}.`);
  say(facts.rolledBack, 'went back to the previous configuration');
  say(facts.installed, 'installed a snapshot');
  return capital(sentences.join(' '));
};
