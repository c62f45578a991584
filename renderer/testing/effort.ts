/** Measures how many interactions a task takes. */
import type { Page } from 'playwright-core';

/** The number of clicks and of fields edited. */
export type Effort = Readonly<{ clicks: number; fields: number }>;

/** Counts interactions until the page reloads. Returns a function that reads the counts. */
export async function countEffort(page: Page): Promise<() => Promise<Effort>> {
  const seen = await page.evaluateHandle(() => {
    const done = { clicks: 0, fields: new Set<EventTarget | null>() };
    addEventListener('click', ({ isTrusted }) => (done.clicks += isTrusted ? 1 : 0), true);
    addEventListener('input', ({ target }) => done.fields.add(target), true);
    return done;
  });
  return () => seen.evaluate(({ clicks, fields }) => ({ clicks, fields: fields.size }));
}
