import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { samplePath } from '../../files/slicer/testing/files.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { serveSolo } from '../../test/support/http.ts';
import { runCli } from '../testing/run-cli.ts';

it('sets up a self-clearing printer, refills it and marks a file', async () => {
  const { http, solo } = await serveSolo();
  onTestFinished(() => http.close());
  const cli = (line: string, ...rest: string[]) =>
    runCli(`127.0.0.1:${http.address.port}`, [...line.split(' '), ...rest]);
  const path = join(await createTempDir(), 'swap.gcode');
  await cli('printers add --maker Bambu --model A1 --id A1');

  await writeFile(path, 'G1 Z{layer_zed}\n');
  expect((await cli('printers self-clearing A1 on --gcode', path)).stderr).toContain('placeholder');
  expect(solo.shop.printers.get('A1')?.selfClearing).toBe(false);
  await writeFile(path, 'M400\r\nSWAP\r\n');
  await cli('printers self-clearing A1 on --stack 8 --max-height 60 --gcode', path);
  await cli('printers self-clearing A1 on --max-height 0 --clears 20-200,0-180');
  expect(solo.shop.printers.get('A1')).toMatchObject({ clears: 'area', clearsFromXMm: 20, clearsToYMm: 180 });
  expect(solo.shop.printers.get('A1')).toMatchObject({ ejectSnippet: 'M400\nSWAP', maxEjectHeightMm: null });

  expect((await cli('printers refill A1 --plates 9')).stderr).toContain('holds 8 spare plates');
  expect((await cli('printers refill A1')).stdout).toContain('8 of 8 spare plates');

  await cli('files add', samplePath('spacer.gcode'));
  await cli('files ejects spacer.gcode yes');
  expect([...solo.shop.files.values()]).toMatchObject([{ ejects: true }]);
});
