import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openOutbox } from './outbox-file.ts';

it('replaces a damaged outbox, and keeps endings across a restart', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-outbox-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  await writeFile(join(directory, 'print-endings.json'), '{"version":');
  const log = { warn: vi.fn() };
  const outbox = await openOutbox(directory, log);
  outbox.add({
    print: 'P-1',
    fileName: 'a.gcode',
    outcome: 'done',
    reading: { usage: [], duration: null, skippedParts: 0 },
    shown: null,
    endedAt: 0,
  });
  await outbox.saved();
  expect((await openOutbox(directory, log)).has('a.gcode')).toBe(true);
  expect(log.warn).toHaveBeenCalledOnce();
});
