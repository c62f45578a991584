import { expect, it } from 'vitest';
import { emptyDirectory, meta, withStorage } from '../../cluster/storage/storage.fixture.ts';
import { bootstrapCluster } from '../../cluster/service/bootstrap.ts';
import { bootstrapEntry } from '../data-dir/bootstrap-log.ts';
import { writeStorage } from './write-storage.ts';

it('begins the log again in a shop that never had a leader, as a member that starts afresh does', async () => {
  const member = { id: 'a', name: 'Office', peerAddress: { host: '127.0.0.1', port: 7100 }, http: null };
  const { bootstrap } = await bootstrapCluster('Northside', [member]);
  const directory = await emptyDirectory();
  const hardState = { term: 2, vote: 'b', commit: 1 };
  await writeStorage(
    directory,
    { records: [], meta: meta(1, 1), hardState, damaged: false, warnings: [] },
    bootstrap,
  );
  expect(await withStorage(directory)).toMatchObject({
    hardState,
    snapshot: null,
    entries: [bootstrapEntry(bootstrap)],
  });
});
