import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { createSaveAs } from './save-as.ts';

let folder = '';
let chosenPath: string | null = null;
let now = 0;
let shown = true;
const reportViolation = vi.fn();
const promptForPath = vi.fn((_defaultName: string) => Promise.resolve(chosenPath));

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'printraft-save-'));
  chosenPath = join(folder, 'mine.csv');
  now = 0;
  shown = true;
  vi.clearAllMocks();
});
afterEach(() => rm(folder, { recursive: true, force: true }));

const saveAs = () =>
  createSaveAs({
    translator: () => ENGLISH,
    promptForPath,
    isVisible: () => shown,
    reportViolation,
    log: testLogger(),
    now: () => now,
  });
const file = (...parts: string[]) => ({ name: 'printers.csv', parts });

describe('saving a file', () => {
  it('writes the whole file to the chosen path', async () => {
    const saved = await saveAs()(file('ID,', 'Maker\r\n', 'x'.repeat(100_000)));
    expect(promptForPath).toHaveBeenCalledWith('printers.csv');
    expect(saved).toEqual({ outcome: 'saved', name: 'mine.csv' });
    expect(await readFile(join(folder, 'mine.csv'), 'utf8')).toMatch(/^ID,Maker\r\nx{100000}$/);
    expect(await readdir(folder)).toEqual(['mine.csv']);
  });

  it('writes nothing if the dialog is cancelled', async () => {
    chosenPath = null;
    expect(await saveAs()(file('x'))).toEqual({ outcome: 'dismissed' });
    expect(await readdir(folder)).toEqual([]);
  });

  it('enforces the extension and never overwrites without confirmation', async () => {
    chosenPath = join(folder, 'run.sh');
    expect(await saveAs()(file('x'))).toEqual({ outcome: 'saved', name: 'run.sh.csv' });
    expect(await saveAs()(file('y'))).toMatchObject({
      message: 'Not saved: run.sh.csv already exists. Select it to replace it, or choose another name.',
    });
    expect(await readFile(join(folder, 'run.sh.csv'), 'utf8')).toBe('x');
  });

  it('keeps the existing file and reports the error if writing fails midway', async () => {
    await writeFile(join(folder, 'mine.csv'), 'of yesterday');
    const parts = (function* () {
      yield 'x'.repeat(50_000);
      throw Object.assign(new Error('full'), { code: 'ENOSPC' });
    })();
    const saved = await saveAs()({ name: 'printers.csv', parts });
    expect(saved).toEqual({ outcome: 'failed', message: 'Not saved: the disk is full.' });
    expect(await readdir(folder)).toEqual(['mine.csv']);
    expect(await readFile(join(folder, 'mine.csv'), 'utf8')).toBe('of yesterday');
  });

  it('reports a missing folder', async () => {
    chosenPath = join(folder, 'gone', 'mine.csv');
    expect(await saveAs()(file('x'))).toMatchObject({
      message: 'Not saved: the file or folder does not exist.',
    });
  });
});

describe('dialog limits', () => {
  it('opens one dialog for concurrent requests', async () => {
    const save = saveAs();
    const [first, second] = await Promise.all([save(file('x')), save(file('y'))]);
    expect([first.outcome, second.outcome]).toEqual(['saved', 'failed']);
    expect(promptForPath).toHaveBeenCalledTimes(1);
  });

  it('rejects and reports requests over the per-minute limit', async () => {
    chosenPath = null;
    const save = saveAs();
    for (let n = 0; n < 12; n += 1) await save(file('x'));
    expect(promptForPath).toHaveBeenCalledTimes(10);
    expect(reportViolation).toHaveBeenCalledTimes(2);
    now = 60_000;
    expect(await save(file('x'))).toEqual({ outcome: 'dismissed' });
  });

  it('opens no dialog while the window is hidden', async () => {
    shown = false;
    expect((await saveAs()(file('x'))).outcome).toBe('failed');
    expect(promptForPath).not.toHaveBeenCalled();
    expect(reportViolation).toHaveBeenCalledTimes(1);
  });
});
