import { min } from 'd3';
import { useCallback, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { rejectedAppendCells } from '../../picture/stage/scene/decision-to-show';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { useHasVariables, useTools } from './tools';

/**
 * While a follower is rejecting entries, offers to open Variables, unless the reader has already had them open. With
 * them open, it offers to select that follower, so that stepping skips the other servers.
 */
export function useVariablesOffer() {
  const { variables } = useTexts(EXPLANATION_TEXTS);
  const { common } = useTexts();
  const { open, toggle } = useTools();
  const [isKnown, setKnown] = useState(false);
  if (open.includes('variables') && !isKnown) setKnown(true);
  const isWanted = useHasVariables() && !isKnown;
  const store = useAppStore();
  const mayFollow = useAppState(({ view }) => view.selection === null) && open.includes('variables');
  const rejecting = useFrameSelector(
    useCallback(
      (frame: Frame) => (isWanted || mayFollow ? min(rejectedAppendCells(frame), ({ server }) => server) : undefined),
      [isWanted, mayFollow],
    ),
  );
  if (rejecting === undefined) return null;
  const follow = () => store.select({ type: 'server', id: rejecting, isByKey: true });
  return isWanted
    ? { onClick: () => toggle('variables'), children: variables.offer }
    : { onClick: follow, children: variables.follow(common.server(rejecting)) };
}
