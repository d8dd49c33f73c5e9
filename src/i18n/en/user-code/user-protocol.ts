/** Protocols that readers write from nothing. */
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

export const userProtocolTexts = {
  title: 'Write your own protocol',
  pageTitle: 'Your own protocol · Raftarium',
  ask: 'Four functions make a protocol. This one looks fine. What goes wrong?',
  /** Above any other code than the first example. */
  askAny: 'Four functions make a protocol. Does this one keep its promises?',
  console: 'Console',
  examples: 'Start from',
  names: {
    copying: 'Just copying',
    register: 'A majority stores it',
    election: 'The highest number leads',
  },
  /** Comments and promises in the code of the examples. No apostrophes in promises. */
  notes: {
    copying: {
      about: 'The leader stores a value, answers, and sends copies.',
      after: 'If it falls silent, the first to notice takes over.',
      disk: 'survives a crash',
      memory: 'does not',
      promise: 'The leader has every write that a client was told is done',
    },
    register: {
      about: 'A write is done when a majority has it on disk.',
      disk: 'the latest write of each key',
      memory: 'too few have confirmed these',
      promise: 'A majority has every write that is done, or a later one',
    },
    election: {
      about: 'Everybody says that they are there.',
      after: 'The highest number that one hears of leads.',
      promise: 'There is one leader at most',
    },
  },
  editor: 'Your protocol',
  leave: 'Press Esc, then Tab, to leave the editor.',
  hunt: 'Find what goes wrong',
  stop: 'Stop',
  play: 'Play it',
  sandbox: 'Open in free play',
  share: 'Copy link',
  shared: 'Link copied',
  save: 'Save as file',
  open: 'Open a file',
  all: 'All exercises',
  playing: 'The servers follow your code. Click one to crash it.',
  searching: (done: number, all: number): string =>
    done >= all
      ? 'Found. Now for the shortest way there…'
      : `${formatNumber(done)} of ${formatNumber(all)} clusters with failures`,
  broken: (promise: string): string => `This promise is broken: ${promise}.`,
  /**
   * @param events what was done to the cluster, each in a sentence
   * @param change what the server changed, as in the code; may be empty
   */
  because: (id: number, events: readonly string[], change: string): string => {
    const breaks = `${server(id)} broke it${change === '' ? '' : ` with ${change}`}.`;
    return events.length === 0
      ? `Nobody failed. ${breaks}`
      : `It took no more than this: ${events.join(' ')} Then ${breaks}`;
  },
  rough: 'Some messages come late, or never.',
  silent: 'Nobody fails, and still no client has an answer after four seconds.',
  right: (clusters: number, promises: number, answers: number): string =>
    promises === 0
      ? `Nothing was promised, so nothing could break. Add a promise, and ${formatNumber(clusters)} clusters will test it.`
      : `All promises held in ${formatNumber(clusters)} clusters with failures.${answers === 0 ? '' : ` Clients got ${formatNumber(answers)} answers.`}`,
  watch: 'Watch it',
  lost: 'Your code gave no answer and was stopped. Try again with less to do.',
  unread: 'The code in this link could not be read, so you see the usual start.',
  fromLink: 'This code came with the link. It runs only when you press a button.',
  /** In the sandbox, before code from a link runs. */
  brings: 'This run brings its own code',
  allow: 'Somebody wrote how its servers act. This code runs shut off from the page.',
  run: 'Run the code',
  read: 'Read it first',
  edit: 'Change the code',
  errors: {
    syntax: (line: number): string => `Line ${line} is not JavaScript.`,
    missing: 'There is none of the functions start, request, receive and timeout.',
    endless: (line: number): string => `Line ${line} repeats without end.`,
    memory: (line: number): string => `Line ${line} needs too much memory.`,
    stuck: (): string => 'One call in your code takes too long and was stopped. Does it make or search something huge?',
    unloaded: (): string =>
      'Your code did not start, because own-code.html could not be loaded. You may be offline, or this site blocks it.',
    thrown: (line: number | null, detail: string): string => (line === null ? detail : `Line ${line}: ${detail}`),
  },
  /** A short manual beside the code. */
  manual: 'How to write a protocol',
  parts: 'The parts of a protocol',
  given: {
    disk: 'what a server knows at first and still knows after a crash',
    memory: 'what it knows at first and loses in a crash',
    'start(me)': 'a server begins, or is back after a crash',
    'request(me, write)': 'a client asks to store write.value as write.key',
    'receive(me, message)': 'a message has come from message.from',
    'timeout(me)': 'the time that you asked for is over',
    promises: 'what must hold after every step; false means that it is broken',
    'show(me)': 'what the picture says, such as { leads: true, log: [] }; often not needed',
  },
  calls: 'What your functions can use',
  tools: {
    'me.id': 'your number: 3 for S3',
    'me.others': 'the numbers of the others; me.servers has all',
    'send(to, message)': 'to one server or to a list of them; any fields',
    'answer(write)': 'tells the client that it is done',
    'redirect(write, to)': 'tells the client whom to ask instead',
    'wait(ms)': 'calls timeout after so long; wait(150, 300) after a random time between',
    'console.log(…)': 'prints below the editor, and beside the picture',
  },
  judged: 'What promises get',
  facts: {
    servers: 'all that run, each with what it knows',
    disks: 'what is on each disk, also of those that are down',
    answered: 'the writes that clients were told are done',
    'me, was': 'the server that has just acted, after and before',
  },
};
