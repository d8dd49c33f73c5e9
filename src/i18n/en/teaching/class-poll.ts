/** Questions to the class, on phones and on the projector. */
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

export const classPollTexts = {
  title: 'In class',
  waiting: 'You are in the room. Questions appear here.',
  own: 'Try it yourself',
  lost: 'The class’s server is away. This page keeps trying.',
  gone: 'This room has closed. Ask for the new address.',
  busy: 'The room lets nobody in just now. This page keeps trying.',
  sent: 'Your answer has been sent. Look at the projector.',
  sending: 'Sending your answer…',
  notSent: 'Your answer has not arrived yet. This page keeps sending it.',
  missed: 'The vote ended before your answer arrived.',
  closed: 'The vote is over. Look at the projector.',
  /** For the lecturer. */
  outages: {
    away: 'The class’s server is away. If “raftarium class” has ended, start it again: the class goes on.',
    gone: 'The server has another class now. Open the address that it has printed for you.',
    redisFull: 'Redis is full, or refuses to write. Phones keep their answers until it takes them again.',
    redisAway: 'The class’s server cannot reach Redis. The class goes on when Redis is back.',
  },
  notWritten: 'The class’s file cannot be written. Save the answers on your own page before you end the class.',
  surplus: (answers: number, phones: number): string =>
    `More answers (${formatNumber(answers)}) than phones (${formatNumber(phones)}). Phones have left, or somebody votes under several names.`,
  desk: {
    title: 'Your class',
    join: 'Students scan this, or type the address.',
    phones: (count: number): string =>
      count === 0
        ? 'Nobody is in the room yet'
        : count === 1
          ? 'One phone is in the room'
          : `${formatNumber(count)} phones are in the room`,
    begin:
      'Present a lecture in this browser. At each challenge, and each question of your own, you can ask the class, and the phones show it.',
    connecting: 'No class answers here yet. Start “raftarium class”, and open the address that it prints for you.',
    notOpened: 'The lecture could not be loaded. Start “raftarium class” with its file again.',
    notSaved: 'The answers could not be loaded from the class’s server. Try again when it is back.',
    lectures: 'Your lectures',
    save: 'Save all answers as CSV',
  },
  /** Of the table with all answers. */
  columns: {
    question: 'Question',
    vote: 'Vote',
    phone: 'Phone',
    part: 'Part',
    answer: 'Answer',
    isRight: 'Right',
    yes: 'yes',
    no: 'no',
  },
  ask: 'Ask the class',
  hands: 'Count hands',
  play: (choice: string) => `Play ${choice}`,
  answered: (count: number, phones: number): string => `${formatNumber(count)} of ${formatNumber(phones)} answered`,
  chose: (choice: string) => `The hall chose “${choice}”:`,
  takenBack: (choice: string) => `“${choice}” is taken back.`,
  show: 'Show the answers',
  again: 'Vote again',
  vote: (round: number): string => `Vote ${round}`,
  right: 'right',
  handsFor: (choice: string): string => `Hands for ${choice}`,
  /** The groups of the class are the servers of one cluster. */
  groups: {
    begin: 'Let groups be the servers',
    title: 'You are the cluster',
    choose: 'Which server is your group?',
    you: (id: number): string => `Your group is ${server(id)}.`,
    other: 'Change',
    wait: 'When it is up to you, you are asked here.',
    upTo: (id: number): string => `${server(id)} decides.`,
    sent: 'Your answer has been sent. You can still change it.',
    join: 'On the phones, each group chooses its server. Raft decides for a server without a group.',
    size: (count: number): string => (count === 1 ? '1 phone' : `${formatNumber(count)} phones`),
    start: 'Start',
    playing: 'The groups are the servers',
    playingAbout: 'Crash a leader, cut the network or write a value: the groups have to cope with it.',
    decide: 'Go on with their answer',
    skip: 'Go on without them',
    earlier: (id: number, isRight: boolean): string =>
      `Before this, ${server(id)} ${isRight ? 'was right' : 'made a mistake'}.`,
    did: (id: number, answer: string): string => `${server(id)}: “${answer}”.`,
  },
};
