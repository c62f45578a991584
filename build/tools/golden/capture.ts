/** Takes command logs from the unit tests, which reach cases that generated commands do not. */
import { readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startVitest } from 'vitest/node';
import { type CommandLog, schemaOf } from '#electron/test/golden/command-logs.ts';
import { omitDefaults } from '#shared/domain/omit-defaults.ts';

const SOURCES = [
  'shared/{domain,transfer}/**/*.test.ts',
  'shared/reports/prices.test.ts',
  'electron/printers/*.test.ts',
  'electron/printers/{connection,controls,dispatch,outbox,ownership,photos,power,print-loop,uploads,usage}/*.test.ts',
  'electron/files/{folder,library}/*.test.ts',
  'electron/http/integrations/spoolman/*.test.ts',
  'electron/{cluster/secrets,node/clock,notifications}/*.test.ts',
  'electron/test/system/{folder-watcher,notification-service,printer-addresses}.system.test.ts',
];
const MAX_CHARS = 100_000;

/** Keeps the commands that a real log could hold, in the form that it would hold them. */
const asLogged = ({ name, entries }: CommandLog): CommandLog => ({
  name,
  entries: entries.flatMap(({ command, meta }) => {
    const { data } = schemaOf(command).safeParse(command);
    return data === undefined ? [] : { command: omitDefaults(data), meta };
  }),
});

/** Runs the tests, and returns each log that is not the beginning of another. Rejects if a test fails. */
export async function captureLogs(): Promise<CommandLog[]> {
  const output = join(tmpdir(), `printraft-commands-${process.pid}.jsonl`);
  await startVitest(
    [],
    {
      config: false,
      watch: false,
      include: SOURCES,
      // Simulations compute for long, and the export test mocks a module, which fails in a shared process.
      exclude: ['**/*.{property,sim}.test.ts', 'shared/transfer/orders/export.isolated.test.ts'],
      setupFiles: ['build/tools/test/seed-setup.ts', 'build/tools/golden/capture-setup.ts'],
      env: { PRINTRAFT_CAPTURE: output },
      isolate: false,
      maxWorkers: '150%',
      testTimeout: 300_000,
      expect: { poll: { timeout: 30_000 } },
      reporters: ['./build/tools/test/progress-reporter.ts'],
    },
    { define: { __BUILD__: '"test"', __VERSION__: '"0.0.0-test"' } },
  );
  const captured = await readFile(output, 'utf8');
  await rm(output);
  if (process.exitCode) throw new Error('The tests of the rules must pass first.');
  const logs = captured
    .split('\n')
    .filter((line) => line !== '' && line.length <= MAX_CHARS)
    .map((line) => asLogged(JSON.parse(line) as CommandLog))
    .map((log) => ({ log, text: log.entries.map((entry) => JSON.stringify(entry)).join('\n') }))
    .sort((a, b) => (a.text < b.text ? -1 : 1));
  return logs.filter(({ text }, n) => !logs[n + 1]?.text.startsWith(text)).map(({ log }) => log);
}
