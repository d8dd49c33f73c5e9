/**
 * Keeps a scenario's words true. It redrafts those that are ours, and marks the author's with a comment. The result
 * depends only on the record and on today's text, not on the edits that led from one to the other.
 */

import { linesOf } from '../../engine/scenario-text';
import { isMarkLine, isTitleMarkLine, MARK_LINES } from '../../engine/scenario-text/syntax/mark-lines';
import { subjectOf } from '../../engine/scenario-text/syntax/sentences';
import { hashText } from '../../engine/utils';
import type { DraftTexts } from '../../i18n';
import { previewOf } from './preview';
import { withTitle } from './scenario-title';
import { type ScenarioWords, type WordsPlace, wordsOf } from './scenario-words';
import { draftOf, typedFormOf } from './step-drafts';
import { captionLineOf, printCaptionLine } from './step-lines';
import { isChecked, keyOfWords, pairWithRecord, type RecordedWords, type WordsRecord } from './words-record';

/** How many deleted words the record remembers. */
const MAX_GONE = 100;

export interface Revision {
  readonly text: string;
  /** Set after a move. It's the text with the other scenes' lines left blank, which is much quicker to compile. */
  readonly scope?: string;
  /** A step that gets a draft for a caption, as long as all the captions that it `replaces` are ours. */
  readonly drafted?: { readonly line: number; readonly replaces: readonly string[] } | undefined;
  /** The line that the author is typing in. New words in its step aren't recorded until the cursor leaves the step. */
  readonly cursor?: number | undefined;
}

export interface CheckedRevision {
  readonly text: string;
  readonly record: WordsRecord;
  /** Where a line of the revision has gone. */
  readonly lineOf: (line: number) => number;
}

const isMarked = ({ markLines }: WordsPlace) => markLines.length > 0;

/** Records the words that are new or that the author has kept, and returns what's now known about each of the words. */
function remember(record: WordsRecord, all: readonly ScenarioWords[], { language }: DraftTexts, cursor?: number) {
  const pairs = pairWithRecord(all, record);
  const paired = new Set(pairs.values());
  const unpaired = record.words.filter((old) => !paired.has(old));
  const explained = new Set([...pairs].flatMap(([{ place }, old]) => (old.isMarked ? place : [])));
  const known = new Map<ScenarioWords, RecordedWords>();
  let isWriting = false;
  for (const words of all) {
    const { place, key, actions, names, facts, typed } = words;
    const old = pairs.get(words);
    const fresh = { key, actions, names, facts: facts ?? null };
    if (old !== undefined) {
      const isKept = old.isMarked && !isMarked(place) && facts !== undefined;
      known.set(words, isKept ? fresh : { ...old, actions, isGone: undefined });
      continue;
    }
    // A step that's pasted twice has our words in both places.
    const ours =
      (record.converted?.includes(typed) && typed !== words.draft?.() && { words: typed }) ||
      (typed === words.draft?.() && { words: typed, language }) ||
      (words.draft && record.words.find((one) => one.key === key && !one.isGone)?.ours);
    const isReworded = unpaired.some((one) => one.isMarked && !one.isGone && one.actions === actions);
    if (ours && facts) known.set(words, { ...fresh, ours });
    else if (isMarked(place) && !explained.has(place) && !isReworded)
      known.set(words, { ...fresh, facts: null, isMarked: true });
    else if (cursor !== undefined && cursor >= place.line && cursor <= place.last) isWriting = true;
    else if (facts) known.set(words, fresh);
  }
  const gone = [...unpaired.filter(({ isGone }) => isGone), ...unpaired.filter(({ isGone }) => !isGone)]
    .slice(-MAX_GONE)
    .map((old): RecordedWords => ({ ...old, isGone: true }));
  return { known, gone, isWriting };
}

const stillHolds = ({ facts }: RecordedWords, words: ScenarioWords): boolean =>
  facts?.every((fact) => (words.allFacts ?? words.facts)?.includes(fact)) ?? false;

/** Whether the words use a name that now belongs to another server, or to none. */
const usesOldName = (old: RecordedWords, { typed, names }: ScenarioWords): boolean =>
  subjectOf(typed, old.names).servers?.some((id) => names[id - 1] !== old.names[id - 1]) ?? false;

/**
 * What our words should say today. Those that we can't draft again, or not in this language, stay for as long as they're
 * true. So does a title that's about something, because the author knows the scenario by it.
 */
