/** The current ID of each released step that was renamed or removed, by its former `STORY/STEP`. */
const RENAMED_STEPS = new Map([
  ['replicated-state/list-opening', 'list'],
  ['log-replication/direct-opening', 'direct'],
]);

export const currentStepId = (story: string, stepId: string): string =>
  RENAMED_STEPS.get(`${story}/${stepId}`) ?? stepId;
