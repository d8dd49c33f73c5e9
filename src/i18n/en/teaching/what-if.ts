/** Captions for what happens after the instructor changes the cluster on a slide. */

import type { JointHalf } from '../../../engine/trace/reach';
import type { ConsequenceTexts } from '../../what-if-params';
import { commonPhrases } from '../core/common-phrases';

const { server: name, servers: names, number, capital } = commonPhrases;

const majorityOf = (half: JointHalf | null) =>
  half === null ? 'a majority' : `a majority of the ${half} configuration`;

const says: ConsequenceTexts = {
  crash: ({ server, isLeader }) => `What if ${isLeader ? `the leader, ${name(server)},` : name(server)} crashes now?`,
  restart: ({ server }) => `What if ${name(server)} restarts now?`,
  crashSite: ({ site }) => `What if every server in ${site} crashes now?`,
  restartSite: ({ site }) => `What if the servers in ${site} restart now?`,
  partition: ({ cutOffLeader, missing }) =>
    cutOffLeader === null
      ? 'What if the network is partitioned like this?'
      : `What if a partition leaves the leader, ${name(cutOffLeader)}, without ${majorityOf(missing)}?`,
  heal: () => 'What if the network heals now?',
  request: () => 'A client sends a new request.',

  timeout: ({ server, term, isRetry }) =>
    isRetry
      ? `Nobody won term ${term - 1}. ${name(server)} times out and asks for votes in term ${term}.`
      : `${name(server)} hasn’t heard from a leader in time, so it becomes a candidate in term ${term}.`,
  timeoutInMinority: ({ server, term, missing }) =>
    `${name(server)} times out and starts term ${term}. It can’t reach ${majorityOf(missing)}, so it won’t win no matter how often it tries.`,
  timeoutWhileBehind: ({ server, term }) =>
    `${name(server)} times out and starts term ${term}, but its log is behind, so it won’t get enough votes.`,
  timeoutWithoutVoters: ({ server, term, isCutOff }) =>
    `${name(server)} times out and starts term ${term}, but ${isCutOff ? 'the partition cuts it off from votes that it needs' : 'it needs a vote from a server that’s down'}.`,
  rival: ({ server, term }) => `${name(server)} times out too, and competes for votes in term ${term}.`,
  elected: ({ server, term, isJoint }) =>
    `${name(server)} gets a majority of the votes${isJoint ? ' in each configuration' : ''} and becomes the leader in term ${term}.`,
  stepsDown: ({ server, term }) => `${name(server)} learns about term ${term} and steps down.`,
  appends: ({ server, entry, term }) => `${name(server)} appends ${entry} to its log in term ${term}.`,
  replicates: ({ servers, entry }) => `The leader replicates ${entry} to ${names(servers)}.`,
  arrives: ({ servers, entry }) => `The leader had already sent ${entry}, so it still reaches ${names(servers)}.`,
  replyArrives: ({ server }) =>
    `${name(server)}’s reply was already on its way when it crashed, so the client still hears that its request succeeded.`,
  overwrites: ({ servers, entry }) =>
    `${names(servers)} ${servers.length === 1 ? 'replaces' : 'replace'} ${entry}, which conflicts with the leader’s log.`,
  commits: ({ server, entry, earlier, isJoint, endsJoint }) =>
    `${name(server)} hears that a majority${isJoint ? ' of each configuration' : ''} stores ${entry} and commits it.${earlier === null ? '' : ` That also commits everything before it, including ${earlier}.`}${endsJoint ? ' Then it appends the new configuration.' : ''}`,

  inherited: ({ server, entry, term }) =>
    `A majority stores ${entry}, but it’s from term ${term}. A leader counts replicas only for entries from its current term, so ${name(server)} can’t commit it yet.`,
  settled: ({ server, reached, all, hasOutsiders }) =>
    reached === all
      ? `${name(server)} is the leader and can reach every ${hasOutsiders ? 'voter' : 'server'}, so the cluster keeps working.`
      : `${name(server)} is the leader. ${capital(number(reached))} out of ${number(all)} ${hasOutsiders ? 'voters' : 'servers'} is still a majority, so the cluster keeps working.`,
  twoLeaders: ({ server, stranded, missing }) =>
    `${name(stranded)} still thinks it’s the leader, but it can’t reach ${majorityOf(missing)}. Only ${name(server)} can commit new writes.`,
  leftover: ({ server, entry }) =>
    `${name(server)} doesn’t have ${entry}, which never committed, so its client has to retry.`,
  lostCommit: ({ server, entry }) =>
    `${name(server)} is the leader but doesn’t have ${entry}, which was committed. That can happen only when a rule is broken or a disk is lost.`,
  tooFewUp: () =>
    'Too few servers are running to form a majority. No new write can commit until enough of them come back.',
  noMajority: () => 'No side has enough running servers for a majority, so no new write can commit until that changes.',
  oneMajority: ({ server, missing }) =>
    `${name(server)} needs both majorities but can’t reach ${majorityOf(missing)}, so nothing can commit.`,
  noLeader: () => 'The elections keep failing, and no write can commit until one of them succeeds.',

  survives: ({ entry, earlier }) =>
    earlier === null
      ? `The write of ${entry} is committed, and it survived.`
      : `The write of ${earlier} survived, and ${entry} is committed too.`,
  unsafe: ({ entry, isDoomed, isRuleOff, isWiped }) => {
    const wipe = isRuleOff ? 'a rule turned off and a disk wiped' : 'a disk wiped';
    return `The write of ${entry} was committed, but with ${isWiped ? wipe : 'a rule turned off'}, ${isDoomed ? 'the write is lost. No server that has it can win an election' : 'the next leader may not have it'}.`;
  },
  undecided: ({ entry }) => `The write of ${entry} hasn’t committed, so its client can’t count on it.`,
  discarded: ({ entry }) => `The write of ${entry} is gone from every log.`,

  changeNotStarted: ({ voters }) => `No membership change has started, so the configuration is still ${names(voters)}.`,
  changeAwaitsLearners: () => 'The change can’t begin until the learners catch up.',
  changeAbandoned: ({ voters, wasLogged }) =>
    `The change ${wasLogged ? 'was overwritten before it committed' : 'never reached a log'}, so the configuration is still ${names(voters)}.`,
  changeLeftOut: ({ server }) =>
    `The change hasn’t committed and isn’t in the leader’s log, so ${name(server)} keeps using the old configuration.`,
  changeUndecided: () => 'The change hasn’t committed, so it could still be either finished or overwritten.',
  changeHalfway: () =>
    'The joint entry is committed, so the change can’t be lost. A leader will finish it after committing an entry from its own term.',
  changeComplete: ({ voters }) => `The change is complete, and the configuration is now ${names(voters)}.`,
  changeUnsafe: ({ rivals }) =>
    `The change isn’t safe, because ${names(rivals)} can form a majority of the old configuration without it.`,
  changeLost: () => 'The change isn’t safe, even though it was committed.',
};

export const whatIfTexts = {
  says,
  join: (sentences: readonly string[]) => sentences.join(' '),
  entry: (index: number) => `entry ${index}`,
  jointEntry: 'the joint entry',
  newConfiguration: 'the new configuration',
  /**
   * Values for the write that lets a leader commit an entry from an earlier term. The tours don't use them, so they
   * can't be mistaken for a later write.
   */
  words: ['rice', 'soup', 'pie'],
  next: {
    consequence: 'Next: see what happens',
    write: 'Next: send another write',
    lecture: 'Next: undo this and return to the lecture',
  },
  returned: 'Back to the lecture, right where we left off',
};
