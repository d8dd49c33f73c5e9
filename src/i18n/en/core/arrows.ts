/** The words on the arrows that messages leave behind, and what a screen reader says about them and about labels. */
import { commonPhrases } from './common-phrases';

const { list, capital } = commonPhrases;

type Names = readonly string[];

export const arrowTexts = {
  words: {
    preVote: 'pre-vote',
    ack: 'ack',
    entries: (count: number): string => `${count} entries`,
    handover: 'TimeoutNow',
    readIndex: 'read index',
    request: 'request',
    answer: 'answer',
    notLeader: 'not the leader',
    redirect: 'redirect',
  },
  remarks: { late: 'late', rejected: 'rejected', beforeCut: 'earlier', term: (term: number): string => `term ${term}` },
  remarked: (word: string, remark: string): string => `${word} (${remark})`,
  earlier: (count: number): string => `${count} earlier ${count === 1 ? 'message' : 'messages'} not shown`,
  /** The things that an author can point at, in the middle of a sentence. */
  targets: {
    client: (id: number): string => (id > 1 ? `client ${id}` : 'the client'),
    entry: (server: string, index: number): string => `entry ${index} on ${server}`,
    arrow: (from: string, to: string, isLate?: boolean): string =>
      `the ${isLate ? 'delayed message' : 'arrow'} from ${from} to ${to}`,
  },
  points: (target: string, words: string): string =>
    words === '' ? `The picture points at ${target}.` : `The label on ${target} says “${words}”.`,
  acksLost: (count: number): string => `${count} ${count === 1 ? 'ack' : 'acks'} lost`,
  says: (from: Names, to: Names, word: string, fate: 'arrived' | 'lost' | 'cut' | 'down'): string => {
    const were = from.length + to.length > 2 ? 'the messages were' : 'the message was';
    const ending = {
      arrived: '',
      lost: `, but ${were} lost`,
      cut: `, but ${were} blocked`,
      down: `, which ${to.length > 1 ? 'are' : 'is'} down`,
    };
    return `${capital(list(from))} sent “${word}” to ${list(to).replace(/^The /, 'the ')}${ending[fate]}.`;
  },
};
