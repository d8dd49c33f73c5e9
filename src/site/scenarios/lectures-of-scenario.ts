/** What My scenarios needs from the lectures. It loads on demand, so that the list appears without their code. */
import { listedNames } from '../../presenting/lecture-copies';
import { getSavedLectureStore } from '../../presenting/saved-lectures';
import { holdsScenario } from '../../presenting/scenario-ties';

export { catchUpWithScenario } from '../../presenting/scenario-ties';

export function namesOfHolders(key: string, words: Parameters<typeof listedNames>[1]): readonly string[] {
  const all = getSavedLectureStore().refresh();
  return listedNames(all, words).filter((_, i) => holdsScenario(all[i].lecture, key));
}
