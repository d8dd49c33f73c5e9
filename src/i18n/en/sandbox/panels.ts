/** The texts of panels: dialogs and sheets. */
import { commonPhrases } from '../core/common-phrases';
import type { VoterCounts } from '../core/startup-texts';

const { server } = commonPhrases;

export const toolPanelTexts = {
  apply: 'Apply',

  panels: {
    members: 'Members',
    options: 'Protocol options',
    rules: 'Rules',
    scenarios: 'Scenarios',
    partition: 'Partition',
    network: 'Advanced network settings',
    machine: (id: number) => (id === 0 ? 'Clock and disk' : `Clock and disk of ${server(id)}`),
    timing: 'Timing and loss',
    branches: 'Branches',
    bookmarks: 'Bookmarks',
    addToLecture: 'Add to a lecture',
    stops: 'Stepping and breakpoints',
    legend: 'Legend',
    safety: 'Safety checks',
    summary: 'Raft on one page',
    ask: 'Ask about these logs',
    settings: 'Settings',
    newCluster: 'New cluster',
    share: 'Share and save',
    open: 'Open a file',
    goTo: 'Go to an instant',
    traceFormat: 'Trace your own Raft',
    help: 'Help',
    write: 'Write or read',
    inspector: 'Inspector',
  },

  partition: {
    intro: 'Servers on different sides cannot reach one another.',
    side: (id: number) => `Side of ${server(id)}`,
    sides: { A: 'A', B: 'B', C: 'C' },
    apply: 'Cut',
    heal: 'Heal the network',
    majority: (side: string, shares: VoterCounts) => {
      const [old, next] = shares.map(({ granted, all }) => commonPhrases.share(granted, all));
      return `Side ${side} has ${next === undefined ? old : `${old} old and ${next} new voters`}: a majority.`;
    },
    noMajority: 'No side has a majority, so nothing can be committed.',
    whole: 'All servers are on one side: the network is whole.',
  },

  network: {
    scope: 'Applies to',
    all: 'all links',
    one: (from: number, to: number) => `${server(from)} → ${server(to)}`,
    latencyMin: 'Shortest latency',
    latencyMax: 'Longest latency',
    shape: 'Distribution',
    shapes: { uniform: 'even', triangular: 'mostly in the middle', tail: 'a few very late' },
    loss: 'Lost',
    duplication: 'Duplicated',
    links: 'Single directions',
    linksHint: 'Rows send, columns receive.',
    mode: 'What a click does',
    modes: { cut: 'Cut', hold: 'Hold' },
    modeHints: {
      cut: 'A cut direction loses every message.',
      hold: 'A held direction keeps its messages until it is released.',
    },
    direction: (from: number, to: number) => `${server(from)} to ${server(to)}`,
    states: { open: 'open', apart: 'unreachable', cut: 'cut', held: 'held', both: 'cut and held' },
  },

  machine: {
    rate: 'Clock speed',
    rateUnit: '× real time',
    offset: 'Clock ahead by',
    diskMin: 'Fastest disk write',
    diskMax: 'Slowest disk write',
    clock: 'Clock',
    disk: 'Disk',
    noServer: 'Select a server first.',
  },

  sliders: {
    latency: 'Latency',
    loss: 'Lost messages',
    load: 'Client load',
    requests: (perSecond: number) => (perSecond === 0 ? 'only by hand' : `up to ${perSecond} a second`),
    needsElection: 'The range shows in the next election.',
    exact: 'Advanced network settings…',
  },

  timing: {
    intro: 'Each election timeout is random, between the shortest and the longest.',
    range: 'Election timeouts',
    electionMin: 'Shortest election timeout',
    electionMax: 'Longest election timeout',
    heartbeat: 'Heartbeat every',
    risky: 'Heartbeats are too far apart: followers will keep starting elections.',
  },

  faults: {
    number: 'Enter a number.',
    range: (min: string, max: string) => `From ${min} to ${max}.`,
    order: 'The maximum must not be below the minimum.',
    above: 'The maximum must be above the minimum.',
  },

  clients: {
    /** Explains why further requests are useless, by the mode that the protocol runs in. */
    inVain: {
      one: 'This cluster chooses one value, once, and refuses every write after that.',
    } as Readonly<Record<string, string>>,
    usual: 'New cluster for many values',
  },

  settings: {
    theme: 'Theme',
    language: 'Language',
    systemLanguage: 'Same as system',
    motion: 'Motion',
    motions: { auto: 'Same as system', reduce: 'Reduced', full: 'Full' },
    shortcuts: 'Single-key shortcuts',
    sound: 'Sounds for new roles and commits',
    on: 'On',
    off: 'Off',
    scale: 'Size',
    scaleValue: (scale: number) => `${Math.round(scale * 100)}%`,
  },

  newCluster: {
    servers: 'Servers',
    seed: 'Seed (leave empty for a random one)',
    seedFault: 'A whole number from 0 to 4,294,967,295.',
    create: 'Create',
  },

  share: {
    intro: 'Anyone who opens this address sees this run at this instant.',
    oneBranch:
      'Links and files have only the branch that is open. To keep another one with its bookmarks, open it and save it, too.',
    withNotes: 'The address has your notes, too. Frames and the QR code leave them out.',
    address: 'Address',
    preview: 'With a preview',
    previewIntro: 'In chats and posts, this address shows what the scenario is about. It opens at the start.',
    qr: 'QR code',
    qrIntro: 'Opens this instant on a phone, without your bookmarks and notes.',
    qrTooLong: 'This run is too long for a QR code. Share its address instead.',
    files: 'As a file',
    embed: 'Embed it in a page',
    filesIntro:
      'The run file has all it takes to repeat it: seed, configuration, actions. Its name says at which instant it opens. The trace has every transition so far.',
  },

  open: {
    intro:
      'Choose a saved run, an example (.raft), a trace (raft-trace/1) or the logs of a real cluster, such as etcd, Consul, TiKV or Kafka, or drop the files anywhere on the page. They stay on your computer.',
    choose: 'Choose a file…',
    text: 'Or paste a link, the contents of a file, or a table such as S1: 1 1 2',
    go: 'Open',
  },

  goTo: { time: 'Time', go: 'Go' },

  help: {
    intro:
      'This is a real cluster, simulated in your browser. Discs are servers, cells are what they store, and whatever travels is a message.',
    steps: [
      'Click a server, then crash it, pause it or cut it off. Watch how the others cope.',
      'Click a message to see its fields, drop it or deliver it now.',
      'Drag the timeline to go back. Act in the past, and the old future is kept as a branch.',
      'The address leads to this run: pause and copy it to share what you see.',
    ],
    keys: 'Keyboard shortcuts',
    keysOff: 'Single-key shortcuts are off in the settings. Esc and keys with Ctrl still work.',
    legend: 'What the marks mean',
    or: 'or',
  },
};
