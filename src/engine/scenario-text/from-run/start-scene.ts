/** Starts a scene at a state of the run, with a table of its logs. */
import { entriesBetween, entryAt, type LogIndex } from '../../cluster-model';
import { type ClusterFacts, clusterFactsOf, type ServerFacts } from '../../outline/cluster-facts';
import { compileScenario } from '../compile/compile-scenario';
import { RunRecorder } from '../compile/run-recorder';
import { SCENARIO_OPTIONS } from '../parse/parse-scenario';
import type { TableRow } from '../scenario-types';
import { RULE_NAMES } from '../syntax/rule-names';
import { FactComparer, operationOf } from './compare-facts';
import { printScene } from './print-scene';
import type { SceneSearch, Written } from './step-search';

export interface StartedScene {
  readonly header: readonly string[];
  readonly scene: SceneSearch;
  readonly written: Written;
}

export interface SceneSettings extends Omit<SceneSearch, 'comparer'> {
  /** The lines about sites and disks, which every scene repeats. */
  readonly settingLines: readonly string[];
  /** Whether to turn on the run's options, such as PreVote. */
  readonly hasOptions: boolean;
}

/** If the logs are longer than this, a table leaves out the committed entries that they share, except the last few. */
const LONG_LOG = 12;
const CONTEXT = 2;

function firstIndexOf({ servers }: ClusterFacts, least: LogIndex): LogIndex {
  if (servers.every(({ log }) => log.index < least + LONG_LOG)) return least;
  let shared = Math.min(Math.max(...servers.map(({ commit }) => commit)), ...servers.map(({ log }) => log.index));
  while (shared >= least && new Set(servers.map(({ log }) => entryAt(log, shared)?.term)).size > 1) shared--;
  return Math.max(least, shared + 1 - CONTEXT);
}

/** The index of the first entry that the run's logs still have. */
function leastIndexOf({ servers }: ClusterFacts): LogIndex {
  let root = servers[0].log;
  while (root.previous !== null) root = root.previous;
  return root.index + 1;
}

/** Null if no table can describe the state, as when a rule that's off has let the terms in a log decrease. */
export function startScene(settings: SceneSettings, all: ClusterFacts): StartedScene | null {
  const { spelling, names, hasNoop, hasOptions, settingLines } = settings;
  const facts = { ...all, servers: all.servers.slice(0, names.length) };
  const { servers, options, links } = facts;
  const firstIndex = firstIndexOf(facts, leastIndexOf(facts));
  const comparer = new FactComparer(names.length, firstIndex);
  // A table's candidate has just sent its requests, but the run's has had whatever answers it will get. So it starts a
  // term earlier and times out, unless PreVote would stop it, in which case its requests have to be dropped.
  const timesOut = ({ role, status }: ServerFacts) =>
    role === 'candidate' && status !== 'crashed' && !(hasOptions && options.preVote);
  const rows = servers.map(
    ({ log, commit, role, status }, i): TableRow => ({
      name: names[i],
      log: entriesBetween(log, firstIndex, log.index).map((entry) => ({
        term: entry.term,
        command: operationOf(entry),
      })),
      committed: Math.max(0, Math.min(commit, log.index) - firstIndex + 1),
      leader: role === 'leader',
      ...(role === 'candidate' && !timesOut(servers[i]) && { candidate: true }),
      down: status === 'crashed',
    }),
  );
  const ids = servers.map((_, i) => i + 1);
  const isOn = (option: keyof typeof options) => (option === 'noop' ? hasNoop : hasOptions && options[option]);
  const lines = [
    ...Object.entries(SCENARIO_OPTIONS).flatMap(([name, option]) => (isOn(option) ? spelling.option(name) : [])),
    ...options.off.map((rule) => spelling.ruleOff(RULE_NAMES[rule])),
    ...settingLines,
    ...names.flatMap((name, i) => (timesOut(servers[i]) ? spelling.with(spelling.timeout(name), { sentTo: [] }) : [])),
  ];
  const waiting = ids.filter((id) => rows[id - 1].candidate);
  const paused = ids.filter((id) => servers[id - 1].status === 'paused');
  // Terms and votes are typed only if the table's own assumptions would get them wrong.
  const withTerms = rows.map((row, i) => ({ ...row, term: servers[i].term - Number(timesOut(servers[i])) }));
  const withVotes = withTerms.map((row, i) => (timesOut(servers[i]) ? row : { ...row, votedFor: servers[i].vote }));
  for (const typed of [rows, withTerms, withVotes]) {
    const header = printScene(settings, { firstIndex, rows: typed }, { lines, waiting, paused, links });
    const compiled = compileScenario(header.join('\n'));
    if (!compiled.ok) continue;
    const recorder = new RunRecorder(compiled.value.run, compiled.value.end);
    const written = { recorder, facts: clusterFactsOf(recorder.cluster), lines: [], losses: [] };
    if (comparer.distance(written.facts, facts).shown === 0)
      return { header, scene: { ...settings, comparer }, written };
  }
  return null;
}
