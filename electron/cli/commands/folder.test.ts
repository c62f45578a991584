import { resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { serveSolo } from '../../test/support/http.ts';
import { runCli } from '../testing/run-cli.ts';

it('watches a folder, says what happens to its files, and stops', async () => {
  const { http } = await serveSolo();
  onTestFinished(() => http.close());
  const cli = async (line: string) =>
    (await runCli(`127.0.0.1:${http.address.port}`, line.split(' '))).stdout;
  const watching = `Watching ${resolve('plates')} on this workstation.\n`;
  expect(await cli('folder watch plates')).toBe(
    `${watching}To queue files that were already there, add --include-existing.\n`,
  );
  expect(await cli('folder watch plates --include-existing')).toBe(watching);
  expect(await cli('folder stop')).toBe('No folder is watched.\n');
});
