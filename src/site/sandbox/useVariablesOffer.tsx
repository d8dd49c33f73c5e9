import { useCallback, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { rejectedAppendCells } from '../../picture/stage/scene/decision-to-show';
import { useFrameSelector } from '../../store';
import { useHasVariables, useTools } from './tools';

/** While a follower is rejecting entries, returns a link to Variables, unless the reader has already had them open. */
export function useVariablesOffer() {
  const { variables } = useTexts(EXPLANATION_TEXTS);
  const { open, toggle } = useTools();
  const [isKnown, setKnown] = useState(false);
  if (open.includes('variables') && !isKnown) setKnown(true);
  const isWanted = useHasVariables() && !isKnown;
  const isDue = useFrameSelector(
    useCallback((frame: Frame) => isWanted && rejectedAppendCells(frame).length > 0, [isWanted]),
  );
  return isDue ? (
    <button type="button" className="why__more is-kept" onClick={() => toggle('variables')}>
      {variables.offer}
    </button>
  ) : null;
}
