import { formatDuration, formatPercent } from '../../format-numbers';
import { OLDEST_SUPPORTED_BROWSERS } from '../../oldest-browser-versions';
import { oldBrowserWarning } from '../site/old-browser';
import { commonPhrases } from './common-phrases';
import { startupTexts } from './startup-texts';

const { server } = commonPhrases;

export const appTexts = {
  ...startupTexts.app,
  name: 'Raftarium',
  pageTitle: 'Raftarium: Raft, running',
  skip: 'Skip to the content',
  close: 'Close',

  header: {
    /** @param scenario its name; null for a new cluster */
    run: (scenario: string | null, seed: number) => scenario ?? `Seed ${seed}`,
    changed: (scenario: string) => `Changed: ${scenario}`,
    servers: (count: number) => (count === 1 ? '1 server' : `${count} servers`),
    rulesOff: (count: number) => (count === 1 ? '1 rule is off' : `${count} rules are off`),
    rulesOffHint: (ids: readonly string[]) => `This is no longer the whole protocol. Off: ${ids.join(', ')}.`,
    protocol: 'Protocol',
    protocols: {
      raft: 'Raft',
      'two-phase-commit': 'Two-phase commit',
      paxos: 'Paxos',
      zab: 'Zab',
      'viewstamped-replication': 'Viewstamped Replication',
    },
    copy: 'Copy link',
    copied: 'Link copied',
    copyFailed: 'The browser blocked copying: copy the address above.',
    theme: 'Theme',
    themes: { auto: 'System', light: 'Light', dark: 'Dark', projector: 'Projector' },
    help: 'Help and keys',
    menu: 'Menu',
  },

  hints: {
    loss: (millionths: number) => `${formatPercent(millionths)} of messages get lost`,
    delay: (min: number, max: number) => `messages take ${formatDuration(min)} to ${formatDuration(max)}`,
    cut: 'Drag a line through the ring to cut anywhere.',
  },

  transport: {
    label: 'Playback',
    back: 'One event back',
    forward: 'One event forward',
    play: 'Play',
    pause: 'Pause',
    speed: 'Speed: virtual time per real time',
    auto: 'Auto',
    previousMoment: 'Previous key moment',
    nextMoment: 'Next key moment',
    now: 'Current virtual time',
  },

  /** The row of buttons of free play. */
  few: {
    label: 'What you can do',
    crash: (id: number) => `Crash ${server(id)}`,
    restart: (id: number) => `Restart ${server(id)}`,
    cut: 'Cut the network',
    heal: 'Heal the network',
    cutShort: 'Cut',
    healShort: 'Heal',
    timing: 'Timing and loss',
    timingShort: 'Timing',
    more: 'More',
    why: 'Why?',
    lose: 'Lose a message',
    back: 'Go back',
    arrange: { ring: 'As a ring', rows: 'In rows', roles: 'By role' },
  },

  /** A chapter that the reader has taken over. */
  taken: {
    wait: 'One moment: first they need a leader.',
  },

  /** What opens beside the stage. */
  tools: {
    label: 'Views',
    names: { timeline: 'Timeline', inspector: 'Inspector', clients: 'Clients', diagram: 'Diagram' },
  },

  groups: {
    label: 'Raft group shown',
    choice: (group: string, leader: number) => (leader === 0 ? `${group} no leader` : `${group} ${server(leader)}`),
  },

  client: {
    title: 'Client',
  },

  drop: 'Drop to open this file. It stays on your computer.',

  error: {
    title: 'Something went wrong',
    old: oldBrowserWarning(OLDEST_SUPPORTED_BROWSERS),
    text: 'Your run is not lost: the address below reopens it at the same instant.',
    detail: 'What happened',
    copy: 'Copy the address',
    copyDetail: 'Copy the details',
    resume: 'Continue from here',
    fresh: 'Start a new cluster',
  },
};
