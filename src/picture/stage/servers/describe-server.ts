/** A server in words: a short accessible name for its disc, and sentences for the stage's description. */
import type { ServerView } from '../../../engine/trace/frame-types';
import { describeServer, serverStateText } from '../../texts/server-labels';
import { groupsLedBy } from '../group-columns';
import type { StageScene } from '../scene/stage-scene';
import type { StageServerState } from './server-state';

const MAX_ENTRIES = 14;
const MAX_VALUES = 3;

/** The latest entries of a log. Null if the picture has nothing to say about it. */
function logOf(scene: StageScene, { log, commitIndex }: ServerView) {
  if (!scene.shows('logs') || (log.index === 0 && scene.shows('indexes'))) return null;
  const hasTerms = scene.kit.hasRoles && scene.shows('terms');
  const entries: string[] = [];
  let entry = log;
  for (; entry.previous !== null && entries.length < MAX_ENTRIES; entry = entry.previous)
    if (!scene.isLeftOut(entry))
      entries.unshift([scene.labelOf(entry), hasTerms ? `(${scene.texts.chip(entry.term)})` : ''].join(' ').trim());
  const commit = scene.shows('commit') ? scene.columnAt(log, commitIndex) : null;
  return { entries, commit, isAbridged: entry.index > 0 && scene.columnAt(entry, entry.index) > 0 };
}

function valuesOf(scene: StageScene, { values, status }: ServerView): string[] | null {
  if (!scene.shows('values') || status === 'crashed' || (values.size === 0 && scene.shows('keys'))) return null;
  return [...values].slice(-MAX_VALUES).map((held) => scene.valueLabel(...held));
}

export function accessibleNameOf(scene: StageScene, server: ServerView, state: StageServerState): string {
  const { texts, view } = scene;
  // While clients keep writing, a name that changed with every entry would flood a screen reader.
  const isBusy = scene.progress.until === null && scene.frame.clients.some(({ interval }) => interval > 0);
  const [log, values] = isBusy ? [] : [logOf(scene, server), valuesOf(scene, server)];
  const entries = log && texts.verdicts.log(log.isAbridged ? ['…', ...log.entries] : log.entries, log.commit);
  const note = view.notes?.[server.id - 1] ?? entries ?? '';
  return describeServer(
    state,
    texts,
    [values ? texts.holds(values) : '', note, groupsLedBy(scene, server.id)],
    view.without,
  );
}

/** The log has its own sentence, because a page shows the logs as a table instead. */
export function sentencesAbout(scene: StageScene, server: ServerView, state: StageServerState) {
  const { texts, view, kit } = scene;
  const { spoken } = texts.verdicts;
  const { id, status, term, votedFor } = server;
  const { membership, half, handsOverTo, isolated, waiting } = state;
  const [log, values] = [logOf(scene, server), valuesOf(scene, server)];
  const role = scene.shows('roles') ? serverStateText({ ...state, status: 'up' }, texts) : '';
  const showsVote = kit.hasRoles && scene.look.offersDetails && scene.shows('terms') && votedFor !== null;
  const labels = [view.notes?.[id - 1] ?? '', groupsLedBy(scene, id)].filter(Boolean);
  const sentences = [
    kit.hasRoles
      ? spoken.server(id, status, role, scene.shows('terms') ? term : null)
      : status === 'up' && role !== ''
        ? spoken.state(id, role)
        : spoken.server(id, status, '', null),
    view.you === id ? spoken.you : '',
    showsVote ? spoken.voted(votedFor === id ? null : votedFor) : '',
    membership === 'leaving' || membership === 'removed' ? spoken.membership[membership] : '',
    kit.hasRoles && half !== null ? spoken.membership[half] : '',
    kit.hasRoles && handsOverTo !== null ? spoken.handsOver(handsOverTo) : '',
    isolated ? spoken.isolated : '',
    waiting > 0 ? spoken.waiting(waiting) : '',
    values ? spoken.values(values, server.values.size > MAX_VALUES) : '',
    labels.length > 0 ? spoken.labeled(labels) : '',
  ];
  return {
    says: spoken.join(sentences),
    saysOfLog: log ? spoken.log(log.entries, log.isAbridged, status === 'crashed' ? null : log.commit) : '',
  };
}
