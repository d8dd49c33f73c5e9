/** The embed. */
import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const badge: Record<string, string> = {
  leader: 'leader',
  election: 'election',
  crash: 'crash',
  cut: 'cut',
  restart: 'restart',
  heal: 'healed',
  members: 'members',
  snapshot: 'snapshot',
};

export const embedTexts = {
  title: 'A Raft cluster',
  open: 'Open this run',
  openHint: 'Opens this run at this instant on the full page',
  back: 'Previous key moment',
  forward: 'Next key moment',
  play: 'Play',
  pause: 'Pause',
  track: 'Time',
  lecture: 'Lecture',
  act: 'Try',
  crash: (id: number) => `Crash ${commonPhrases.server(id)}`,
  restart: (id: number) => `Restart ${commonPhrases.server(id)}`,
  write: 'Write',
  crashLeader: 'Crash the leader',
  newCluster: 'Start a new cluster',
  /** @param end in microseconds */
  trackValue: (time: number, end: number) => `${formatInstant(time)} of ${formatInstant(end)}`,
  marks: badge,
  narration: 'What just happened',
  logs: 'Logs',
  spacetime: 'Space-time diagram',
  clients: 'Clients',
  safety: 'Safety properties',
  retry: 'Try again',
  view: 'View',
  why: 'Why',
  cluster: 'Cluster',
  stopped: 'Stopped after five seconds. Click to continue.',
  missing: 'Something could not be loaded.',
  misspelt: (name: string, intended: string) => `There is no “${name}”. Did you mean “${intended}”?`,
  noWindow: 'This frame cannot open the presenter window. Open the run on its own page, and press S there.',
  faults: {
    run: 'The run in this address cannot be read: here is a new cluster.',
    code: 'This run brings its own code, which only the full page can run: here is a new cluster.',
    scenario: 'There is no such scenario: here is a new cluster.',
    challenge: 'There is no such challenge: here is a new cluster.',
    story: 'There is no such chapter: here is a new cluster.',
    step: 'There is no such step: this is the beginning.',
  },
};
