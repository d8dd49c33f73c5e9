/** Labels of the actions in menus and in the command palette. */
interface Words {
  readonly label: string;
  readonly states?: readonly [string, string];
  readonly also?: readonly string[];
}

const words = <Id extends string>(all: Record<Id, Words>): Record<Id, Words> => all;

export const uiCommandTexts = words({
  play: { label: 'Play or pause', states: ['Play', 'Pause'] },
  eventBack: { label: 'Previous event' },
  eventForward: { label: 'Next event' },
  singleBack: { label: 'Previous event, including heartbeats' },
  singleForward: { label: 'Next event, including heartbeats' },
  markBack: { label: 'Previous key moment' },
  markForward: { label: 'Next key moment' },
  serverBack: { label: 'Previous event on this server' },
  serverForward: { label: 'Next event on this server' },
  roundBack: { label: 'Back one round trip' },
  roundForward: { label: 'Forward one round trip' },
  secondBack: { label: 'Back one second' },
  secondForward: { label: 'Forward one second' },
  slower: { label: 'Slower' },
  faster: { label: 'Faster' },
  autoSpeed: { label: 'Automatic speed' },
  loopFrom: { label: 'Loop from here' },
  loopTo: { label: 'Loop to here' },
  loopOff: { label: 'Stop looping' },
  stops: { label: 'Stepping and breakpoints…' },
  toStart: { label: 'Go to start' },
  toEnd: { label: 'Go to end' },
  bookmark: { label: 'Bookmark this moment' },
  nextBookmark: { label: 'Next bookmark' },
  bookmarks: { label: 'Bookmarks…' },
  addToLecture: { label: 'Add to a lecture…' },
  makeFigure: { label: 'Make a figure' },

  selectServer: { label: 'Select a server' },
  crash: {
    label: 'Crash or restart',
    states: ['Crash', 'Restart'],
  },
  slowDisk: { label: 'Slow disk or normal disk', states: ['Slow disk', 'Normal disk'] },
  freeze: {
    label: 'Pause or resume',
    states: ['Pause', 'Resume'],
  },
  expireTimer: {
    label: 'Time out now',
  },
  isolate: {
    label: 'Isolate or reconnect',
    states: ['Isolate', 'Reconnect'],
  },
  machine: { label: 'Clock and disk…' },

  transfer: { label: 'Make leader' },
  refuse: { label: 'Vote no or yes', states: ['Vote no', 'Vote yes again'] },
  wipe: { label: 'Wipe disk' },
  compact: { label: 'Take a snapshot' },
  membership: { label: 'Add or remove', states: ['Remove from the cluster', 'Add to the cluster'] },
  addServer: { label: 'Add a server' },
  members: { label: 'Members…' },

  partition: { label: 'Partition…' },
  alignTimers: { label: 'Time out all at once' },
  spreadTimers: { label: 'Time out one by one' },
  restartAll: { label: 'Restart all servers' },
  heal: { label: 'Heal the network' },

  selectMessage: { label: 'Select a message' },
  drop: { label: 'Drop the message' },
  deliver: { label: 'Deliver now' },
  duplicate: { label: 'Duplicate' },

  read: { label: 'Send a read' },
  readHere: { label: 'Read its local copy' },
  write: { label: 'Send a write' },
  compose: { label: 'Write or read…', also: ['Clients'] },
  crashClient: {
    label: 'Crash or restart the client',
    states: ['Crash the client', 'Restart the client'],
  },

  why: { label: 'What just happened?' },
  inspector: { label: 'Inspector' },
  legend: { label: 'Legend' },
  ask: { label: 'Ask about these logs' },
  safety: { label: 'Safety checks' },
  zoomIn: { label: 'Zoom in' },
  zoomOut: { label: 'Zoom out' },
  zoomReset: { label: 'Reset zoom' },
  diagram: { label: 'Sequence diagram' },
  theme: { label: 'Next theme' },
  lecture: { label: 'Lecture' },
  fullScreen: { label: 'Full screen' },
  settings: { label: 'Settings…' },
  help: { label: 'Help and keyboard shortcuts' },
  palette: { label: 'Search…' },
  close: { label: 'Close' },

  undo: { label: 'Undo' },
  newCluster: { label: 'New cluster…', also: ['Protocol', 'Data centers', 'Sites'] },
  timing: { label: 'Timing and loss…', also: ['Latency', 'Client load', 'Network and links', 'Slow link'] },
  rules: { label: 'Rules…', also: ['Break Raft', 'Protocol options'] },
  scenarios: { label: 'Scenarios…' },
  nextGroup: { label: 'Next group' },
  branchHere: { label: 'Branch here' },
  branches: { label: 'Branches…' },
  share: { label: 'Share and save…' },
  saveRun: { label: 'Save run' },
  saveTrace: {
    label: 'Save trace',
  },
  open: { label: 'Open file…' },
  goTo: { label: 'Go to…' },
  traceFormat: { label: 'Trace your own Raft…' },
});

export const uiCommandGroupNames = {
  transport: 'Time',
  server: 'Selected server',
  network: 'Network',
  message: 'Selected message',
  client: 'Clients',
  view: 'View',
  run: 'Run',
};

const KEYS: Record<string, string> = {
  ' ': 'Space',
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
  Home: 'Home',
  End: 'End',
};

/** A key as it is printed on keyboards: "Shift + ←". */
export const formatShortcutKey = (key: string): string => {
  if (key === '+' || key === ' ') return KEYS[key] ?? key;
  return key
    .split('+')
    .map((part) => KEYS[part] ?? (part.length === 1 ? part.toUpperCase() : part))
    .join(' + ');
};
