import { formatInstant } from '../../format-numbers';
import { clusterActionTexts } from './cluster-actions';

const badge: Record<string, string> = {
  leader: 'leader',
  election: 'election',
  crash: 'crash',
  cut: 'partition',
  restart: 'restart',
  heal: 'healed',
  members: 'membership',
  snapshot: 'snapshot',
};

export const embedTexts = {
  title: 'A Raft cluster',
  open: 'Open this run',
  openHint: 'Open this moment of the run on the full site',
  back: 'Previous key moment',
  forward: 'Next key moment',
  play: 'Play',
  pause: 'Pause',
  track: 'Time',
  lecture: 'Lecture',
  act: 'Actions',
  actions: clusterActionTexts,
  newCluster: 'Start a new cluster',
  /** @param end the end of the slider's range, in microseconds */
  trackValue: (time: number, end: number) => `${formatInstant(time)} of ${formatInstant(end)}`,
  marks: badge,
  narration: 'What just happened',
  logs: 'Logs',
  sequence: 'Sequence diagram',
  spacetime: 'Space-time diagram',
  clients: 'Clients',
  safety: 'Safety properties',
  retry: 'Try again',
  view: 'View',
  why: 'Why',
  cluster: 'Cluster',
  stopped: 'Paused after five seconds. Select to continue.',
  missing: 'Part of this embed didn’t load.',
  misspelt: (name: string, intended: string) => `There is no “${name}” parameter. Did you mean “${intended}”?`,
  noWindow: 'The presenter window can’t be opened from this embed. Open the run on the full site and press S there.',
  faults: {
    run: 'The run in this link can’t be read, so here’s a new cluster instead.',
    code: 'This run includes custom code, which only works on the full site. Here’s a new cluster instead.',
    scenario: 'That scenario doesn’t exist, so here’s a new cluster instead.',
    challenge: 'That challenge doesn’t exist, so here’s a new cluster instead.',
    story: 'That chapter doesn’t exist, so here’s a new cluster instead.',
    step: 'That step doesn’t exist, so we’re starting from the beginning.',
  },
};
