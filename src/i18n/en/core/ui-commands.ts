/** Labels of the actions in menus and in the command palette. */
interface Words {
  readonly label: string;
  readonly states?: readonly [string, string];
  readonly also?: readonly string[];
}

const words = <Id extends string>(all: Record<Id, Words>): Record<Id, Words> => all;

export const uiCommandTexts = words({
  play: { label: 'Play or pause', states: ['Play', 'Pause'] },
  eventBack: { label: 'One event back' },
  eventForward: { label: 'One event forward' },
  markBack: { label: 'Previous key moment' },
  markForward: { label: 'Next key moment' },
  serverBack: { label: 'Previous event on this server' },
  serverForward: { label: 'Next event on this server' },
  roundBack: { label: 'Back along a message and its answer' },
  roundForward: { label: 'Forward along a message and its answer' },
  secondBack: { label: 'One second back' },
  secondForward: { label: 'One second forward' },
  slower: { label: 'Slower' },
  faster: { label: 'Faster' },
  autoSpeed: { label: 'Automatic speed' },
  loopFrom: { label: 'Loop from here' },
  loopTo: { label: 'Loop to here' },
  loopOff: { label: 'End the loop' },
  stops: { label: 'Steps, stops, loop…' },
  toStart: { label: 'To the start' },
  toEnd: { label: 'To the end' },
  bookmark: { label: 'Bookmark this instant' },
  nextBookmark: { label: 'Next bookmark' },
  bookmarks: { label: 'Bookmarks…' },
  addToLecture: { label: 'Add to a lecture…' },

  selectServer: { label: 'Select a server' },
  crash: {
    label: 'Crash or restart',
    states: ['Crash', 'Restart'],
  },
  freeze: {
    label: 'Pause or resume',
    states: ['Pause', 'Resume'],
  },
  expireTimer: {
    label: 'Time out now',
  },
  isolate: {
    label: 'Isolate or rejoin',
    states: ['Isolate', 'Rejoin'],
  },
  machine: { label: 'Clock and disk…' },

  transfer: { label: 'Transfer leadership to it' },
  refuse: { label: 'Say no, or yes again', states: ['Say no', 'Say yes again'] },
  wipe: { label: 'Wipe its disk' },
  compact: { label: 'Snapshot now' },
  membership: { label: 'Add or remove', states: ['Remove from the cluster', 'Add to the cluster'] },
  addServer: { label: 'Add a server' },
  members: { label: 'Members…' },

  partition: { label: 'Partition…' },
  alignTimers: { label: 'Time out all at once' },
  spreadTimers: { label: 'Time out one by one' },
  restartAll: { label: 'Restart all servers' },
  heal: { label: 'Heal the network' },
  network: { label: 'Exact numbers and links…', also: ['Network and links'] },

  selectMessage: { label: 'Select a message' },
  drop: { label: 'Drop the message' },
  deliver: { label: 'Deliver it now' },
  duplicate: { label: 'Duplicate it' },

  read: { label: 'Client read' },
  readHere: { label: 'Read its own copy' },
  write: { label: 'Client write' },
  compose: { label: 'Write or read…' },
  crashClient: {
    label: 'Crash or restart the client',
    states: ['Crash the client', 'Restart the client'],
  },

  why: { label: 'What just happened?' },
  inspector: { label: 'Inspector' },
  legend: { label: 'Legend' },
  summary: { label: 'Raft’s rules beside the cluster' },
  ask: { label: 'Ask about these logs' },
  safety: { label: 'Safety checks' },
  zoomIn: { label: 'Larger' },
  zoomOut: { label: 'Smaller' },
  zoomReset: { label: 'Normal size' },
  diagram: { label: 'Space-time diagram' },
  lightPast: { label: 'Highlight causes' },
  lightFuture: { label: 'Highlight effects' },
  foldQuiet: { label: 'Fold quiet stretches' },
  theme: { label: 'Next theme' },
  lecture: { label: 'Lecture' },
  fullScreen: { label: 'Full screen' },
  settings: { label: 'Settings…' },
  help: { label: 'Keys' },
  palette: { label: 'Search…' },
  close: { label: 'Close' },

  undo: { label: 'Undo' },
  newCluster: { label: 'New cluster…', also: ['Protocol'] },
  timing: { label: 'Timing and loss…', also: ['Latency', 'Client load'] },
  options: { label: 'Protocol options…' },
  rules: { label: 'Rules…', also: ['Break Raft'] },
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
  traceFormat: { label: 'Record your own Raft…' },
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
