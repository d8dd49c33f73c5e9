import { useMemo, useState } from 'react';
import { eachError } from '../../engine/scenario-text';
import { SCENARIO_ERROR_TEXTS, useTexts } from '../../i18n';
import { previewOf, type ScenarioPreview } from './preview';

/** Previews a scenario as it's being typed. While the text can't be parsed, the last good preview stays. */
export function usePreview(text: string) {
  const errors = useTexts(SCENARIO_ERROR_TEXTS);
  const { preview, error } = useMemo(() => previewOf(text), [text]);
  const [lastGood, setLastGood] = useState(() => preview ?? (previewOf('servers 3').preview as ScenarioPreview));
  if (preview !== null && preview !== lastGood) setLastGood(preview);
  const faults = useMemo(
    () => (error ? eachError(error) : []).map((one) => ({ line: one.line, text: errors.problem(one) })),
    [error, errors],
  );
  return { preview: preview ?? lastGood, isCurrent: preview !== null, error, faults };
}
