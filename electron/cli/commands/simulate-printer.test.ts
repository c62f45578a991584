import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { normaliseAddress } from '../../../shared/drivers/address.ts';
import { DEFAULT_KIND } from '../../../shared/drivers/manifests.ts';
import { DRIVERS } from '../../printers/drivers/drivers.ts';
import { run } from '../run.ts';
import { runCli } from '../testing/run-cli.ts';

async function simulate(kind: string) {
  const [stdin, output, interruption] = [new PassThrough(), new PassThrough(), new AbortController()];
  let text = '';
  output.on('data', (chunk: Buffer) => (text += chunk.toString()));
  const argv = ['simulate-printer', '--kind', kind, '--port', '0'];
  const exited = run({ argv, env: {}, stdin, stdout: output, stderr: output, interruption });
  onTestFinished(() => interruption.abort());
  const printed = (expected: string) => expect.poll(() => text, { timeout: 20_000 }).toContain(expected);
  await printed('Ctrl-C');

  const [, url = '', key = ''] = /Address +(\S+)\s+Key +(\S+)/.exec(text) ?? [];
  return { url, key, stdin, printed, interruption, exited, text: () => text };
}

it.each([...DRIVERS])(
  'tells how to connect to %s',
  { timeout: 30_000 },
  async (kind, { connect, manifest }) => {
    const { url, key, interruption } = await simulate(kind);
    expect(key === 'none').toBe(kind === DEFAULT_KIND || !manifest.fields.secret);
    const ignore = () => undefined;
    const driver = await connect({
      ...{ url: normaliseAddress(manifest.address, url) ?? '', secret: key === 'none' ? '' : key },
      ...{ identity: null, fingerprint: null, loopbackOnly: true, signal: interruption.signal, pollMs: 100 },
      ...{ onReport: ignore, onAlive: ignore, onLost: ignore },
    });
    expect(await driver.status()).toMatchObject({ state: 'idle' });
  },
);

it('takes actions until it is stopped', async () => {
  const { url, key, stdin, printed, interruption, exited, text } = await simulate('prusalink');
  const status = async () => (await fetch(`${url}/api/v1/status`, { headers: { 'x-api-key': key } })).text();
  stdin.end('melt\n\n panel-print \n');
  await printed('is printing');
  expect(text()).toContain('printraft: Unknown action "melt".');
  expect(await status()).toContain('PRINTING');
  interruption.abort();
  expect(await exited).toBe(0);
}, 30_000);

it.each([
  [['--kind', 'acme'], 'Allowed choices are moonraker'],
  [['--kind', 'bambu', '--lan'], '--lan works only with --kind moonraker.'],
])('rejects %j', async (args, message) => {
  const { code, stderr } = await runCli('', ['simulate-printer', ...args]);
  expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
});
