import { USER_PLAYED_SERVER_ID } from '../../content/levels/level-types';
import { LEVEL_TEXTS, useTexts } from '../../i18n';
import type { StageLayout } from '../../picture/stage/stage-layout';
import { ChosenServer } from '../challenge/stage-overlay';

/** An overlay that marks the reader's server on the stage; 0: there is none. */
export function useUserServerMarker(id = USER_PLAYED_SERVER_ID) {
  const { you } = useTexts(LEVEL_TEXTS);
  return (layout: StageLayout) => <ChosenServer layout={layout} id={id} label={you} isTrue />;
}
