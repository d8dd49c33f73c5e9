import type { AnyRun, Microseconds } from '../sim';

/** Every rule that has been off by this time. What a rule's absence caused outlasts turning it back on. */
export function rulesOffUntil({ config, actions }: AnyRun, time: Microseconds): string[] {
  const later = actions.flatMap(({ at, action }) =>
    at <= time && action.type === 'setOptions' ? action.options.off : [],
  );
  return [...new Set([...config.options.off, ...later])];
}
