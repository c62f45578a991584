/** Workstations that share one shop and one real folder, with a clock that the test moves. */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { folderItems } from '#shared/attention/folder.ts';
import { formatItem } from '#shared/attention/messages.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { Unavailable } from '../../../api/workstation-interface.ts';
import { testLogger } from '../../../platform/logging/testing/test-logger.ts';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { createLocalLibrary } from '../../library/testing/local-library.ts';
import { FolderWatcher, type WatcherPorts } from '../watcher.ts';

/** Returns the error that a command's sender gets, if any. */
type Fault = (command: InternalCommand) => Error | null;

export async function createWatchedShop() {
  const root = await createTempDir();
  const folder = join(root, 'plates');
  await mkdir(folder);
  const shop = new ShopFixture();
  const none: Fault = () => null;
  const world = { now: 0, hasMajority: true, before: none, after: none, uploads: 0, entries: 0 };
  const watchers = new Map<string, FolderWatcher>();
  const errors: string[] = [];
  onTestFinished(() => expect(errors).toEqual([]));

  const barrier = () => (world.hasMajority ? Promise.resolve() : Promise.reject(new Unavailable()));
  const submit = async (command: InternalCommand) => {
    await barrier();
    const lost = world.before(command);
    if (lost) throw lost;
    world.entries += 1;
    const result = shop.try(command);
    const unanswered = world.after(command);
    if (unanswered) throw unanswered;
    return result;
  };
  /** Starts or restarts a workstation. */
  const start = (self = 'a', overrides: Partial<WatcherPorts> = {}) => {
    watchers.get(self)?.stop();
    const ports = { self, shop: () => shop, submit, barrier };
    const library = createLocalLibrary(join(root, self), ports);
    onTestFinished(() => library.stop());
    const add: typeof library.add = (...args) => {
      world.uploads += 1;
      return library.add(...args);
    };
    const watcher = new FolderWatcher({
      ...ports,
      library: { add, scan: (id) => library.scan(id) },
      now: () => world.now,
      isSuperseded: () => false,
      log: testLogger(errors),
      ...overrides,
    });
    watcher.start();
    watchers.set(self, watcher);
    return watcher;
  };
  return {
    shop,
    world,
    folder,
    start,
    watch: (self = 'a', includeExisting = false) =>
      (watchers.get(self) ?? start(self)).choose({ path: folder, includeExisting }),
    path: (name: string) => join(folder, name),
    save: (name: string, contents: Uint8Array | string) => writeFile(join(folder, name), contents),
    /** Lets every workstation poll several times, `stepMs` apart. */
    pass: async (times = 2, stepMs = 3_000) => {
      for (let n = 0; n < times; n++) {
        world.now += stepMs;
        await Promise.all(Array.from(watchers.values(), (watcher) => watcher.tick()));
      }
    },
    jobs: () => [...shop.jobs.values()].map((job) => viewJob(shop, job).file),
    today: () =>
      folderItems(shop, null).map((item) => {
        const { file, detail } = formatItem(ENGLISH, item);
        return `${file}: ${detail}`;
      }),
  };
}
