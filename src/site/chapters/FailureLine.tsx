import { LINE_SWITCHES } from '../../engine/listing/line-switches';
import { listingFor } from '../../engine/listing/variants';
import { LISTING_TEXTS, useTexts } from '../../i18n';
import type { Step } from '../../steps/step';
import { ListingExcerpt } from '../../tools/algorithm/ListingExcerpt';
import { excerptRows } from '../../tools/algorithm/listing-rows';

/** The lines that define a variable that a rule's own line uses. */
const DEFINITIONS: Readonly<Record<string, readonly string[]>> = { commitNoMin: ['acknowledge'] };

/** Shows the pseudocode for the rule that a failure story is about, with the rule on or off to match the step's run. */
export function FailureLine({ step: { code, run } }: { readonly step: Step }) {
  const texts = useTexts(LISTING_TEXTS);
  if (code === undefined) return null;
  const { rule, isLit } = code;
  const lines = Object.keys(LINE_SWITCHES).filter((id) => LINE_SWITCHES[id].includes(rule));
  const listing = listingFor({ noop: true, off: run.config.options.off.includes(rule) ? [rule] : [] });
  const rows = excerptRows(texts, [...(DEFINITIONS[rule] ?? []), ...lines], listing);
  return <ListingExcerpt rows={rows} lit={isLit ? lines : []} />;
}
