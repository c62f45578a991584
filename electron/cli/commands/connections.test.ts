import { beforeEach, expect, it, vi } from 'vitest';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { spool } from '#shared/domain/testing/shop-fixture.ts';
import { shareServer } from '../../test/support/shared-server.ts';
import { runCli } from '../testing/run-cli.ts';

const served = await shareServer();
const cli = (line: string, input = '') =>
  runCli(`127.0.0.1:${served.http.address.port}`, ['printers', ...line.split(' ')], input);

beforeEach(async () => {
  await cli('add --maker Prusa --model XL --name Goliath --id P1');
});

it('connects a printer with a key from stdin', async () => {
  const save = vi
    .spyOn(served.solo.printers.handlers, 'setConnection')
    .mockResolvedValue({ ok: true, id: 'P1' });
  expect(await cli('connect goliath prusalink xl.local --ask-secret', 'hunter2\n')).toEqual({
    code: 0,
    stdout: 'Saved the connection to Goliath.\n',
    stderr: '',
  });
  expect(save.mock.lastCall?.[0]).toEqual({
    printer: 'P1',
    connection: { kind: 'prusalink', url: 'xl.local', secret: 'hunter2' },
  });
});

it("shows the status without the printer's control characters", async () => {
  served.solo.printers.set('P1', { state: 'printing', progress: 0.42, stale: true, file: 'lid\u001b[2J' });
  const { stdout } = await cli('status');
  expect(stdout).toMatch(/Goliath +printing \(stale\) +42% .*lid/);
  expect(stdout).not.toContain('\u001b');
  expect(JSON.parse((await cli('status goliath --json')).stdout)).toMatchObject({ progress: 0.42 });
});

it('calls a print after its part', async () => {
  for (const command of [
    spool('S1'),
    file('lid_rev12'),
    { type: 'part.edit', id: 'PT-0001', name: 'Relay cover' },
    { type: 'job.create', id: 'J1', fileId: fileId('lid_rev12'), printerModel: null },
    { type: 'job.start', id: 'J1', printer: 'P1', spool: 'S1', anyway: true },
  ])
    expect(await served.solo.execute(command as never)).toMatchObject({ ok: true });
  served.solo.printers.set('P1', { state: 'printing', file: 'lid_rev12.gcode' });
  expect((await cli('status')).stdout).toMatch(/Goliath +printing .*Relay cover/);
});

it.each(['pause', 'resume', 'cancel'])(
  'sends %s, and fails if the printer is not connected',
  async (action) => {
    expect((await cli(`${action} goliath`)).code).toBe(1);
    served.solo.printers.set('P1', { state: 'printing' });
    const control = vi.spyOn(served.solo.printers.handlers, 'control');
    expect((await cli(`${action} goliath`)).code).toBe(0);
    expect(control.mock.lastCall?.[0]).toEqual({ printer: 'P1', action });
  },
);

it.each([
  ['preheat goliath 215', { nozzleC: 215 }],
  ['set-light goliath off', { on: false }],
  ['skip-objects goliath 7 lid', { objects: ['7', 'lid'] }],
])('reads the values in "%s"', async (line, values) => {
  served.solo.printers.set('P1', { state: 'printing' });
  const control = vi.spyOn(served.solo.printers.handlers, 'control');
  await cli(line);
  expect(control.mock.lastCall?.[0]).toEqual({ printer: 'P1', action: line.split(' ')[0], ...values });
});
