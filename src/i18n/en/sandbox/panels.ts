/** The texts of panels: dialogs and sheets. */
import { commonPhrases } from '../core/common-phrases';
import type { VoterCounts } from '../core/startup-texts';

const { server } = commonPhrases;

export const toolPanelTexts = {
  panels: {
    members: 'Members',
    rules: 'Rules',
    scenarios: 'Scenarios',
    partition: 'Partition',
    machine: (id: number) => (id === 0 ? 'Clock and disk' : `${server(id)}’s clock and disk`),
    timing: 'Timing and loss',
    branches: 'Branches',
    bookmarks: 'Bookmarks',
    addToLecture: 'Add to a lecture',
    makeFigure: 'Make a figure',
    stops: 'Stepping and breakpoints',
    legend: 'Legend',
    safety: 'Safety checks',
    ask: 'Ask about these logs',
    settings: 'Settings',
    newCluster: 'New cluster',
    share: 'Share and save',
    open: 'Open a file',
    goTo: 'Go to a time',
    traceFormat: 'Trace your own Raft',
    help: 'Help',
    write: 'Write or read',
    inspector: 'Inspector',
  },

  makeFigure: {
    iframe: 'Embed it in an iframe instead',
  },

  partition: {
    intro: 'Servers on different sides can’t reach each other.',
    side: (id: number) => `Side for ${server(id)}`,
    sides: { A: 'A', B: 'B', C: 'C' },
    apply: 'Partition',
    heal: 'Heal the network',
    majority: (side: string, shares: VoterCounts) => {
      const [old, next] = shares.map(({ granted, all }) => commonPhrases.share(granted, all));
      return `Side ${side} has ${next === undefined ? old : `${old} old and ${next} new voters`}, which is a majority.`;
    },
    noMajority: 'No side has a majority, so nothing can be committed.',
    whole: 'All servers are on the same side, so there’s no partition.',
  },

  network: {
    scope: 'Loss and latency on',
    all: 'all links',
    one: (from: number, to: number) => `${server(from)} → ${server(to)}`,
    latencyMin: 'Minimum one-way latency',
    latencyMax: 'Maximum one-way latency',
    localMin: 'Minimum latency within a site',
    localMax: 'Maximum latency within a site',
    shape: 'Distribution',
    shapes: { uniform: 'uniform', triangular: 'triangular', tail: 'long tail' },
    loss: 'Lost',
    duplication: 'Duplicated',
    links: 'Cut or hold a link',
    oneWay: 'One direction',
    both: (one: number, other: number) => `${server(one)} – ${server(other)}`,
    linksHint: 'Rows are senders and columns are receivers.',
    mode: 'Click action',
    modes: { cut: 'Cut', hold: 'Hold' },
    modeHints: {
      cut: 'A cut link drops every message sent in that direction.',
      hold: 'A held link queues its messages until you release it.',
    },
    direction: (from: number, to: number) => `${server(from)} to ${server(to)}`,
    states: { open: 'open', apart: 'unreachable', cut: 'cut', held: 'held', both: 'cut and held' },
  },

  machine: {
    rate: 'Clock speed',
    offset: 'Clock ahead by',
    diskMin: 'Fastest disk write',
    diskMax: 'Slowest disk write',
    noServer: 'Select a server first.',
  },

  sliders: {
    latency: 'One-way latency',
    latencyWithinSite: 'One-way latency within a site',
    roundTrip: (one: string, other: string): string => `${one}–${other} round trip`,
    etcd: 'Use etcd’s defaults',
    etcdHint: '100 ms heartbeats, 1–2 s timeouts, PreVote, and CheckQuorum',
    loss: 'Message loss',
    load: 'Client load',
    requests: (perSecond: number) => (perSecond === 0 ? 'manual only' : `up to ${perSecond}/s`),
    waitsForReplies: 'The client waits for each reply before it sends again, so latency limits the load.',
    whyRandom: 'Each timeout is drawn at random from this range. Narrow it to see why.',
    needsElection: 'You’ll see the effect in the next election.',
    more: 'Exact values',
    experiments: 'Measure other settings in Experiments',
  },

  timing: {
    range: 'Election timeouts',
    electionMin: 'Minimum election timeout',
    electionMax: 'Maximum election timeout',
    heartbeat: 'Heartbeat interval',
  },

  faults: {
    number: 'Enter a number.',
    range: (min: string, max: string) => `Enter a value from ${min} to ${max}.`,
  },

  clients: {
    /** Explains why further requests are useless, by the mode that the protocol runs in. */
    inVain: {
      one: 'This cluster chooses a single value and rejects every write after that.',
    } as Readonly<Record<string, string>>,
    usual: 'New cluster for multiple values',
  },

  settings: {
    theme: 'Theme',
    language: 'Language',
    systemLanguage: 'Same as system',
    motion: 'Motion',
    motions: { auto: 'Same as system', reduce: 'Reduced', full: 'Full' },
    shortcuts: 'Single-key shortcuts',
    sound: 'Play sounds for role changes and commits',
    on: 'On',
    off: 'Off',
    scale: 'Size',
    scaleValue: (scale: number) => `${Math.round(scale * 100)}%`,
  },

  newCluster: {
    servers: 'Servers',
    seed: 'Seed (leave empty for a random one)',
    sites: 'Sites (servers in each)',
    oneSite: 'One site',
    name: 'Name',
    site: (number: number): string => `Site ${number}`,
    serversIn: (site: string): string => `Servers in ${site}`,
    remove: (site: string): string => `Remove ${site}`,
    addSite: 'Add a site',
    unnamed: (number: number): string => `Enter a name for site ${number}.`,
    nameFault: (name: string, most: number): string =>
      `“${name}” can’t be a site’s name. Use up to ${most} letters, digits, and spaces, and a name that doesn’t already mean a site, a server, or the leader.`,
    sizeFault: (least: number, most: number): string => `The sites need ${least} to ${most} servers in total.`,
    inField: (field: string, fault: string): string => `${field}: ${fault}`,
    seedFault: 'Enter a whole number from 0 to 4,294,967,295.',
    create: 'Create',
    more: 'More settings',
  },

  share: {
    intro: 'Anyone who opens this link will see this run at this moment.',
    onlyOneFits: 'Both branches together are too long for one link, so this link has only the one that you’re on.',
    oneBranch:
      'Links and files include only the current branch. To keep another branch and its bookmarks, open it and save it separately.',
    withNotes: 'Copy link with notes',
    address: 'URL',
    preview: 'With a preview',
    previewIntro: 'This link shows a preview of the scenario in chats and posts. It opens at the start of the run.',
    qr: 'QR code',
    qrIntro: 'Opens this moment on a phone, without your bookmarks and notes.',
    qrTooLong: 'This run is too long for a QR code. Share the link instead.',
    files: 'As a file',
    figure: 'In a web page, an image, or slides',
    inPage: 'In a web page',
    figureIntro: 'A figure tells the run so far in captioned steps. It opens in the editor, where you can share it.',
    embed: 'Embed the exact run in an iframe',
    saveWithNotes: 'Save run with notes',
    filesIntro:
      'The run file has everything needed for a replay: the seed, configuration, and actions. Its file name sets the moment it opens at. The trace lists every transition so far.',
  },

  open: {
    intro:
      'Choose a saved run, an example (.raft), a trace (raft-trace/1), or logs from a real system such as etcd, Consul, TiKV, or Kafka. You can also drop files anywhere on the page. They stay on your computer.',
    choose: 'Choose a file…',
    text: 'Or paste a link, the contents of a file, or a table such as S1: 1 1 2',
    go: 'Open',
    report: 'Reopen the last log report',
  },

  goTo: { time: 'Time', go: 'Go' },

  help: {
    intro:
      'This is a working cluster, simulated in your browser. The circles are servers, the cells are their log entries, and the moving shapes are messages.',
    steps: [
      'Drag from one server to another to deliver just that exchange. With the keyboard, press Enter on a server and open “Messages and links”.',
      'Select a server to crash, pause, or isolate it, and watch how the others respond.',
      'Select a message to inspect it, drop it, or deliver it immediately.',
      'Drag the timeline to rewind. If you change the past, the original run is saved as a branch.',
      'To share what you see, pause and copy the link from the address bar.',
    ],
    keys: 'Keyboard shortcuts',
    keysOff: 'Single-key shortcuts are turned off in Settings. Esc and Ctrl shortcuts still work.',
    legend: 'What the symbols mean',
    or: 'or',
  },
};
