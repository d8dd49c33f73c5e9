import type { ProtocolKit } from '../../engine/trace/protocol-kit';

/** The class that sets a term's colors, such as `--term-fill`. Term 0 has no hue, and the hues repeat after term 8. */
export function termColorClassName(term: number): string {
  return term >= 1 ? `term-${((term - 1) % 8) + 1}` : 'term-0';
}

/** The number that picks a term's color in this protocol. */
export const hueIn = ({ hueOf }: Pick<ProtocolKit, 'hueOf'>, term: number): number => hueOf?.(term) ?? term;
