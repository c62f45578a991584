/** One folder, watched by real processes. */
import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { FOLDER_PATH } from '#shared/contract/folder.ts';
import { samplePath } from '../../files/slicer/testing/files.ts';
import { createTempDir } from '../support/fixtures.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { startShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';

const Jobs = z.object({ items: z.array(z.object({ file: z.string() })) });

it('queues each plate once, while the workstations that watch it fail and return', async () => {
  const [shop, folder] = await Promise.all([startShop(), createTempDir()]);
  onTestFinished(() => shop.stopAll());
  const save = (name: string) => copyFile(samplePath(name), join(folder, name));
  const jobs = async () => {
    const page = Jobs.safeParse(await (await fetchAsOwner(`${shop.url(3)}/api/v2/jobs`)).json());
    return page.data?.items.map(({ file }) => file).sort() ?? [];
  };
  const queued = (name: string) =>
    until(name, async () => (await jobs()).some((job) => job.startsWith(name)));

  await save('cable-clips.gcode');
  for (const number of [1, 2]) {
    const response = await fetchAsOwner(shop.url(number) + FOLDER_PATH, {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ path: folder }),
    });
    expect(response.status).toBe(200);
  }
  await save('parts-box.gcode.3mf');
  await queued('parts-box');

  // Without a majority, the file waits. The workstation that returns reads the whole folder again.
  await shop.kill(1);
  await shop.kill(2);
  await save('first-aid-sign.gcode');
  await shop.start(1);
  await queued('first-aid-sign');
  expect(await jobs()).toEqual(['first-aid-sign.gcode', 'parts-box.gcode.3mf #1', 'parts-box.gcode.3mf #2']);
});
