import { join } from 'node:path';

/** Paths inside a node's data directory. */
export const storagePaths = (directory: string) => ({
  log: join(directory, 'log'),
  snapshots: join(directory, 'snapshots'),
  damaged: join(directory, 'damaged'),
  diverged: join(directory, 'diverged'),
  mark: join(directory, 'damaged.json'),
  reserve: join(directory, 'reserve'),
});