function redrafted(old: RecordedWords, words: ScenarioWords, { language }: DraftTexts): string | undefined {
  const mayStay = words.kind === 'title' ? old.facts?.length !== 0 : old.ours?.language !== language;
  if (old.ours === undefined || !mayStay || !stillHolds(old, words)) return words.draft?.();
  const isRenamed = `${old.names}` !== `${words.names.slice(0, old.names.length)}`;
  if (!isRenamed) return old.ours.words;
  if (old.ours.language !== undefined) return words.draft?.();
  // A converted run's servers are S1, S2, and so on, so no ordinary word looks like a name.
  return old.ours.words.replace(/\bS\d\b/g, (name) => {
    const renamed = words.names[old.names.indexOf(name)] ?? name;
    return words.kind === 'title' ? renamed : typedFormOf(renamed);
  });
}

function withDraftedStep(record: WordsRecord, { text, scope = text, drafted }: Revision, texts: DraftTexts): string {
  const isOurs = (caption: string) =>
    record.words.some(({ key, ours, isGone }) => ours && !isGone && key === keyOfWords('caption', caption));
  const scene = previewOf(scope).preview?.lesson.scenes.findLast(({ line }) => line <= (drafted?.line ?? 0));
  const step = scene?.steps.find(({ line }) => line === drafted?.line);
  if (!scene || !step || !drafted?.replaces.every(isOurs)) return text;
  const lines = linesOf(text);
  return lines.with(step.line - 1, withCaptionIn(lines[step.line - 1], draftOf(scene, step, texts))).join('\n');
}

const withCaptionIn = (line: string, caption: string): string =>
  printCaptionLine({ start: '>', note: '', ...captionLineOf(line), caption });

/** The record with the words that are new in this text. Unlike a check, this changes nothing in the text. */
export function withNewWords(record: WordsRecord, text: string, texts: DraftTexts, cursor?: number): WordsRecord {
  const all = isChecked(record, text) && !record.isWriting ? null : wordsOf(text, { text }, texts);
  if (all === null) return record;
  const { known, gone, isWriting } = remember(record, all, texts, cursor);
  return { version: 1, words: [...known.values(), ...gone], ...(isWriting && { isWriting }) };
}

/** Every edit goes through here. A text that can't be parsed has no steps to check, so it gives null. */
export function checkWords(record: WordsRecord, revision: Revision, texts: DraftTexts): CheckedRevision | null {
  const { scope = revision.text, cursor } = revision;
  const text = withDraftedStep(record, revision, texts);
  const all = wordsOf(text, revision, texts);
  if (all === null) return null;
  const { known, gone, isWriting } = remember(record, all, texts, cursor);
  const lines = linesOf(text);
  const stale = new Set<WordsPlace>();
  const words = [...known].map(([one, old]): RecordedWords => {
    if (one.facts === undefined) {
      if (isMarked(one.place) && old.isMarked) stale.add(one.place);
      return old;
    }
    if (old.ours === undefined) {
      const isStale = !stillHolds(old, one) || usesOldName(old, one);
      if (isStale) stale.add(one.place);
      return { ...old, isMarked: isStale || undefined };
    }
    const [draft = one.typed, at] = [redrafted(old, one, texts), one.place.line - 1];
    if (draft === one.typed) return old;
    lines[at] = one.kind === 'title' ? withTitle(lines[at], draft) : withCaptionIn(lines[at], draft);
    return { ...old, key: keyOfWords(one.kind, draft) };
  });

  const marks = texts.language === 'zh' ? MARK_LINES.zh : MARK_LINES.en;
  const added = new Map(
    [...stale].flatMap((place) => (isMarked(place) ? [] : [[place.line, place.isTitle ? marks.title : marks.step]])),
  );
  const kept = new Set([...stale].flatMap(({ markLines }) => markLines.slice(0, 1)));
  const checked: string[] = [];
  const places = lines.map((source, i) => {
    const place = checked.length + 1;
    if (kept.has(i + 1) || !(isMarkLine(source) || isTitleMarkLine(source))) checked.push(source);
    if (added.has(i + 1)) checked.push(added.get(i + 1) as string);
    return place;
  });
  const result = checked.join('\n') === linesOf(text).join('\n') ? text : checked.join('\n');
  const isWhole = scope === revision.text;
  return {
    text: result,
    record: {
      version: 1,
      words: [...words, ...gone],
      ...(isWhole && { checked: hashText(result) }),
      ...(isWriting && { isWriting }),
    },
    lineOf: (line) => places[line - 1] ?? line,
  };
}
