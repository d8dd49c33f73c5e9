import type { ServerHost } from '../../sim';
import { type MessageLabel, messageLabel } from '../../trace/message-appearance';
import { createProtocolKit } from '../create-kit';
import { formatWrite, messageFields } from '../message-fields';
import type { ProtocolDefinition, ServerAppearance } from '../protocol-definition';
import { createDisplayLogConverter } from '../state-as-display-log';
import { twoPhaseDecisionOf } from './decision-evidence';
import { createTwoPhaseCommit } from './protocol';
import { createTwoPhaseChecks } from './safety-checks';
import {
  bootTwoPhaseServer,
  COORDINATOR_ID,
  type CommitOrAbort,
  EMPTY_TWO_PHASE_DISK,
  TWO_PHASE_RULE_SWITCHES,
  type TwoPhaseCommitTypes,
  type TwoPhaseLogRecord,
  type TwoPhaseMessage,
  type TwoPhaseServer,
} from './server';

const TWO_PHASE_COMMIT_DEFINITION: ProtocolDefinition<TwoPhaseCommitTypes> = {
  id: 'two-phase-commit',
  create: createTwoPhaseCommit,
  firstDurable: () => EMPTY_TWO_PHASE_DISK,
  serverOf: bootTwoPhaseServer,
  actions: ['refuse'],
  refuse: ({ hosts }, { server: id, refuses }) => {
    const { server, status } = hosts[id - 1];
    if (id === COORDINATOR_ID) return 'noSay';
    if (server.refuses === refuses) return 'noChange';
    return status === 'up' ? null : status;
  },
  refusal: 'abort' satisfies CommitOrAbort,
  switches: TWO_PHASE_RULE_SWITCHES,
  needsLeader: false,
  modes: [],
  rounds: [
    'askAll',
    'voteNo',
    'commitWhenAll',
    'abortOnNo',
    'abortOnSilence',
    'silenceIsYes',
    'callOff',
    'askAgain',
    'answerInquiry',
    'breakPromise',
    'recover',
    'stillInDoubt',
    'forget',
  ],
  createChecks: createTwoPhaseChecks,
  decisionOf: twoPhaseDecisionOf,
  looks: ['plain', 'asks', 'doubts'],
  factsOf: (host, { hosts }) =>
    host.id === COORDINATOR_ID
      ? coordinator(host, hosts.length - 1)
      : participant(host.server, hosts[COORDINATOR_ID - 1].server.last),
  logOf: (host) => logOf(host.server.log, (record) => record === host.server.log && isWritingCommit(host)),
  fieldsOf: (message) =>
    messageFields({
      transaction: message.transaction,
      write: message.type === 'Prepare' ? formatWrite(message.write) : undefined,
      vote: message.type === 'Vote' ? message.yes : undefined,
    }),
  labelOf,
  marks: {
    Prepare: 'vote',
    Vote: ({ yes }) => (yes ? 'granted' : 'denied'),
    Commit: 'append',
    Abort: 'rejected',
    Ack: 'success',
    Inquiry: 'prevote',
  },
  awaits: ({ id, server: { asked } }, { hosts }) => {
    if (id !== COORDINATOR_ID) return [COORDINATOR_ID];
    const heard = asked.map(({ decision, yes, acks }) => (decision === null ? yes : acks));
    return hosts.flatMap((host) => (heard.every((ids) => ids.includes(host.id)) ? [] : [host.id]));
  },
  stateOf: ({ id, server: { log, asked, promised, values } }) => ({
    role: id === COORDINATOR_ID ? 'coordinator' : 'participant',
    log: log === null ? 0 : `${log.number}: ${log.type} ${log.transaction}`,
    ...(id === COORDINATOR_ID
      ? { open: asked.map(({ transaction, decision }) => [transaction, decision]) }
      : { inDoubt: promised.map(({ transaction }) => transaction), values }),
  }),
};

function labelOf(message: TwoPhaseMessage): MessageLabel {
  if (message.type === 'Vote') return messageLabel(message.yes ? 'yes' : 'no');
  if (message.type !== 'Prepare') return messageLabel(SAYS[message.type]);
  return { ...messageLabel('canCommit'), cells: [{ text: formatWrite(message.write), note: '', look: 'open' }] };
}

const SAYS = { Commit: 'commit', Abort: 'abort', Ack: 'done', Inquiry: 'askOutcome' };

/** Whether the coordinator is still writing its commit decision to disk, so that a crash would undo it. */
const isWritingCommit = ({ id, server: { log }, durable, writeDoneAt }: ServerHost<TwoPhaseCommitTypes>): boolean =>
  id === COORDINATOR_ID && log?.type === 'commit' && log !== durable.log && Number.isFinite(writeDoneAt);

function coordinator(host: ServerHost<TwoPhaseCommitTypes>, participants: number): ServerAppearance {
  const { asked } = host.server;
  const voting = asked.find(({ decision }) => decision === null);
  if (voting !== undefined) return { look: 'asks', state: 'counting', numbers: [voting.yes.length, participants] };
  const telling = asked.at(-1);
  if (telling === undefined) return { look: 'leads', state: 'coordinator', numbers: [] };
  if (isWritingCommit(host)) return { look: 'leads', state: 'writingCommit', numbers: [] };
  const state = telling.decision === 'commit' ? 'tellingCommit' : 'tellingAbort';
  return { look: 'leads', state, numbers: [telling.acks.length, participants] };
}

/** @param begun the number of transactions so far; this participant may not have heard of the latest */
function participant({ promised, refuses, log }: TwoPhaseServer, begun: number): ServerAppearance {
  if (promised.length > 0) return { look: 'doubts', state: 'inDoubt', numbers: [] };
  const last = log?.type === 'commit' ? 'committed' : log?.type === 'abort' ? 'aborted' : 'participant';
  return {
    look: 'plain',
    state: refuses ? 'refuses' : last,
    numbers: log !== null && begun > 1 ? [log.transaction] : [],
  };
}

/** Shows each transaction with its latest log record that includes the write. */
const logOf = createDisplayLogConverter(({ transaction, type, write }: TwoPhaseLogRecord) =>
  write === null
    ? null
    : {
        column: transaction,
        text: `${write.key}=${write.value}`,
        note: type,
        look: type === 'commit' ? 'sure' : type === 'abort' ? 'void' : 'open',
      },
);

export const PROTOCOL_KIT = createProtocolKit(TWO_PHASE_COMMIT_DEFINITION);
