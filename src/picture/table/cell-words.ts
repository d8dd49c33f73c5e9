/** Fits an entry's term and its command into one cell, as in the paper's Figure 6. */
import type { Entry } from '../../engine/cluster-model';
import { NOOP_TEXT } from '../../engine/sim/raft-cluster';
import { firstThatFits, fitText } from '../marks/fit-text';
import { widthBeside } from '../marks/MarkShape';
import type { EntryMark } from '../marks/mark-types';
import { MIN_FONT } from '../marks/sizes';
import { estimateTextWidth, type Size } from '../primitives/geometry';
import type { StageLayout } from '../stage/layout/stage-layout';
import type { StageInstant } from '../stage/scene/stage-instant';

/** What a no-op shows in place of a command. Pointing at it explains it. */
export const NOOP_SIGN = '∅';
/** The height of a cell with its term above its command, in ems. */
export const STACKED = { least: 2.3, roomy: 3 };
/** The least width at which a truncated command is still understandable, in ems. */
const MIN_TRUNCATED = 3.6;

const isStacked = (height: number, font: number): boolean => height >= STACKED.least * font;

const fontIn = (height: number, { sizes }: StageLayout) => Math.min(sizes.note, Math.max(MIN_FONT, height * 0.75));

/** A scenario can also write a no-op itself, for a leader that appends it late. */
export const looksLikeNoop = ({ command }: Entry): boolean =>
  command.type === 'noop' || (command.type === 'client' && Reflect.get(command.operation, 'text') === NOOP_TEXT);

export const commandsOf = (scene: StageInstant, entry: Entry): string[] =>
  looksLikeNoop(entry) ? [NOOP_SIGN] : scene.labelsOf(entry);

/** The values that the simulator makes up are numbers. */
export const isTypedWord = ({ command }: Entry): boolean =>
  command.type === 'client' && 'value' in command.operation && /\D/.test(command.operation.value);

/** The width that a cell needs for a term and a command that's `command` pixels wide. */
export function widthWithTerm(layout: StageLayout, terms: readonly string[], command: number, spells: boolean): number {
  const height = layout.logs?.cellHeight ?? 0;
  const font = fontIn(height, layout);
  const widthOf = (at: number) => estimateTextWidth(terms.at(at) ?? '', font);
  return isStacked(height, font)
    ? Math.max(command, widthOf(spells ? 0 : -1))
    : command + widthBeside(terms.at(-1) ?? '', font);
}

/**
 * @param terms the term's wordings, ending with its bare number
 * @param keepsCommand whether the command wins if there's room for only one of the two
 */
export function cellWords(
  layout: StageLayout,
  { width, height }: Size,
  terms: readonly string[],
  commands: readonly string[],
  keepsCommand: boolean,
): Pick<EntryMark, 'label' | 'font' | 'ownTerm'> {
  const font = fontIn(height, layout);
  const room = width - 4;
  const commandIn = (free: number) => {
    const { word } = layout.sizes;
    const isLarge = height >= STACKED.roomy * font && estimateTextWidth(commands[0] ?? '', word) <= free - 6;
    const truncated = () => (commands[0] && free >= MIN_TRUNCATED * font ? fitText(commands[0], free, font) : '');
    return { label: firstThatFits(commands, free, font) || truncated(), font: isLarge ? word : font };
  };
  const alone = firstThatFits(terms, width - 2, font);
  if (isStacked(height, font) && alone !== '')
    return { ...commandIn(room), ownTerm: { text: alone, font, place: 'above' } };
  const short = terms.at(-2) ?? '';
  const beside = commandIn(room - widthBeside(short, font));
  if (beside.label !== '' && !isStacked(height, font))
    return { ...beside, ownTerm: { text: short, font, place: 'beside' } };
  const command = keepsCommand ? commandIn(room) : null;
  if (command?.label) return command;
  return { label: '', font, ownTerm: alone === '' ? undefined : { text: alone, font, place: 'alone' } };
}
