/** Finds the code that implements a rule of the course, and a moment of its tour at which that code runs. */
import type { PartKey } from '../../content/course';
import { RULE_LINES } from '../../content/listing-links';
import { decisiveLine } from '../../engine/listing/decisive-line';
import { type ListingStep, listingStepsBetween } from '../../engine/listing/listing-step';
import { encodeRun } from '../../engine/share/run-link';
import type { Run } from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import type { ListingTexts } from '../../i18n';
import type { Story } from '../../steps/step';
import { serializeAddress } from '../../store/address/serialize-address';
import { excerptRows, type ListingRow } from '../../tools/algorithm/listing-rows';
import { runToTakeOver } from '../reader/take-over';

export interface RuleCode {
  readonly rows: readonly ListingRow[];
  /** Opens the Algorithm pane at a moment when the lines run. */
  readonly link: { readonly address: string; readonly label: string };
}

/** Null if the pseudocode doesn't implement the part's rule. */
export function ruleCodeOf(tour: Story, part: string, texts: ListingTexts): RuleCode | null {
  const entry = RULE_LINES[part as PartKey];
  const step = tour.steps.find(({ id }) => id === entry?.step);
  if (entry === undefined || step === undefined) return null;
  const { run, time } = runToTakeOver(tour, step, step.time);
  const played = listingStepsBetween(createTrace(run as Run), 0, time);
  const decides = (one: ListingStep) => decisiveLine(one)?.id === entry.lit;
  const takesEffect = ({ lines }: ListingStep) =>
    lines.some(({ id, check }) => id === entry.lit && check?.holds !== false);
  const at = (played.findLast(decides) ?? played.findLast(takesEffect))?.transition.at ?? time;
  const address = serializeAddress(run, at, { encodeRun }, { sideView: 'algorithm', line: entry.lit });
  return { rows: excerptRows(texts, entry.lines), link: { address, label: texts.runLines } };
}
