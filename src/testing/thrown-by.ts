/** The message of the error that `action` throws. Fails the test if it doesn't throw. */
export function thrownBy(action: () => unknown): string {
  try {
    action();
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error('Expected an error, but none was thrown.');
}
