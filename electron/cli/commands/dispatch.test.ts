import { expect, it } from 'vitest';
import { shareServer } from '../../test/support/shared-server.ts';
import { runCli } from '../testing/run-cli.ts';

const served = await shareServer();
const cli = (line: string, ...rest: string[]) =>
  runCli(`127.0.0.1:${served.http.address.port}`, [...line.split(' '), ...rest]);

it('opts a printer in, pauses the shop and says why nothing starts', async () => {
  await cli('printers add --maker Prusa --model XL --name Goliath');
  await cli('dispatch on goliath');
  expect((await cli('dispatch status')).stdout).toMatch(/Goliath +Auto-start needs a connection/);
  await cli('dispatch pause');
  expect(JSON.parse((await cli('dispatch status --json')).stdout)).toMatchObject({ paused: true });
  expect((await cli('today')).stdout).toMatch(/task +Auto-start is paused/);
});

it('sets hours, and keeps them after bad input', async () => {
  await cli('dispatch settings --quiet-hours', 'Sat-Mon 22:00-06:00, wed 12:00-13:00');
  for (const bad of ['someday 08:00-09:00', 'mon 08:00-25:00'])
    expect((await cli('dispatch settings --quiet-hours', bad)).stderr).toContain('Hours must be');
  expect((await cli('dispatch settings --stagger-seconds 90')).stdout).toContain(
    'Quiet hours: sat/sun/mon 22:00-06:00, wed 12:00-13:00\nTime between starts: 90 s',
  );
});
