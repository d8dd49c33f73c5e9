/** Steps, stops, speed, loop, branches, side-by-side views, and copies of an instant. */
import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

const FACETS = {
  status: 'status',
  role: 'role',
  term: 'term',
  vote: 'vote',
  commit: 'commitIndex',
  log: 'log',
};

export const playbackToolTexts = {
  steps: {
    title: 'Step by',
    event: 'Event',
    mark: 'Key moment',
    server: (id: number): string => (id === 0 ? 'Selected server' : `Event of ${server(id)}`),
    round: 'Message: sent, received, answered',
    back: (what: string): string => `${what}: back`,
    forward: (what: string): string => `${what}: forward`,
    noServer: 'Select a server first.',
  },

  stops: {
    title: 'Stop when',
    /** @param number what the protocol calls it: "term" */
    above: (number: string): string => `the ${number} first rises above`,
    playsOn: 'Until you act in it, this run plays on to its point. A notice names what breaks on the way.',
    passed: 'That has happened already. Go back, or choose a higher one.',
    own: 'Your own condition',
    subject: 'Who',
    what: 'What',
    whats: {
      commitIndex: 'has a commitIndex',
      logLength: 'has a log length',
      sent: 'sends',
      received: 'receives',
      dropped: 'loses a message',
      client: 'client gets a reply',
    },
    hasNumber: (number: string): string => `has ${/^[aeiou]/.test(number) ? 'an' : 'a'} ${number}`,
    role: 'Role',
    comparison: 'Comparison',
    value: 'Number',
    message: 'Message',
    outcome: 'Outcome',
    add: 'Add',
    full: 'Twelve conditions at most.',
    remove: (rule: string): string => `Remove: ${rule}`,
  },

  speed: {
    title: 'Speed',
    auto: 'Automatic speed',
    autoHint: 'Slow enough to follow; fast under a steady load.',
  },

  loop: {
    title: 'Loop a stretch',
    from: 'From',
    to: 'To',
    fromHere: 'From here',
    toHere: 'To here',
    set: 'Loop',
    off: 'No loop',
    order: 'The end must be at least a millisecond after the start.',
  },

  /** Shown beside the playback controls while active. */
  watch: {
    label: 'Active stops and loop',
    stops: (rules: readonly string[]): string => `Stops when ${rules.join(', or ')}`,
    loop: (from: number, to: number | null): string =>
      to === null
        ? `Loop from ${formatInstant(from)}: choose its end`
        : `Loop ${formatInstant(from)} – ${formatInstant(to)}`,
    change: 'Change',
    clearStops: 'Clear the stops',
    clearLoop: 'End the loop',
  },

  branches: {
    intro:
      'When you undo an action or act in the past, what happened after it is kept as a branch, unless it was only a moment.',
    none: 'One future so far. Act in the past, or press Branch here, and there are two.',
    tree: 'All branches, by where they split',
    /** @param at infinite while nothing differs */
    parts: (at: number): string => {
      if (!Number.isFinite(at)) return 'no difference yet';
      return at === 0 ? 'different from the start' : `splits at ${formatInstant(at)}`;
    },
    keep: 'Branch here',
    rename: 'Rename',
    renameOf: (name: string): string => `Rename ${name}`,
    title: (name: string): string => `Name of ${name}`,
    save: 'Save',
    cancel: 'Cancel',
    deleteOf: (name: string): string => `Delete ${name}`,
    open: 'Open',
    openOf: (name: string): string => `Open: ${name}`,
    beside: 'Side by side',
    besideOf: (name: string): string => `Side by side with ${name}`,
    other: 'Compare with another run',
    otherRule: 'The same, with one rule switched off or on',
    otherScenario: 'A scenario',
    rule: 'Rule',
    scenario: 'Scenario',
    show: 'Show side by side',
    without: (rule: string): string => `Without “${rule}”`,
    with: (rule: string): string => `With “${rule}”`,
  },

  share: {
    text: 'Copy as',
    kind: 'Format',
    kinds: { link: 'Link', text: 'Text', iframe: 'HTML frame', markdown: 'Markdown' },
    copy: 'Copy',
    copied: 'Copied',
    at: (run: string, time: string): string => (run.endsWith('?') ? `${run} At ${time}` : `${run}, at ${time}`),
    picture: 'Picture and video',
    pictureHint: 'This instant with its logs, as one self-contained file for a README, a paper or slides.',
    captioned: 'With title, sentence and link',
    filmHint: (seconds: number): string => `A video runs at the current speed, for at most ${seconds} seconds.`,
    cannotRecord: 'This browser cannot encode video here, so you get the frames as SVG files.',
    films: { next: 'Video from here', past: 'Video up to here', loop: 'Video of the loop' },
    filming: 'Making the video',
    keepOpen: 'Keep this panel open. Closing it cancels the video.',
    cancel: 'Cancel',
  },

  beside: {
    region: 'Two branches side by side',
    leave: 'End side by side',
    swap: 'Act here',
    onStage: 'You act here',
    looking: (until: number): string => `No difference up to ${formatInstant(until)}; looking further…`,
    sameAll: (until: number): string => `No difference up to ${formatInstant(until)}.`,
    first: (at: number): string => `First difference at ${formatInstant(at)}`,
    go: 'Go there',
    nothing: 'nothing at that moment',
    /** For when the events of both branches have the same description. */
    alike: (said: string): string => `The same step in both, but its messages or results differ: ${said}`,
    differ: (servers: readonly number[]): string =>
      servers.length === 0
        ? 'Each server is the same in both now.'
        : `${commonPhrases.servers(servers)} ${servers.length === 1 ? 'differs' : 'differ'} now.`,
    /** @param facet null for servers that exist in only one of the two. */
    facet: (facet: string | null, servers: readonly number[]): string =>
      `${facet === null ? 'Only in one' : `Different in ${facet}`}: ${commonPhrases.servers(servers)}`,
    facets: FACETS,
  },
};
