/** `npm run bench -- watching`: the CPU that each driver needs to watch printers in mid-print. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Argument, Command } from 'commander';
import { z } from 'zod';
import { DRIVER_KINDS } from '#shared/drivers/manifests.ts';
import { connectFarm, openClient, simulateFarm, steadyLoad, waitUntilLive } from './printers.ts';
import { startStandalone } from './printraft.ts';
import { formatResults } from './report.ts';

const ROUNDS = 3;
const Count = z.coerce.number().int().positive();
const Options = z.object({ against: z.string().optional(), printers: Count, settle: Count, seconds: Count });

const program = new Command('npm run bench -- watching')
  .addArgument(new Argument('[drivers...]', 'drivers to measure; all by default').choices(DRIVER_KINDS))
  .option('--against <dir>', 'compare with another built checkout')
  .option('--printers <n>', 'printers for each driver', '50')
  .option('--settle <n>', 'seconds to wait before the first round', '40')
  .option('--seconds <n>', 'length of a round', '10')
  .parse();
const { against, printers, settle, seconds } = Options.parse(program.opts());
const kinds = DRIVER_KINDS.filter((kind) => program.args.length === 0 || program.args.includes(kind));

const root = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
const builds = (against === undefined ? ['.'] : ['.', against]).map((checkout) => ({
  checkout,
  name: checkout === '.' ? 'this' : checkout,
  rounds: Array.from({ length: ROUNDS }, (): Record<string, number> => ({})),
}));

// Every driver and checkout gets a workstation, and all run side by side, so that they meet the same conditions.
const watchers = [];
const servers = [];
for (const kind of kinds) {
  const farm = await simulateFarm(printers, [kind]);
  console.error(`Connecting ${kind}`);
  const starting = builds.map(async ({ checkout, rounds }) => {
    const shop = await startStandalone(resolve(checkout), await mkdtemp(join(root, 'shop-')));
    await connectFarm(shop, farm);
    const client = await openClient(await shop.waitForLeader());
    await waitUntilLive(farm, [client]);
    return { kind, rounds, shop, client };
  });
  watchers.push(...(await Promise.all(starting)));
  servers.push(...farm);
}
await sleep(settle * 1_000);
await Promise.all(
  watchers.map(async ({ kind, rounds, shop }) => {
    for (const round of rounds)
      round[`CPU with ${printers} ${kind} (% of a core)`] = (await steadyLoad(shop, seconds * 1_000)).cpu;
  }),
);
console.log(formatResults(builds));
for (const { shop, client } of watchers) {
  client.socket.terminate();
  await shop.stop();
}
await Promise.all(servers.map((server) => server.close()));
await rm(root, { recursive: true, force: true });
