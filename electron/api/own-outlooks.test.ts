import { expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { PEOPLE, SUBMITTER } from '#shared/domain/testing/people.ts';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { createSolo } from '../test/support/solo.ts';
import { authorize } from './authorize.ts';

it("brings a submitter's job forward as soon as they have withdrawn the one before it", async () => {
  const solo = createSolo();
  for (const command of [
    ...PEOPLE,
    { type: 'settings.edit', staffedHours: [], approvalRequired: false },
    printer('P1'),
    spool('S1'),
  ])
    expect(await solo.execute(command as CommandInput)).toMatchObject({ ok: true });
  expect(await solo.execute(file('hook'), { principal: SUBMITTER })).toMatchObject({
    ok: true,
  });
  const submitter = authorize(solo, SUBMITTER);
  for (let n = 0; n < 2; n++) await submitter.execute({ type: 'job.create', fileId: fileId('hook') });
  const hoursLeft = async () => {
    const { jobs, now } = (await submitter.outlooks()) ?? expect.unreachable();
    return [...jobs.values()].map(({ finishAt }) => Math.round(((finishAt ?? NaN) - now) / HOUR_MS));
  };

  expect(await hoursLeft()).toEqual([1, 2]);
  await submitter.execute({ type: 'job.cancel', id: 'J-0001' });
  expect(await hoursLeft()).toEqual([1]);
});
