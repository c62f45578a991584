import { ShopCopy } from '../shop-copy.ts';
import type { PlanningThread } from '../thread.ts';

/** Stands in for the thread, which is slow to start from the sources. Answers are copied as the real one's are. */
export function planInThisThread(): Promise<PlanningThread> {
  const copy = new ShopCopy();
  return Promise.resolve({
    update: (changes) => copy.update(changes),
    answer: async (question) => structuredClone(await copy.answer(structuredClone(question))),
    stop: () => undefined,
  });
}
