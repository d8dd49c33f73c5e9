import { afterAll, beforeAll } from 'vitest';

/**
 * Lets a test file render with React's `act`. The flag is cleared afterward, because test files share their globals,
 * and those that don't use `act` would cause warnings.
 */
export function enableReactAct(): void {
  const enable = (isEnabled: boolean) => Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: isEnabled });
  beforeAll(() => void enable(true));
  afterAll(() => void enable(false));
}
