import { useMemo } from 'react';
import { ruleCodeOf } from '../../activities/chapter/rule-code';
import { LISTING_TEXTS, useTexts } from '../../i18n';
import type { Story } from '../../steps/step';
import { ListingExcerpt } from '../../tools/algorithm/ListingExcerpt';

/** The lines of the pseudocode that implement the rule at the end of a part. */
export function PartCode({ tour, part }: { readonly tour: Story; readonly part: string }) {
  const texts = useTexts(LISTING_TEXTS);
  const code = useMemo(() => ruleCodeOf(tour, part, texts), [tour, part, texts]);
  return code && <ListingExcerpt {...code} />;
}
