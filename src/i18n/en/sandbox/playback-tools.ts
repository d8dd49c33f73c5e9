/** Texts for stepping, breakpoints, speed, loops, branches, and copying the current state. */
import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

export const playbackToolTexts = {
  /** The names of the ticks on the slider. */
  ticks: {
    at: (at: number, move: string): string => `${formatInstant(at)}: ${move}`,
    together: (names: readonly string[], more: number): string =>
      `${names.join('; ')}${more > 0 ? ` (and ${more} more)` : ''}`,
    request: (request: string, to: string | null): string => `a client sends ${request}${to ? ` to ${to}` : ''}`,
    moves: {
      crash: (who: string) => `${who} crashes`,
      restart: (who: string) => `${who} restarts`,
      start: (who: string) => `${who} starts up`,
      pause: (who: string) => `${who} pauses`,
      resume: (who: string) => `${who} resumes`,
      wipe: (who: string) => `${who} loses its disk`,
      expireTimer: (who: string) => `${who} times out`,
      send: (who: string, to: string) => `${who} sends entries to ${to}`,
      askVote: (who: string, to: string) => `${who} asks ${to} for its vote`,
      transfer: (who: string, to: string) => `${who} is asked to transfer leadership to ${to}`,
      compact: (who: string) => `${who} takes a snapshot`,
      decide: (who: string) => `a decision is made for ${who}`,
      setClock: (who: string) => `${who}’s clock changes`,
      setDisk: (who: string) => `${who}’s disk speed changes`,
      isolate: (who: string) => `${who} is isolated`,
      rejoin: (who: string) => `${who} reconnects`,
      cut: (who: string, to: string) => `the link from ${who} to ${to} is cut`,
      repair: (who: string, to: string) => `the link from ${who} to ${to} is repaired`,
      partition: () => 'the network is partitioned',
      heal: () => 'the network heals',
      drop: () => 'a message is dropped',
      duplicate: () => 'a message is duplicated',
      deliver: () => 'a message is delivered early',
      changeMembers: () => 'a membership change is requested',
      cancelChange: (who: string) => `${who} cancels the membership change`,
      setOptions: () => 'the options or rules change',
      setTiming: () => 'the timers change',
      setNetwork: () => 'the network’s delay or loss changes',
      setClients: () => 'the clients’ behavior changes',
    },
  },
  steps: {
    title: 'Step by',
    event: 'Event',
    mark: 'Key moment',
    server: (id: number): string => (id === 0 ? 'Selected server' : `Event on ${server(id)}`),
    round: 'Message: sent, received, answered',
    back: (what: string): string => `${what}: back`,
    forward: (what: string): string => `${what}: forward`,
    noServer: 'Select a server first.',
  },

  stops: {
    title: 'Stop when',
    /** @param number the protocol's word for a term */
    above: (number: string): string => `the ${number} first exceeds`,
    playsOn:
      'Unless you intervene, this scenario keeps playing until its key moment. You’ll see a notice if anything breaks along the way.',
    passed: 'That has already happened. Rewind or choose a higher number.',
    own: 'Custom condition',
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
    full: 'You can have up to 12 conditions.',
    remove: (rule: string): string => `Remove: ${rule}`,
  },

  speed: {
    title: 'Speed',
    auto: 'Automatic speed',
    autoHint: 'Plays slowly enough to follow and speeds up under a steady load.',
  },

  loop: {
    title: 'Loop part of the run',
    from: 'From',
    to: 'To',
    fromHere: 'From here',
    toHere: 'To here',
    set: 'Loop',
    off: 'No loop',
    order: 'The end must be at least a millisecond after the start.',
  },

  /** Shown beside the playback controls while a breakpoint or a loop is active. */
  watch: {
    label: 'Active breakpoints and loop',
    stops: (rules: readonly string[]): string => `Stops when ${rules.join(', or ')}`,
    loop: (from: number, to: number | null): string =>
      to === null
        ? `Loop starts at ${formatInstant(from)}. Choose where it ends`
        : `Loop ${formatInstant(from)} – ${formatInstant(to)}`,
    change: 'Change',
    clearStops: 'Clear breakpoints',
    clearLoop: 'Stop looping',
  },

  branches: {
    intro:
      'When you undo an action or change the past, the rest of the original run becomes a temporary branch, unless it was very short. Branches that you create or rename, and runs that you bookmark, stay in this browser until you delete them. If you name the current branch, it follows you until you change its past or leave it.',
    none: 'No branches yet. To create one, select “Branch here”, or rewind and change something.',
    tree: 'All branches and where they split',
    /** @param at when the runs diverge, or infinity if they haven't yet */
    parts: (at: number): string => {
      if (!Number.isFinite(at)) return 'no difference yet';
      return at === 0 ? 'different from the start' : `splits at ${formatInstant(at)}`;
    },
    bookmarks: (count: number): string => (count === 1 ? '1 bookmark' : `${count} bookmarks`),
    queued: (count: number): string => `${count} more waiting for a leader`,
    current: (branch: string | null): string => (branch === null ? 'Your run' : `Your run (${branch})`),
    temporary: 'temporary',
    elsewhere: 'From other runs',
    keep: 'Branch here',
    nameCurrent: 'Name this branch',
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
  },

  share: {
    text: 'Copy as',
    kind: 'Format',
    kinds: { link: 'Link', text: 'Text', markdown: 'Markdown' },
    at: (run: string, time: string): string => (run.endsWith('?') ? `${run} At ${time}` : `${run}, at ${time}`),
    picture: 'Image and video',
    preview: 'A preview of the image',
    sequenceHint: 'Show what has happened so far, as SVG, PNG, or Mermaid text.',
    exportSequence: 'Export the diagram…',
    captioned: 'Include title and caption',
    captionedWithLink: 'Include title, caption, and link',
    filmHint: (seconds: number): string => `The video plays at the current speed and lasts up to ${seconds} seconds.`,
    cannotRecord: 'This browser can’t encode video here, so you’ll get the frames as SVG files.',
    films: { next: 'Video from here', past: 'Video up to here', loop: 'Video of the loop' },
    filming: 'Creating the video',
    keepOpen: 'Keep this panel open. Closing it cancels the video.',
    cancel: 'Cancel',
  },
};
