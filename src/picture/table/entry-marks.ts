/** Draws one log entry, with its term's color, its commit status, and as much text as fits. */
import type { Entry } from '../../engine/cluster-model';
import { frameAt } from '../../engine/trace/frame-at';
import type { ServerView } from '../../engine/trace/frame-types';
import { isContradicted } from '../logs/committed-entries';
import { entryAtIndex, entryStorageStatus } from '../logs/log-lookup';
import { firstThatFits, fitText } from '../marks/fit-text';
import { type EntryMark, LAYER } from '../marks/mark-types';
import { MIN_FONT, type Sizes } from '../marks/sizes';
import { estimateTextWidth, type Point, type Size } from '../primitives/geometry';
import type { StageScene } from '../stage/scene/stage-scene';
import { looksLikeNoop } from './cell-words';

const has = (log: Entry, { index, term }: Entry): boolean => entryAtIndex(log, index)?.term === term;

/** With a rule off, a leader can delete an entry that it has committed, and then no log shows that commit. */
const wasDeletedByItsCommitter = (scene: StageScene, { index, term }: Entry): boolean =>
  scene.frame.options.off.length > 0 &&
  scene.frame.servers.some(({ id, role }) => {
    const deletion = role === 'leader' ? scene.deletionAt(id) : null;
    if (!deletion?.entries.some((gone) => gone.index === index && gone.term === term)) return false;
    return index <= frameAt(scene.trace, deletion.at - 1).servers[id - 1].commitIndex;
  });

/** Goes from 0 to 1 as an entry's commit is animated, even if `holder` doesn't know that the entry is committed. */
export function commitmentOf(scene: StageScene, holder: ServerView, entry: Entry): number {
  const knows = (server: ServerView) => {
    if (server.stored !== null) return entryStorageStatus(server, entry).look === 'open' ? 0 : 1;
    if (entry.index > server.commitIndex || !has(server.log, entry)) return 0;
    const isBroken = scene.frame.options.off.length > 0 || scene.view.isHarm;
    if (isBroken && isContradicted(scene.history.committed, scene.frame, entry)) return 0;
    const event = scene.events('commit', server.id).findLast(({ from, to }) => from < entry.index && entry.index <= to);
    return event === undefined ? 1 : scene.effect(event.at);
  };
  if (knows(holder) === 1) return 1;
  if (holder.stored !== null) {
    // Where terms are hidden, only its text distinguishes an entry from another at the same index.
    const isSure = (log: Entry) => {
      const other = entryAtIndex(log, entry.index);
      const isSame = other?.term === entry.term && scene.labelOf(other) === scene.labelOf(entry);
      return isSame && other.index === entry.index && entryStorageStatus(holder, other).look === 'sure';
    };
    const logs = [...scene.history.committed, ...scene.frame.servers.map(({ log }) => log)];
    return Number(logs.some(isSure));
  }
  const forgotten = scene.view.findings?.committed;
  const wasCommitted =
    scene.subject.lost?.entry === entry ||
    scene.history.committed.some((log) => has(log, entry)) ||
    wasDeletedByItsCommitter(scene, entry) ||
    (forgotten?.index === entry.index && forgotten.term === entry.term);
  return wasCommitted ? 1 : Math.max(...scene.frame.servers.map(knows));
}

/** Draws an entry with its term's color and its commit status, but without its text. */
export function entryMark(
  scene: StageScene,
  holder: ServerView,
  entry: Entry,
  key: string,
  { x, y, width, height }: Point & Size,
): EntryMark {
  const { note, look } = entryStorageStatus(holder, entry);
  const isNeutral = !scene.shows('commit');
  // This runs for every column of every log, and spreading objects would be several times slower.
  return {
    x,
    y,
    width,
    height,
    solid: isNeutral ? 0 : commitmentOf(scene, holder, entry),
    isNeutral,
    type: 'entry',
    key,
    layer: LAYER.bodies,
    term: scene.hueOf(Number.parseInt(note, 10) || 0),
    label: '',
    font: MIN_FONT,
    look: look === 'void' ? 'deleted' : 'stored',
    opacity: 1,
  };
}

/** The minimum cell width, in ems, at which a truncated command is still understandable. */
const MIN_WIDTH_FOR_ELLIPSIS = 4.5;

/**
 * The first wording of a command that fits a cell, in the largest font that fits. If none fits, the first is truncated.
 * Returns null if the wording is empty or the cell is too narrow even for that.
 */
export function commandIn(wordings: readonly string[], { width, height }: Size, { name, word, note }: Sizes) {
  const room = width - 4;
  const isLarge = width >= 6 * name && height >= 1.6 * name;
  const fonts = [isLarge ? name : word, word, note, MIN_FONT].filter(
    (font) => font <= Math.max(MIN_FONT, height * 0.62),
  );
  for (const label of wordings) {
    const font = fonts.find((one) => estimateTextWidth(label, one) <= room - (one >= word ? 6 : 0));
    if (font !== undefined) return label === '' ? null : { label, font };
  }
  return room < MIN_WIDTH_FOR_ELLIPSIS * MIN_FONT
    ? null
    : { label: fitText(wordings[0], room, MIN_FONT), font: MIN_FONT };
}

/** As much of a command as fits a cell that has no term to show instead, and would otherwise look empty. */
export function startOfCommand(command: string, { width }: Size) {
  const label = firstThatFits([fitText(command, width - 2, MIN_FONT), [...command][0] ?? ''], width - 2, MIN_FONT);
  return label === '' ? null : { label, font: MIN_FONT };
}

/** The text for a moving or deleted entry: its command, or its term if there's no command to show. */
export function labelOfEntry(scene: StageScene, holder: ServerView, entry: Entry, size: Size) {
  const { sizes, logs } = scene.layout;
  if (scene.look.hasTermsInCells && logs?.hasCommands) {
    const command = looksLikeNoop(entry) ? null : commandIn(scene.labelsOf(entry), size, sizes);
    return command ?? commandIn(scene.termLabelsOf(holder, entry), size, sizes);
  }
  const isBare = !logs?.hasCommands || scene.labelOf(entry) === '';
  return isBare
    ? termIn(scene.headOf(holder, entry).termNumber, size, sizes)
    : commandIn(scene.labelsOf(entry), size, sizes);
}

export function termIn(term: string, { width, height }: Size, { word, note }: Sizes) {
  const font = Math.max(MIN_FONT, Math.min(width >= 1.6 * word ? word : note, height * 0.62));
  return { label: firstThatFits([term], width - 2, font), font };
}
