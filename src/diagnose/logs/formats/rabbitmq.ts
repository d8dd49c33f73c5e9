/**
 * Parses RabbitMQ logs. The metadata store and each quorum queue are separate Raft groups, run by the Ra library. Lines
 * name the queue, but rarely the node that wrote them.
 */
import { compileLinePatterns, type ServerLogFormat } from './log-format';

/**
 * A line about a queue begins with `queue 'orders' in vhost '/':`, or before RabbitMQ 3.8.10 with
 * `{'%2F_orders',rabbit@mq-a}:`.
 */
const QUEUE = /queue '([^']*)' in vhost '([^']*)':? (.*)/;
const SERVER = /(?:^|[\s>])\{?'?(?:%2F_)?([\w%.-]+)'?(?:,'?[\w@.-]+'?\})?: (.*)/;

/** The group name for lines that begin with "RabbitMQ metadata store:". */
const METADATA_STORE = 'store';

const OWN_NAME = /(?:\bnode {2,}:|Khepri clustering: Attempt to add node) '?([^\s']+@[^\s']+)/;
const START = /Logging: configured log handlers are now ACTIVE/;
const STOP = /SIGTERM received - shutting down|RabbitMQ is asked to stop/;

export const rabbitmqLogFormat: ServerLogFormat = {
  program: 'rabbitmq',
  sentences: compileLinePatterns(String.raw`[\w.-]+@[\w.-]+`, [
    ['led', ' -> leader in term: $term'],
    ['stood', ' -> candidate in term: $term', '^election called for in term $term'],
    ['probed', ' -> pre_vote in term: $term'],
    ['follows', ' -> … in term: $term'],
    ['voted', '^granting vote for …$other… for term $term'],
    ['deniedVote', '^declining vote {for|to} …$other… for term $term'],
    ['deniedKeepingTerm', '^declining pre-vote {for|to} …$other'],
    ['heard', 'saw append_entries_rpc from …$other… for term $term'],
    // This message may still name the previous leader, so treat it as unconfirmed.
    ['rumoured', 'detected a new leader …$other… in term $term'],
    ['leaderDown', '^Leader monitor down with'],
    // This looks like a role change in hashicorp/raft, but here the role stays the same.
    ['names', 'Re-entering follower state'],
    ['stopped', '^terminating with … in state'],
  ]),
  signs: [
    ' node   ',
    'rabbit on node ',
    ' are now ACTIVE',
    'SIGTERM received - ',
    'RabbitMQ is asked to stop',
    'Deleting server ',
    'Khepri clustering: ',
  ],
  context(text, evidence) {
    const node = OWN_NAME.exec(text);
    if (node !== null) evidence.isMe(node[1]);
    if (node?.[0].startsWith('node ')) evidence.tell('banner', {});
    if (START.test(text)) evidence.tell('began', {});
    if (STOP.test(text)) evidence.tell('stopped', {});
    if (text.includes('Deleting server rabbitmq_metadata ')) evidence.tell('deleted', { group: METADATA_STORE });
    const [, other, state] = /rabbit on node '?([^\s']+)'? (up|down)/.exec(text) ?? [];
    if (other !== undefined) evidence.isOther(other);
    if (state === 'down') evidence.trouble('lostPeer', null, { other });
    const [, name, host, rest] = QUEUE.exec(text) ?? [];
    const [, group = name, message = rest] = name === undefined ? (SERVER.exec(text) ?? []) : [];
    if (group === undefined) return null;
    const queue = host === undefined || host === '/' ? group : `${host}/${group}`;
    // Record the previous term, because a queue that's declared again keeps its name but starts over at term 0.
    const before = /^(?:granting|declining) vote .*previous term (?:was )?(\d+)/.exec(message)?.[1];
    if (before !== undefined) evidence.tell('follows', { term: Number(before), group: queue });
    return { group: queue, text: message };
  },
};
