import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { run } from '../run.ts';
import { runCli } from '../testing/run-cli.ts';

it('runs the chosen kind, and takes actions until it is stopped', async () => {
  const [stdin, output, interruption] = [new PassThrough(), new PassThrough(), new AbortController()];
  let text = '';
  output.on('data', (chunk: Buffer) => (text += chunk.toString()));
  const argv = ['simulate-printer', '--kind', 'prusalink', '--port', '0'];
  const exited = run({ argv, env: {}, stdin, stdout: output, stderr: output, interruption });
  onTestFinished(() => interruption.abort());
  const printed = (expected: string) => expect.poll(() => text, { timeout: 20_000 }).toContain(expected);
  await printed('Ctrl-C');

  const [, url = '', key = ''] = /Address +(\S+)\s+Key +(\S+)/.exec(text) ?? [];
  const status = async () => (await fetch(`${url}/api/v1/status`, { headers: { 'x-api-key': key } })).text();
  stdin.end('melt\n\n panel-print \n');
  await printed('is printing');
  expect(text).toContain('printraft: Unknown action "melt".');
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
