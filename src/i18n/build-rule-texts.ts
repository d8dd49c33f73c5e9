/** Assembles the texts about the rules that can be disabled, for every language. */
import type { RuleName } from './en/sandbox/option-names';

interface Words {
  /** What the rule says, and what breaks without it. */
  readonly says: string;
  readonly breaks: string;
}

/** A rule that can be disabled. */
export interface RuleSwitchTexts extends Words {
  readonly name: string;
}

type RuleSwitches = Readonly<Record<RuleName, RuleSwitchTexts>>;

/** Adds each rule's name to its texts. */
export const withRuleNames = (
  names: Readonly<Record<RuleName, string>>,
  all: Readonly<Record<RuleName, Words>>,
): RuleSwitches =>
  Object.fromEntries(
    Object.entries(all).map(([id, words]) => [id, { name: names[id as RuleName], ...words }]),
  ) as RuleSwitches;

type BreakingId = `break-${RuleName}`;

/** Texts for the counterexample of each rule, by scenario id. */
export const counterexampleTexts = (words: Readonly<Record<RuleName, string>>) =>
  Object.fromEntries(Object.entries(words).map(([rule, text]) => [`break-${rule}`, text])) as Record<
    BreakingId,
    string
  >;

/** Builds the text for the key moment of each rule's counterexample from that scenario's description. */
export const counterexampleClimaxTexts = <Moment>(
  notes: Readonly<Record<BreakingId, string>>,
  at: (note: string) => Moment,
) =>
  Object.fromEntries(
    Object.entries(notes)
      .filter(([id]) => id.startsWith('break-'))
      .map(([id, note]) => [id, at(note)]),
  ) as Record<BreakingId, Moment>;
