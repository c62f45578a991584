import { expect, it } from 'vitest';
import { IN_A_ROW, Patience } from './patience.ts';

const [SERVICE_MS, TURNS] = [20, 3_000];

/** Callers that ask anew once they are served or have given up, before one server. Counts the second half of its turns. */
function crowd(patiences: readonly number[], patience = new Patience()) {
  const line = new Set(patiences.map((ms, n) => ({ ms, since: n - patiences.length })));
  const served: Readonly<{ ms: number; waited: number }>[] = [];
  let gaveUp = 0;
  for (let turn = 0; turn < TURNS; turn++) {
    const next = patience.next(line, turn * SERVICE_MS);
    const now = (turn + 1) * SERVICE_MS;
    for (const caller of [...line]) {
      const { ms, since } = caller;
      const hasGone = now - since >= ms;
      if (!hasGone && caller !== next) continue;
      line.delete(caller);
      line.add({ ms, since: now });
      if (hasGone) patience.gaveUp(since, now);
      else patience.served();
      if (turn < TURNS / 2) continue;
      if (hasGone) gaveUp += 1;
      else served.push({ ms, waited: now - since });
    }
  }
  return { served, gaveUp, useful: served.length / (TURNS / 2) };
}

const many = (count: number, ms: number) => Array.from({ length: count }, (_, n) => ms + (n % 100));

it.each([
  ['after a second', many(500, 1_000)],
  ['after ten seconds', many(1_000, 10_000)],
  ['some after one second, some after three', [...many(400, 1_000), ...many(400, 3_000)]],
])('hardly any work is in vain where too many call, who give up %s', (_, patiences) => {
  const { useful, gaveUp } = crowd(patiences);
  expect(gaveUp).toBeGreaterThan(0);
  expect(useful).toBeGreaterThan(0.9);
});

it('who never gives up is served soon after the others would have', () => {
  const waits = crowd([...many(500, 1_000), Infinity]).served.filter(({ ms }) => ms === Infinity);
  expect(waits.length).toBeGreaterThan(10);
  expect(Math.max(...waits.map(({ waited }) => waited))).toBeLessThan(1_500);
});

it.each([10, 300, 2_500, 30_000])(
  'a line that just keeps up serves everybody again after many gave up in %i ms',
  (ms) => {
    const patience = new Patience();
    for (let n = 0; n < IN_A_ROW; n++) patience.gaveUp(-ms, 0);
    expect(patience.hasRunOut(0)).toBe(true);
    expect(crowd(many(100, 3_000), patience).gaveUp).toBe(0);
  },
);

it('the order stays while some are served among those who give up', () => {
  const patience = new Patience();
  for (let n = 0; n < 10 * IN_A_ROW; n++) {
    if (n % (IN_A_ROW - 1) === 0) patience.served();
    patience.gaveUp(0, 1_000);
  }
  expect(patience.next([{ since: 0 }, { since: 999 }], 1_000)).toEqual({ since: 0 });
});
