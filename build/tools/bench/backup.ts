/** Times `printraft backup create`, and `--restore` up to the first read. */
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '#electron/test/support/free-ports.ts';
import { DIST, runEntry } from '#electron/test/support/run-entry.ts';
import { type Cluster, ClusterNode } from './cluster.ts';

export async function backup(cluster: Cluster): Promise<Record<string, number>> {
  const { host } = new URL((await cluster.waitForLeader()).url);
  const [http = '', peerAddress = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const directory = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
  const file = join(directory, 'shop.zip');
  let restored: ClusterNode | undefined;
  try {
    const startedAt = performance.now();
    const cli = runEntry('printraft', { args: ['--http', host, 'backup', 'create', file] });
    if ((await cli.ended).code !== 0) throw new Error(`The backup failed: ${cli.stderr}`);
    const savedAt = performance.now();
    const args = [
      '--data',
      join(directory, 'data'),
      '--restore',
      file,
      '--http',
      http,
      '--link',
      peerAddress,
    ];
    restored = new ClusterNode(`http://${http}`, process.execPath, [join(DIST, 'node/headless.js'), ...args]);
    await cluster.waitUntilReady(restored);
    return {
      'Backup (ms)': savedAt - startedAt,
      'Restore to first read (ms)': performance.now() - savedAt,
      'Backup size (MB)': (await stat(file)).size / 1e6,
    };
  } finally {
    await restored?.kill();
    await rm(directory, { recursive: true, force: true });
  }
}
