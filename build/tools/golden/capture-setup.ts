/** Vitest setup: appends each test's longest log of commands to a file, one `CommandLog` a line. */
import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterEach, vi } from 'vitest';
import type * as Rules from '#shared/domain/apply.ts';
import { takeLongestLog } from './command-spy.ts';

vi.mock('#shared/domain/apply.ts', async (importOriginal) => {
  const [rules, { spyOn }] = await Promise.all([importOriginal<typeof Rules>(), import('./command-spy.ts')]);
  return { ...rules, apply: spyOn(rules.apply) };
});

afterEach(({ task }) => {
  const log = { name: `${relative('.', task.file.filepath)}: ${task.name}`, entries: takeLongestLog() };
  appendFileSync(process.env['PRINTRAFT_CAPTURE'] ?? '', `${JSON.stringify(log)}\n`);
});
