import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { raise } from './raise.ts';
import { commandLogs, oldCommandLogs } from './testing/commands.ts';
import { MISCOUNTED } from './testing/miscounted.ts';
import { eventfulLogs, miscountedLogs } from './testing/one-job.ts';
import { Play } from './testing/play.ts';
import { recount } from './testing/recount.ts';
import { FIRST_VERSION } from './versions.ts';

describe('going over to version 7', () => {
  it('takes what was left promised of a retired spool to the job that waits for it', () => {
    const play = new Play(5).do(...MISCOUNTED);
    expect(play.spool('S1').reservedMg).toBe(100_000);
    play.raise();
    expect(play.spool('S1').reservedMg).toBe(0);
    expect([...play.demands.values()]).toMatchObject([{ material: 'PLA', reservedMg: 200_000 }]);
    expect(play.do({ type: 'job.cancel', id: 'J' }).demands.size).toBe(0);
  });

  it('leaves promised what jobs need, whatever happened before and whatever happens after', () => {
    const logs = fc.oneof(commandLogs, eventfulLogs, miscountedLogs);
    fc.assert(
      fc.property(logs, fc.integer({ min: 3, max: 6 }), fc.nat(15), (log, version, later) => {
        const play = new Play(version);
        const at = Math.max(0, log.length - later);
        for (const command of log.slice(0, at)) play.try(command);
        play.raise();
        for (const command of log.slice(at)) play.try(command);
        const { reservedMg, demandedMg } = recount(play);
        for (const spool of play.spools.values())
          expect(spool.reservedMg).toBe(reservedMg.get(spool.id) ?? 0);
        const kept = new Map([...play.demands.values()].map((demand) => [demand.id, demand.reservedMg]));
        expect(kept).toEqual(new Map([...demandedMg].filter(([, mg]) => mg > 0)));
      }),
      { numRuns: 1_000 },
    );
  });

  it.each([
    [FIRST_VERSION, oldCommandLogs],
    [6, fc.oneof(commandLogs, eventfulLogs)],
  ])('changes nothing in a shop that always went by version %i', (version, logs) => {
    fc.assert(
      fc.property(logs, (log) => {
        const play = new Play(version);
        for (const command of log) play.try(command);
        expect(raise(play, version, 7)).toEqual([]);
      }),
    );
  });
});

it('going over to version 6 changes nothing, as with the program that knew no newer one', () => {
  expect(raise(new Play(5).do(...MISCOUNTED), 5, 6)).toEqual([]);
});
