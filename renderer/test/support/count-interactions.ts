/** Measures how many interactions a task takes. */
import type { Page } from 'playwright-core';

/** The number of clicks and of fields edited. The system's file picker is not counted. */
export type InteractionCount = Readonly<{ clicks: number; fields: number }>;

/** Counts interactions until the page reloads. Returns a function that reads the counts. */
export async function countInteractions(page: Page): Promise<() => Promise<InteractionCount>> {
  const handle = await page.evaluateHandle(() => {
    const counts = { clicks: 0, fields: new Set<EventTarget | null>() };
    addEventListener('click', ({ isTrusted }) => (counts.clicks += isTrusted ? 1 : 0), true);
    addEventListener(
      'input',
      ({ target }) => (target as Element).matches('[type=file]') || counts.fields.add(target),
      true,
    );
    return counts;
  });
  return () => handle.evaluate(({ clicks, fields }) => ({ clicks, fields: fields.size }));
}
