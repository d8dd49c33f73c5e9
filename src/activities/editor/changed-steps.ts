/** Keeps captions true after an edit. It redrafts those that are still ours, and marks the author's with a comment. */
import { type Entry, entriesBetween } from '../../engine/cluster-model';
import { type ClusterFacts, clusterFactsOf } from '../../engine/outline/cluster-facts';
import { type CompiledScenario, linesOf, type ScenarioStep } from '../../engine/scenario-text';
import { operationOf } from '../../engine/scenario-text/from-run/compare-facts';
import { spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import { subjectOf } from '../../engine/scenario-text/syntax/sentences';
import { advanceCluster, createRaftCluster } from '../../engine/sim';
import { deletedEntries } from '../../engine/trace/harm';
import { keyOfTarget } from '../../engine/trace/step-subject';
import { memoize } from '../../engine/utils';
import type { DraftTexts } from '../../i18n';
import { draftCaption } from '../../steps/drafts/run-steps';
import { captionLine } from '../../steps/drafts/text-lines';
import { matchLines } from '../code-editor/match-lines';
import { previewOf } from './preview';
import { captionLineOf, isMarkLine, printCaptionLine, typedCaptionAt } from './step-lines';

/** What a caption was written for. */
interface Basis {
  /** What its step did then. It's null if only the author can remove the mark, as after opening or a rename. */
  readonly effect: string | null;
  /** Its drafts count too, because they also speak of servers that the step leaves alone. */
  readonly drafts?: string;
  readonly isDraft: boolean;
  readonly labeled: Labeled;
}

/** What each of a step's labels is about, by its target. */
type Labeled = ReadonlyMap<string, string>;

/** A text whose captions have been checked against its steps. */
export interface CheckedText {
  readonly text: string;
  /** The bases that the text itself no longer shows, by line: those of marked steps, and of steps below an error. */
  readonly bases: ReadonlyMap<number, Basis>;
}

export const asChecked = (text: string): CheckedText => ({ text, bases: new Map() });

const commandsOf = (entries: readonly Entry[]) => entries.map(operationOf);

/** What a step does to each server, in a form that ignores at which indexes it happens. */
function effectOf(before: ClusterFacts, after: ClusterFacts, answers: unknown): string {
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
  return JSON.stringify([servers, was !== is && is, answers]);
}

const draftsOfStep = memoize((_: ScenarioStep) => new Map<DraftTexts, string>());

export function draftOf(
  { run, unaskedLosses: untold }: CompiledScenario,
  step: ScenarioStep,
  texts: DraftTexts,
): string {
  const { from, at } = step;
  const draft =
    draftsOfStep(step).get(texts) ?? captionLine(draftCaption({ run, from, at, untold }, texts)).slice('> '.length);
  draftsOfStep(step).set(texts, draft);
  return draft;
}

/** The entries at the indexes that a sentence names. */
const entriesNamedIn = (sentence: string, { servers }: ClusterFacts) =>
  subjectOf(sentence, []).cells?.map(({ from, to }) =>
    servers.map(({ log }) =>
      entriesBetween(log, from, Math.min(to, log.index)).map((one) => [one.term, operationOf(one)]),
    ),
  );

const labeledIn = ({ subject }: ScenarioStep, { servers }: ClusterFacts): Labeled =>
  new Map(
    subject.points?.flatMap(({ target, words }) => {
      const log = target.type === 'entry' && servers[target.server - 1]?.log;
      const entries = log && target.index <= log.index ? entriesBetween(log, target.index, target.index) : [];
      return words
        ? [[keyOfTarget(target), JSON.stringify(entries.map((one) => [one.term, operationOf(one)]))] as const]
        : [];
    }),
  );

/** Drafting is the slow part of a check, and a caption of the author's needs no new draft if its effect has changed. */
interface PlayedStep {
  readonly effect: string;
  readonly labeled: Labeled;
  draft(): string;
  /** The draft, and for a question, that of its answer. */
  drafts(): string;
}

/**
 * The effect and the draft caption of each step in these scenes, by its line.
 *
 * @param since the first line that may have changed. The steps that end above it are left out, except the last one.
 * @param until the last line that may have changed
 */
function effectsIn(scenes: readonly CompiledScenario[], texts: DraftTexts, since: number, until: number) {
  const effects = new Map<number, PlayedStep>();
  for (const scene of scenes) {
    const steps = scene.steps.filter(
      (_, i) => (scene.steps[i + 2]?.line ?? since) >= since && (scene.steps[i - 1]?.line ?? 0) <= until,
    );
    const cluster = createRaftCluster(scene.run);
    advanceCluster(cluster, scene.run, steps[0]?.from ?? scene.start);
    let before = clusterFactsOf(cluster);
    const played = steps.map((step) => {
      advanceCluster(cluster, scene.run, step.at);
      const after = clusterFactsOf(cluster);
      const answers = cluster.clients.flatMap(({ recent }) =>
        recent.flatMap(({ finishedAt, status, value }) => (finishedAt > step.from ? [status, value] : [])),
      );
      const draft = () => draftOf(scene, step, texts);
      const effect = effectOf(before, after, answers);
      const named = [before, after].map((facts) => entriesNamedIn(step.sentence.text, facts));
      before = after;
      return { effect, draft, named, labeled: labeledIn(step, after) };
    });
    for (const [i, { line, options, prediction }] of steps.entries()) {
      const { effect, draft, named, labeled } = played[i];
      // The step after a question is its answer.
      const answer = options || prediction ? played.at(i + 1) : undefined;
      const drafts = () => `${draft()}\n${answer?.draft() ?? ''}`;
      if (line <= until)
        effects.set(line, { effect: JSON.stringify([effect, named, answer?.effect]), labeled, draft, drafts });
    }
  }
  return effects;
}

/** The scenes that play and that have a line from `first` to `last`. Other scenes can't have changed. */
function scenesWithin(text: string, first: number, last: number): readonly CompiledScenario[] {
  const scenes = previewOf(text).preview?.lesson.scenes ?? [];
  return scenes.filter(({ line }, i) => line <= last && (scenes[i + 1]?.line ?? Number.POSITIVE_INFINITY) > first);
}

/** The line of the step that an error interrupts. Its preview shows only a part of it. */
function interruptedLineIn(text: string): number | undefined {
  const { preview, error } = previewOf(text);
  if (error === null) return undefined;
  return preview?.lesson.scenes.at(-1)?.steps.at(-1)?.line;
}

export interface Revision {
  readonly text: string;
  /**
   * Set after a move, which changes nothing above it or in another scene. It's the text with the other scenes' lines left
   * blank, which is much quicker to compile.
   */
  readonly scope?: string;
  /** The line of a step that gets a new draft for a caption. */
  readonly drafted?: number | undefined;
  /** Someone who types a caption and then its actions hasn't changed the step, and retyping a caption removes its mark. */
  readonly isTyped?: boolean;
  /** Set if only a server's name has changed. It lists the lines of the steps whose words still use the old name. */
  readonly withOldName?: readonly number[];
}

/** A checked text, and where each line of the revision has gone in it. */
export type CheckedRevision = CheckedText & { readonly lineOf: (line: number) => number };

/** Every edit goes through here. A text that can't be parsed has no steps to check, so it gives null. */
export function checkCaptions(old: CheckedText, revision: Revision, texts: DraftTexts): CheckedRevision | null {
  const { text, scope = text, drafted, isTyped = false, withOldName } = revision;
  if (previewOf(scope).preview === null) return null;
  const [before, lines] = [old.text, text].map(linesOf);
  const matches = matchLines(before, lines);
  const shift = lines.length - before.length;
  const first = matches.findIndex((was, i) => was !== i) + 1 || lines.length;
  const last = Math.max(first, matches.findLastIndex((was, i) => was !== i - shift) + 2);
  // Rewording captions changes no other step.
  const isReworded =
    shift === 0 &&
    withOldName === undefined &&
    drafted === undefined &&
    lines.every((one, i) => one === before[i] || (one.startsWith('>') && before[i].startsWith('>')));
  const [since, until] = [isReworded || revision.scope !== undefined ? first : 0, isReworded ? last : Infinity];
  // A deleted line may have been the last one of the scene above.
  const was = effectsIn(scenesWithin(old.text, first - 1, last - shift), texts, since, until);
  const is = effectsIn(scenesWithin(scope, first - 1, last), texts, since, until);
  const [wasInterrupted, isInterrupted] = [old.text, scope].map(interruptedLineIn);

  const basisAt = (line: number): Basis | undefined => {
    const played = was.get(line);
    if (old.bases.has(line) || played === undefined) return old.bases.get(line);
    const isKnown = !isMarkLine(before[line] ?? '') && line !== wasInterrupted;
    const isDraft = typedCaptionAt(before, line) === played.draft();
    return { effect: isKnown ? played.effect : null, drafts: played.drafts(), isDraft, labeled: played.labeled };
  };
  const steps = (previewOf(scope).preview?.lesson.scenes ?? []).flatMap((scene) => scene.steps.map(({ line }) => line));
  /** Whether lines were added to a step, and none was changed or removed. */
  const hasGrown = (line: number) => {
    const end = steps.find((one) => one > line) ?? lines.length + 1;
    const typed = (all: readonly string[], from: number, to: number) => all.slice(from, to).filter((one) => one.trim());
    const oldEnd = matches.slice(end - 1).find((one) => one >= 0) ?? before.length;
    const [had, has] = [typed(before, matches[line - 1], oldEnd), typed(lines, line - 1, end - 1)];
    return has.length > had.length && had.every((one) => has.includes(one));
  };

  const checked: string[] = [];
  const bases = new Map<number, Basis>();
  const places: number[] = [];
  let dropsMark = false;
  for (const [i, source] of lines.entries()) {
    const line = i + 1;
    places.push(checked.length + 1);
    if (dropsMark && isMarkLine(source)) continue;
    dropsMark = false;
    const [parts, played] = [captionLineOf(source), is.get(line)];
    const isMarked = isMarkLine(lines[line] ?? '');
    const hadMark = matches[i] >= 0 && isMarkLine(before[matches[i] + 1] ?? '');
    // Deleting a mark accepts the caption.
    const basis = parts && matches[i] >= 0 && (isMarked || !hadMark) ? basisAt(matches[i] + 1) : undefined;
    const isWhole = played !== undefined && line !== isInterrupted;
    const isRedrafted = parts && played && (line === drafted || (isWhole && basis?.isDraft));
    checked.push(
      isRedrafted && parts.caption !== played.draft()
        ? printCaptionLine({ ...parts, caption: played.draft() })
        : source,
    );
    // A label is the author's even where the caption is ours.
    if (!(played ?? basis)?.labeled.size && (isRedrafted || !parts?.caption)) {
      dropsMark = parts !== null;
    } else if (withOldName !== undefined) {
      // Drafts have the names in them. No later edit can bring back the one that a marked caption had.
      const isOutdated = isMarked || withOldName.includes(line);
      if (isOutdated) bases.set(checked.length, { effect: null, isDraft: Boolean(isRedrafted), labeled: new Map() });
      if (isOutdated && !isMarked) checked.push(spellingOf(texts.language).mark);
    } else if (basis === undefined) {
      dropsMark = isTyped && matches[i] < 0 && isMarked && matches[line] >= 0;
    } else if (played === undefined || (!isWhole && (isTyped || basis.isDraft))) {
      bases.set(checked.length, basis);
    } else if (
      played.effect === basis.effect &&
      played.drafts() === basis.drafts &&
      [...played.labeled].every(([key, is]) => (basis.labeled.get(key) ?? is) === is)
    ) {
      dropsMark = true;
    } else if (isMarked || !(isTyped && hasGrown(line))) {
      bases.set(checked.length, basis);
      if (!isMarked) checked.push(spellingOf(texts.language).mark);
    }
  }
  const isSame = checked.length === lines.length && checked.every((one, i) => one === lines[i]);
  return { text: isSame ? text : checked.join('\n'), bases, lineOf: (line) => places[line - 1] ?? line };
}
