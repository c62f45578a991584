/** Records placed in another workstation's directory, for example by a wrong restore. */
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { recordsDir } from '../../node/data-dir/access.ts';
import { startShop } from '../support/shop-processes.ts';

it('refuses records swapped between members and accepts them once swapped back', async () => {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  await shop.kill(1, 'SIGTERM');
  await shop.kill(2, 'SIGTERM');
  const first = recordsDir(shop.directory(1));
  const two = recordsDir(shop.directory(2));
  const temp = join(shop.root, 'aside');
  const swap = async () => {
    await rename(first, temp);
    await rename(two, first);
    await rename(temp, two);
  };
  await swap();
  for (const number of [1, 2]) {
    const child = shop.spawn(number);
    expect(await child.ended).toMatchObject({ code: 1 });
    expect(shop.stderr(number)).toContain(
      `The data in ${recordsDir(shop.directory(number))} belongs to another computer ("${shop.id(3 - number)}"), not "${shop.id(number)}"`,
    );
  }
  await swap();
  await shop.start(1);
  await shop.start(2);
  await shop.waitForLeader();
});
