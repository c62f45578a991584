import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { fixturePath, samplePath } from '../../files/slicer/testing/files.ts';
import { runCli } from '../testing/run-cli.ts';

/** Nothing listens on this port. */
const inspect = (...args: string[]) => runCli('127.0.0.1:1', ['inspect', ...args]);

it('describes a file without a workstation', async () => {
  const { code, stdout } = await inspect(samplePath('first-aid-sign.gcode'));
  expect(code).toBe(0);
  expect(stdout).toMatch(/^Printer +XL5$/m);
  expect(stdout).toMatch(/^T1 +PETG +#ff6f1e +0.6 g +0.20 m$/m);
});

it('measures a model', async () => {
  const { stdout } = await inspect(fixturePath('prusaslicer-unsliced.3mf'));
  expect(stdout).toMatch(/^Size +8 × 6 × 0.9 mm$/m);
  expect(stdout).toMatch(/^This is tiny. It was probably drawn in inches.$/m);
});

it('prints the metadata as JSON', async () => {
  const { stdout } = await inspect(samplePath('spacer.gcode'), '--json');
  expect(JSON.parse(stdout)).toMatchObject({
    slicer: 'Cura',
    plates: [{ estimateSeconds: 143, thumbnail: false, filaments: [{ material: null, lengthMm: 235.555 }] }],
  });
});

it.each([
  ['a file of another kind', fileURLToPath(import.meta.url), 1, 'not a G-code'],
  ['a missing file', samplePath('missing.gcode'), 2, 'Cannot read'],
  ['a folder', samplePath(''), 2, 'Cannot read'],
])('reports %s', async (_, path, code, message) => {
  const result = await inspect(path);
  expect(result.stderr).toContain(message);
  expect(result.code).toBe(code);
});
