/** The rules themselves are tested in shared/attention. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { AttentionList } from '../../../shared/attention/response.ts';
import { CONNECTED_SETUP, fileJob } from '../../../shared/domain/testing/connected.ts';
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
    { id: 'start/P1', job: { id: 'J' }, file: 'Würfel 2.gcode' },
    { id: 'staffedHours' },
  ]);
  expect((await call(served, 'GET', '/api/v2/attention?consistency=linearizable')).status).toBe(503);
});
