import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { normaliseAddress } from '#shared/drivers/address.ts';
import { DEFAULT_KIND } from '#shared/drivers/manifests.ts';
import { DRIVERS } from '../../printers/drivers/drivers.ts';
import { run } from '../../cli/run.ts';
import { runCli } from '../../cli/testing/run-cli.ts';

async function simulate(kind: string, ...flags: string[]) {
  const stdin = new PassThrough();
  const output = new PassThrough();
  const interruption = new AbortController();
  let text = '';
  output.on('data', (chunk: Buffer) => (text += chunk.toString()));
  const argv = ['simulate-printer', '--kind', kind, '--port', '0', ...flags];
  const exited = run({ argv, env: {}, stdin, stdout: output, stderr: output, interruption });
  onTestFinished(() => interruption.abort());
  const printed = (expected: string) => expect.poll(() => text, { timeout: 20_000 }).toContain(expected);
  await printed('Ctrl-C');

  const [, url = '', key = ''] = /Address +(\S+)\s+Key +(\S+)/.exec(text) ?? [];
  return { url, key, stdin, printed, interruption, exited, text: () => text };
}

function connectTo(
  { connect, manifest }: NonNullable<ReturnType<typeof DRIVERS.get>>,
  { url, key, interruption }: Awaited<ReturnType<typeof simulate>>,
) {
  const ignore = () => undefined;
  return connect({
    url: normaliseAddress(manifest.address, url) ?? '',
    secret: key === 'none' ? '' : key,
    identity: null,
    fingerprint: null,
    loopbackOnly: true,
    signal: interruption.signal,
    pollMs: 100,
    onReport: ignore,
    onAlive: ignore,
    onLost: ignore,
  });
}

it.each([...DRIVERS])('tells how to connect to %s', async (kind, driver) => {
  const simulation = await simulate(kind);
  expect(simulation.key === 'none').toBe(kind === DEFAULT_KIND || !driver.manifest.fields.secret);
  expect(await (await connectTo(driver, simulation)).status()).toMatchObject({ state: 'idle' });
});

it('has the model, slots and camera that were asked for', async () => {
  const simulation = await simulate('creality', '--model', 'K1 Max', '--slots', '3', '--camera');
  const driver = await connectTo(DRIVERS.get('creality')!, simulation);
  const { trays } = await driver.status();
  expect([driver.info, driver.camera]).toMatchObject([{ model: 'K1 Max', nozzleUm: 400 }, { kind: 'mjpeg' }]);
  expect(trays.slice(0, 4).map(({ colourHex }) => colourHex)).toEqual([
    '#ffffff',
    '#000000',
    '#ff0000',
    null,
  ]);
});

it('takes actions until it is stopped', async () => {
  const { url, key, stdin, printed, interruption, exited, text } = await simulate('prusalink');
  const status = async () => (await fetch(`${url}/api/v1/status`, { headers: { 'x-api-key': key } })).text();
  stdin.end('melt\n\n panel-print \n');
  await printed('is printing');
  expect(text()).toContain('printraft: Unknown action "melt".');
  expect(await status()).toContain('PRINTING');
  interruption.abort();
  expect(await exited).toBe(0);
});

it.each([
  [['--kind', 'acme'], 'Allowed choices are moonraker'],
  [['--kind', 'flashforge', '--port', '0', '--model', 'X9'], 'The model must be one of'],
  [['--kind', 'bambu', '--lan'], '--lan works only with --kind moonraker.'],
])('rejects %j', async (args, message) => {
  const { code, stderr } = await runCli('', ['simulate-printer', ...args]);
  expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
});
