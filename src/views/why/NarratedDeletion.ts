import { useEffect } from 'react';
import { useSituation } from './useSituation';

export interface NarratedDeletionProps {
  readonly onChange: (deletedAt: number | undefined) => void;
}

/**
 * Reports when the write that the narration calls lost was deleted, so that the stage can keep showing it. It's a
 * component because the narrator loads after the stage.
 */
export function NarratedDeletion({ onChange }: NarratedDeletionProps) {
  const situation = useSituation()?.situation;
  const deletedAt = situation?.type === 'lostWrite' ? situation.decidedAt : undefined;
  useEffect(() => onChange(deletedAt), [onChange, deletedAt]);
  return null;
}
