/** The rules themselves are tested in shared/attention. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { AttentionList } from '#shared/attention/response.ts';
import * as planner from '#shared/dispatch/simulation.ts';
import { CONNECTED_SETUP, fileJob } from '#shared/domain/testing/connected.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { call, serveSolo } from '../../test/support/http.ts';

it('lists what needs a person, worst first and in words, even without a majority', async () => {
  const served = await serveSolo();
  onTestFinished(() => served.http.close());
  for (const command of [...CONNECTED_SETUP, fileJob('J', { printer: 'P1' })])
    expect(await served.solo.execute(command as never)).toMatchObject({ ok: true });
  served.solo.printers.set('P1', {});
  served.solo.printers.set('P2', { state: 'paused', faults: [{ kind: 'runout', code: '', text: '' }] });
  vi.spyOn(served.solo, 'barrier').mockRejectedValue(new Unavailable('No majority.'));

  expect(AttentionList.parse((await call(served, 'GET', '/api/v2/attention')).body).items).toMatchObject([
    { id: 'runout/P2', severity: 'trouble', action: 'replaceSpool', title: 'P2: Out of filament' },
    { id: 'start/P1', job: { id: 'J' }, file: 'Würfel 2' },
  ]);
  expect((await call(served, 'GET', '/api/v2/attention?consistency=linearizable')).status).toBe(503);
});

it('makes one forecast for many requests, and another once a job has changed', async () => {
  const served = await serveSolo();
  onTestFinished(() => served.http.close());
  const forecast = vi.spyOn(planner, 'secondStage');
  onTestFinished(() => forecast.mockRestore());
  for (const command of [...CONNECTED_SETUP, fileJob('J', { dueAt: 1 })])
    expect(await served.solo.execute(command as never)).toMatchObject({ ok: true });
  const late = async () =>
    AttentionList.parse((await call(served, 'GET', '/api/v2/attention')).body).items.flatMap((item) =>
      item.kind === 'late' ? item.jobs.map(({ id }) => id) : [],
    );

  expect([...(await Promise.all([late(), late()])), await late()]).toEqual([['J'], ['J'], ['J']]);
  expect(forecast).toHaveBeenCalledTimes(1);
  await served.solo.execute(fileJob('K', { dueAt: 2 }));
  expect(await late()).toEqual(['J', 'K']);
});
