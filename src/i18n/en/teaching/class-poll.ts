/** Questions to the class, on phones and on the projector. */
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

const answerCount = (count: number): string => (count === 1 ? '1 answer' : `${formatNumber(count)} answers`);

export const classPollTexts = {
  title: 'In class',
  waiting: 'You’ve joined the class. Questions will appear here.',
  own: 'Try it yourself',
  questionOpen: 'Your instructor has asked a question.',
  answerNow: 'Answer',
  lost: 'Can’t reach the class server. Trying to reconnect…',
  gone: 'This class has ended. Ask your instructor for the new link.',
  busy: 'The class can’t accept more phones right now. Trying again…',
  sent: 'Your answer has been sent. Look at the projector.',
  send: 'Send answer',
  unconfirmed: 'You haven’t sent this selection yet.',
  sending: 'Sending your answer…',
  notSent: 'Your answer hasn’t gone through yet. Trying again…',
  missed: 'Voting closed before your answer arrived.',
  answerAgain: 'Your instructor has started this question over, so please answer again.',
  closed: 'Voting has closed. Look at the projector.',
  /** Error messages for the instructor. */
  outages: {
    away: 'Can’t reach the class server. If “raftarium class” has stopped, restart it to pick up where you left off.',
    gone: 'The server is now running a different class. Open the instructor link that it printed.',
    redisFull: 'Redis is full or is rejecting writes. Phones will hold on to their answers until it recovers.',
    redisAway: 'The class server can’t reach Redis. The class will resume when Redis is back.',
  },
  elsewhere: 'The phones are following another window.',
  useThisWindow: 'Use this window instead',
  notWritten: 'Can’t write to the class file. Save the answers from the “Your class” page before you end the class.',
  surplus: (answers: number, phones: number): string =>
    `This vote has ${formatNumber(answers)} answers, but only about ${formatNumber(phones)} phones seem to be in the room. Someone may be voting more than once.`,
  /** Texts for a class that holds answers from a trial or an earlier section. */
  earlier: {
    held: (answers: number): string =>
      `This class has ${answerCount(answers)} so far. For another section, or after a trial, start a new class. The link stays the same, and you can still save these answers.`,
    onSlide: (answers: number): string =>
      `This class holds ${answerCount(answers)} from earlier. Next starts a new class and opens the vote.`,
    departed: (answers: number, blocksNext: boolean): string =>
      `${answerCount(answers)} came from ${answers === 1 ? 'a phone that has' : 'phones that have'} left, and someone new has joined since. Is this a new class?${blocksNext ? ' Choose one to continue.' : ''}`,
    same: 'It’s the same class',
    startNew: 'Start a new class',
    resume: 'Continue the earlier class',
    started: (number: number): string =>
      `Class ${number} has started. The CSV file will also include the answers from before.`,
  },
  desk: {
    title: 'Your class',
    join: 'Students can scan this code or type the URL.',
    phones: (count: number): string =>
      count === 0
        ? 'No one has joined yet'
        : count === 1
          ? '1 phone connected'
          : `${formatNumber(count)} phones connected`,
    begin:
      'Present a lecture in this browser. Whenever you reach a question, you can send it to your students’ phones.',
    connecting: 'Connecting to the class…',
    missing: 'No class is running here yet. Run “raftarium class” and open the instructor link that it prints.',
    notOpened: 'Couldn’t load the lecture. Run “raftarium class” again with the lecture’s file.',
    notSaved: 'Couldn’t get the answers from the class server. Try again once it’s back up.',
    lectures: 'Your lectures',
    save: 'Save phone answers as CSV',
  },
  /** Column headings and yes-or-no values for the CSV file. */
  columns: {
    question: 'Question',
    vote: 'Vote',
    phone: 'Phone',
    part: 'Part',
    answer: 'Answer',
    isRight: 'Right',
    sitting: 'Class',
    yes: 'yes',
    no: 'no',
  },
  ask: 'Ask the class',
  hands: 'Count hands',
  play: (choice: string) => `Play ${choice}`,
  answered: (count: number, phones: number): string => `${formatNumber(count)} of ${formatNumber(phones)} answered`,
  chose: (choice: string) => `The class chose “${choice}”:`,
  tied: (choice: string) => `It’s a tie, so let’s try “${choice}”:`,
  tried: (choice: string) => `Let’s try “${choice}”:`,
  partial: 'The connection dropped during the vote, so some answers may be missing.',
  noAnswers: 'Voting closed without any answers.',
  takenBack: (choice: string) => `Let’s undo “${choice}” and try again.`,
  show: 'Show results',
  again: 'Vote again',
  vote: (round: number): string => `Vote ${round}`,
  right: 'correct',
  handsFor: (choice: string): string => `Hands for ${choice}`,
  /** Texts for the role-play in which each group of students acts as one server in a cluster. */
  groups: {
    begin: 'Have students play the servers',
    title: 'You are the cluster',
    choose: 'Which server is your group?',
    you: (id: number): string => `Your group is ${server(id)}.`,
    other: 'Change',
    wait: 'When your server has a decision to make, it will appear here.',
    upTo: (id: number): string => `${server(id)} is deciding.`,
    sent: 'Your answer has been sent. You can still change it.',
    join: 'Students pick a server on their phones. Any server that nobody picks follows Raft automatically.',
    size: (count: number): string => (count === 1 ? '1 phone' : `${formatNumber(count)} phones`),
    start: 'Start',
    playing: 'Students are playing the servers',
    playingAbout: 'Crash the leader, partition the network, or send a write, and see how the groups respond.',
    decide: 'Continue with their answer',
    skip: 'Continue without them',
    earlier: (id: number, isRight: boolean): string =>
      `On the last question, ${server(id)} ${isRight ? 'was right' : 'made a mistake'}.`,
    answered: (answer: string): string => `You answered “${answer}”.`,
    did: (id: number, answer: string): string => `${server(id)}: “${answer}”.`,
  },
};
