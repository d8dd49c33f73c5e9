import { useCallback } from 'react';
import { LEVEL_TEXTS, useTexts } from '../../i18n';
import { USER_PLAYED_SERVER_ID } from '../../lessons/levels/level-types';
import type { StageLayout } from '../../picture/scene/stage-layout';
import { ChosenServerRing, ChosenServerRingLabel } from '../challenge/stage-overlay';

/** Marks the reader's server on the stage; 0: there is none. */
export function useUserServerMarker(id = USER_PLAYED_SERVER_ID) {
  const { you } = useTexts(LEVEL_TEXTS);
  const overlay = useCallback(
    (layout: StageLayout) => (id === 0 ? null : <ChosenServerRingLabel layout={layout} id={id} label={you} isName />),
    [you, id],
  );
  const underlay = useCallback(
    (layout: StageLayout) => (id === 0 ? null : <ChosenServerRing layout={layout} id={id} isTrue />),
    [id],
  );
  return { overlay, underlay };
}
