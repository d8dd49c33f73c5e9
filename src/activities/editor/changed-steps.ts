/** Finds the steps that an edit above them has changed, and marks their captions with a comment. */
import { type Entry, entriesBetween } from '../../engine/cluster-model';
import { type ClusterFacts, clusterFactsOf } from '../../engine/outline/cluster-facts';
import type { CompiledScenario } from '../../engine/scenario-text';
import { operationOf } from '../../engine/scenario-text/from-run/compare-facts';
import { advanceCluster, createRaftCluster } from '../../engine/sim';
import { deletedEntries } from '../../engine/trace/harm';
import type { DraftTexts } from '../../i18n';
import { draftCaption } from '../../steps/drafts/run-steps';
import type { ScenarioPreview } from './preview';

/** A mark is recognized by its sign, so that it outlasts a change of language. */
export const isMarkLine = (line: string): boolean => /^\s*\/\/ ⚠/.test(line);

const commandsOf = (entries: readonly Entry[]) => entries.map(operationOf);

/**
 * What a step does to each server, in a form that ignores at which indexes it happens. Its draft caption counts too,
 * because it also speaks of servers that the step leaves alone.
 */
function effectOf(before: ClusterFacts, after: ClusterFacts, answers: unknown, draft: string): string {
  const servers = after.servers.map(({ status, role, term, vote, log, commit }, i) => {
    const old = before.servers[i] ?? after.servers[i];
    const isMoved = old.status !== status || old.role !== role || old.term !== term || old.vote !== vote;
    return [
      isMoved && [old.role, status, role, status === 'up' && old.status === 'up' && [term, vote]],
      commandsOf(deletedEntries(log, old.log)),
      commandsOf(deletedEntries(old.log, log)),
      role === 'leader' && commit > old.commit && commandsOf(entriesBetween(log, old.commit + 1, commit)),
    ];
  });
  const [was, is] = [before, after].map(({ links }) => JSON.stringify(links));
  return JSON.stringify([servers, was !== is && is, answers, draft]);
}

/** The effect of each of a scene's steps, by its line. */
function effectsIn(scene: CompiledScenario | undefined, texts: DraftTexts): Map<number, string> {
  const effects = new Map<number, string>();
  if (scene === undefined) return effects;
  const cluster = createRaftCluster(scene.run);
  advanceCluster(cluster, scene.run, scene.start);
  let before = clusterFactsOf(cluster);
  for (const { line, from, at } of scene.steps) {
    advanceCluster(cluster, scene.run, at);
    const after = clusterFactsOf(cluster);
    const answers = cluster.clients.flatMap(({ recent }) =>
      recent.flatMap(({ finishedAt, status, value }) => (finishedAt > from ? [status, value] : [])),
    );
    effects.set(line, effectOf(before, after, answers, draftCaption({ run: scene.run, from, at }, texts)));
    before = after;
  }
  return effects;
}

/**
 * Marks the steps below the line `after` whose effect differs, or that an error had kept from playing. They have moved
 * down by `shift` lines. Only the edited scene can have changed.
 */
export function withChangedStepsMarked(
  lines: readonly string[],
  old: ScenarioPreview,
  edited: ScenarioPreview | null,
  { after, shift }: { readonly after: number; readonly shift: number },
  texts: DraftTexts,
): string[] {
  const index = edited?.lesson.scenes.findLastIndex(({ line }) => line <= Math.max(1, after)) ?? -1;
  if (!edited?.lesson.scenes[index]?.steps.some(({ line }) => line > after)) return [...lines];
  const [was, is] = [old, edited].map((one) => effectsIn(one?.lesson.scenes[index], texts));
  return lines.flatMap((line, i) => {
    const isChanged = i + 1 > after && is.has(i + 1) && is.get(i + 1) !== was.get(i + 1 - shift);
    return isChanged && !isMarkLine(lines[i + 1] ?? '') ? [line, `// ⚠ ${texts.mark}`] : line;
  });
}
