import { describe, expect, it } from 'vitest';
import { Timestamper } from './timestamper.ts';

describe('Timestamper', () => {
  const clock = { now: 0, wall: () => 1_000_000, monotonic: () => clock.now };

  it('advances the age by elapsed time, capping the jump after sleep', () => {
    clock.now = 0;
    const timestamper = new Timestamper(clock);
    clock.now = 300;
    expect(timestamper.next(0)).toEqual({ at: 1_000_000, age: 300 });
    clock.now += 3_600_000;
    expect(timestamper.next(0).age).toBe(10_300);
  });

  it('advances the age without writes if called periodically', () => {
    clock.now = 0;
    const timestamper = new Timestamper(clock);
    for (let second = 0; second < 3_600; second++) {
      clock.now += 1_000;
      timestamper.advance(0);
    }
    expect(timestamper.next(0).age).toBe(3_600_000);
  });

  it('continues from the state machine age and never goes backwards', () => {
    clock.now = 0;
    const timestamper = new Timestamper(clock);
    clock.now = 5;
    expect(timestamper.next(70_000).age).toBe(70_000);
    clock.now = 1;
    expect(timestamper.next(0).age).toBe(70_000);
  });
});
