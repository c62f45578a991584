import { describe, expect, it } from 'vitest';
import { Timeline } from './timeline.ts';

describe('Timeline', () => {
  it('runs events in time order and breaks ties by scheduling order', async () => {
    const timeline = new Timeline();
    const seen: string[] = [];
    const at = (ms: number, name: string) => timeline.after(ms, () => seen.push(`${timeline.now} ${name}`));
    at(30, 'c');
    at(10, 'a');
    at(10, 'b');
    at(20, 'cancelled')();
    timeline.after(15, () => at(5, 'asked for meanwhile'));
    at(100, 'too late');
    await timeline.run(50, () => undefined);
    expect(seen).toEqual(['10 a', '10 b', '20 asked for meanwhile', '30 c']);
    expect(timeline.now).toBe(50);
  });
});
