import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { advance, nextAction, NOTHING_BUILT, PARTS } from './progress.ts';
import type { BuildEvent, Part, Progress } from './progress.ts';

const after = (progress: Progress, ...events: readonly (readonly [Part, BuildEvent])[]) =>
  events.reduce((sum, [part, event]) => advance(sum, part, event), progress);

const ALL_BUILT = PARTS.map((part) => [part, 'built'] as const);
const running = nextAction(after(NOTHING_BUILT, ...ALL_BUILT)).after;

describe('nextAction', () => {
  it('starts the app only once all parts are built, in any order', async () => {
    await fc.assert(
      fc.property(fc.shuffledSubarray([...ALL_BUILT], { minLength: PARTS.length }), (events) => {
        const last = events.length - 1;
        for (const [n] of events.entries()) {
          const { action } = nextAction(after(NOTHING_BUILT, ...events.slice(0, n + 1)));
          expect(action).toBe(n === last ? 'start' : 'wait');
        }
      }),
    );
  });

  it('waits if nothing changed', () => {
    expect(nextAction(running)).toEqual({ action: 'wait', after: running });
  });

  it('reloads for the renderer and restarts for any other part', () => {
    for (const part of PARTS) {
      const expected = part === 'renderer' ? 'reload' : 'restart';
      expect(nextAction(after(running, [part, 'begun'], [part, 'built'])).action).toBe(expected);
    }
    expect(nextAction(after(running, ['renderer', 'built'], ['main', 'built'])).action).toBe('restart');
  });

  it('defers changes while a build is running or has failed', () => {
    const shared = after(running, ['renderer', 'begun'], ['main', 'begun'], ['main', 'built']);
    expect(nextAction(shared).action).toBe('wait');
    const broken = after(shared, ['renderer', 'failed']);
    expect(nextAction(broken).action).toBe('wait');
    expect(nextAction(after(broken, ['renderer', 'begun'], ['renderer', 'built'])).action).toBe('restart');
  });

  it('never runs inconsistent parts or misses a rebuild, in any event order', async () => {
    const event = fc.tuple(
      fc.constantFrom(...PARTS),
      fc.constantFrom<BuildEvent>('begun', 'built', 'failed'),
    );
    await fc.assert(
      fc.property(fc.array(event), (events) => {
        let progress = NOTHING_BUILT;
        const missed = new Set<Part>();
        const last = new Map<Part, BuildEvent>();
        for (const [part, outcome] of events) {
          last.set(part, outcome);
          if (outcome === 'built') missed.add(part);
          const step = nextAction(advance(progress, part, outcome));
          progress = step.after;
          if (step.action === 'wait') continue;
          expect(PARTS.every((name) => last.get(name) === 'built')).toBe(true);
          missed.clear();
        }
        const allBuilt = PARTS.every((name) => last.get(name) === 'built');
        if (allBuilt) expect([...missed]).toEqual([]);
      }),
    );
  });
});
