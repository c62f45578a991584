/** The real benchmark, stopped while its workstations run. */
import { readdir, readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { mayMakeNetworks } from '../../electron/discovery/testing/namespaces.ts';
import { emptyPlace } from '../../electron/testing/place.ts';
import { RunningProcess } from '../../electron/testing/running-process.ts';
import { until } from '../../electron/testing/until.ts';

const MAIN = fileURLToPath(new URL('main.ts', import.meta.url));

/** The processes whose command names that folder. */
async function workingIn(directory: string): Promise<readonly string[]> {
  const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name));
  const commands = await Promise.all(
    pids.map((pid) => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')),
  );
  return commands.filter((command) => command.includes(directory));
}

it.runIf(mayMakeNetworks)('leaves no workstation, no network and no file behind', async () => {
  const temporary = await emptyPlace();
  const env = { TMPDIR: temporary };
  const bench = new RunningProcess(process.execPath, ['--import', 'tsx', MAIN, 'calm'], { env });
  onTestFinished(async () => {
    await bench.kill('SIGTERM');
  });
  const there = async () => ({
    workstations: (await workingIn(temporary)).length,
    networks: (await readdir('/run/netns')).filter((name) => name.startsWith(`printraft-${bench.pid}-`))
      .length,
    folders: (await readdir(temporary)).filter((name) => name.startsWith('printraft-')).length,
  });
  await until('its shop is started', async () => (await workingIn(temporary)).length === 3, 60_000);
  expect(bench.stderr).toContain('Measuring calm (1 of 1)');
  expect(await there()).toEqual({ workstations: 3, networks: 4, folders: 1 });

  await bench.kill('SIGTERM');
  await expect.poll(there).toEqual({ workstations: 0, networks: 0, folders: 0 });
});
