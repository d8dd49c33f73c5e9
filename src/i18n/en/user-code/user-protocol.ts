/** Texts for the protocols that readers write from scratch. */
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

export const userProtocolTexts = {
  title: 'Write your own protocol',
  pageTitle: 'Your own protocol · Raftarium',
  ask: 'A protocol is just four functions. This one looks fine, but can you spot what goes wrong?',
  /** Shown above any code other than the first example. */
  askAny: 'A protocol is just four functions. Does this one keep its promises?',
  console: 'Console',
  examples: 'Start from',
  names: {
    copying: 'Naive replication',
    register: 'Majority writes',
    election: 'Highest ID wins',
  },
  /** The comments and property names in the examples' code. Property names must not contain apostrophes. */
  notes: {
    copying: {
      about: 'The leader stores a value, replies to the client, and then replicates it.',
      after: 'If it goes silent, the first server to notice takes over.',
      disk: 'survives a crash',
      memory: 'lost in a crash',
      promise: 'The leader has every acknowledged write',
    },
    register: {
      about: 'A write is done when a majority has it on disk.',
      disk: 'the latest write to each key',
      memory: 'writes still waiting for a majority',
      promise: 'A majority has every acknowledged write, or a later one',
    },
    election: {
      about: 'Every server announces that it is alive.',
      after: 'Each server treats the highest ID it hears from as the leader.',
      promise: 'There is at most one leader',
    },
  },
  editor: 'Your protocol',
  leave: 'Press Esc, then Tab, to leave the editor.',
  hunt: 'Find what goes wrong',
  stop: 'Stop',
  play: 'Run it',
  sandbox: 'Open in the sandbox',
  share: 'Copy link',
  shared: 'Link copied',
  save: 'Save to a file',
  open: 'Open a file',
  playing: 'The servers are running your code. Select one to crash it.',
  searching: (done: number, all: number): string =>
    done >= all
      ? 'Found a failure. Looking for the shortest way to reproduce it…'
      : `Tested ${formatNumber(done)} of ${formatNumber(all)} clusters with failures`,
  broken: (promise: string): string => `This promise was broken: ${promise}.`,
  /**
   * @param events what was done to the cluster, each in a sentence
   * @param change what the server changed, as in the code; may be empty
   */
  because: (id: number, events: readonly string[], change: string): string => {
    const breaks = `${server(id)} broke it${change === '' ? '' : ` with ${change}`}.`;
    return events.length === 0
      ? `No failures were needed. ${breaks}`
      : `Here’s all it took: ${events.join(' ')} Then ${breaks}`;
  },
  rough: 'Some messages are delayed or lost.',
  silent: 'Even with no failures, no client has received a reply after four seconds.',
  right: (clusters: number, promises: number, answers: number): string =>
    promises === 0
      ? `Your protocol has no promises to check. Add one, and it will be tested on ${formatNumber(clusters)} clusters.`
      : `All promises held in ${formatNumber(clusters)} clusters with failures.${answers === 0 ? '' : ` Clients got ${formatNumber(answers)} replies.`}`,
  watch: 'Watch it',
  lost: 'Your code didn’t respond and was stopped. Try making it do less work.',
  unread: 'Couldn’t read the code in this link, so here’s the starter code instead.',
  changed: 'The code has changed. Run it to update the cluster.',
  fromLink: 'This code came from a link or a file. It won’t run until you press a button.',
  /** Shown in the sandbox before code from a link runs. */
  brings: 'This run includes custom code',
  allow: 'These servers use custom code. It runs in isolation from the rest of the page.',
  run: 'Run the code',
  read: 'Read it first',
  edit: 'Edit the code',
  errors: {
    syntax: (line: number): string => `Line ${line} has a syntax error.`,
    missing: 'Define at least one of the functions start, request, receive, and timeout.',
    endless: (line: number): string => `Line ${line} is stuck in an infinite loop.`,
    memory: (line: number): string => `Line ${line} uses too much memory.`,
    stuck: (): string =>
      'A call in your code took too long and was stopped. Is it building or searching something huge?',
    unloaded: (): string =>
      'Your code didn’t start because own-code.html couldn’t be loaded. You may be offline, or this site may be blocking it.',
    thrown: (line: number | null, detail: string): string => (line === null ? detail : `Line ${line}: ${detail}`),
  },
  /** A short manual beside the code. */
  manual: 'How to write a protocol',
  parts: 'The parts of a protocol',
  given: {
    disk: 'the initial values of the state that survives a crash',
    memory: 'the initial values of the state that’s lost in a crash',
    'start(me)': 'called when a server starts or restarts',
    'request(me, write)': 'called when a client asks to store write.value under write.key',
    'receive(me, message)': 'called when a message arrives from message.from',
    'timeout(me)': 'called when the timer you set runs out',
    promises: 'conditions that must hold after every step. Return false to report a violation',
    'show(me)': 'what to draw, such as { leads: true, log: [] } (optional)',
  },
  calls: 'What your functions can use',
  tools: {
    'me.id': 'your server ID, such as 3 for S3',
    'me.others': 'the IDs of the other servers (me.servers includes yours)',
    'send(to, message)': 'sends an object with any fields to one server or a list of servers',
    'answer(write)': 'tells the client that its write succeeded',
    'redirect(write, to)': 'tells the client which server to try instead',
    'wait(ms)': 'calls timeout after that many milliseconds. wait(150, 300) picks a random time in that range',
    'console.log(…)': 'prints below the editor and next to the picture',
  },
  judged: 'What promises can inspect',
  facts: {
    servers: 'the state of every running server',
    disks: 'the contents of every disk, including those of crashed servers',
    answered: 'the writes that have been acknowledged to clients',
    'me, was': 'the server that just acted, after (me) and before (was) the step',
  },
};
