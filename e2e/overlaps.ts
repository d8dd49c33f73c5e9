import type { Locator } from '@playwright/test';

const boxesOf = (found: Locator) =>
  found.filter({ visible: true }).evaluateAll((all) =>
    all.map((one) => {
      const { left, right, top, bottom } = one.getBoundingClientRect();
      return { left, right, top, bottom, text: one.textContent };
    }),
  );

/** The texts of the visible `others` that one of `some` covers by more than `slack` pixels in both directions. */
export async function overlapsOf(some: Locator, others: Locator, slack = 0): Promise<(string | null)[]> {
  const [over, under] = await Promise.all([boxesOf(some), boxesOf(others)]);
  return under
    .filter((a) =>
      over.some(
        (b) =>
          Math.min(a.right, b.right) - Math.max(a.left, b.left) > slack &&
          Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > slack,
      ),
    )
    .map(({ text }) => text);
}
