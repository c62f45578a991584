/** Runs the sales, the operator, the faults and the measurements side by side, until every order is delivered. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Manifest } from '#shared/drivers/manifest.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { Random } from '../../cluster/raft/testing/random.ts';
import type { ShopProcesses } from '../support/shop-processes.ts';
import type { Design } from './catalogue.ts';
import type { Client } from './client.ts';
import type { Farm, Machine } from './farm.ts';
import { Faults } from './faults.ts';
import type { Sample } from './levels.ts';
import { Operator } from './operator.ts';
import { takeSample } from './resources.ts';
import { Sales } from './sales.ts';

const ROUND_MS = 300;
const STALL_MS = 360_000;
/** A start that may have been sent is awaited for up to twice its timeout, which is five minutes on a Bambu Lab printer. */
const stallMsOf = ({ series }: Machine) => {
  const { startTimeoutMs = 0 }: Manifest = MANIFESTS[series.kind];
  return STALL_MS + 2 * startTimeoutMs;
};
const PRINTS_PER_SAMPLE = 20;

type Week = Readonly<{
  shop: ShopProcesses;
  farm: Farm;
  client: Client;
  fileIds: ReadonlyMap<Design, string>;
  /** At least this many are finished. */
  prints: number;
  seed: number;
}>;

/** Rejects if a printer stands still although there is work for it, and nobody is asked. */
export async function runWeek({ shop, farm, client, fileIds, prints, seed }: Week) {
  const began = Date.now();
  let failure: Error | undefined;
  const isOver = () => failure !== undefined || farm.finished >= prints;
  const sales = new Sales(client, farm, fileIds, new Random(seed));
  const operator = new Operator(client, farm, sales);
  const faults = new Faults({ shop, farm, client, random: new Random(seed + 1), isOver });
  const samples: Sample[] = [];
  const lastProgressOf = ({ id, printer }: Machine) =>
    Math.max(printer.history.at(-1)?.startedAt ?? began, operator.requeuedAt.get(id) ?? began);

  // Another order's spares can fill an order while its own plate is still printing.
  const isStill = () => farm.runs.every(({ state }) => !['preparing', 'printing', 'paused'].includes(state));

  async function work(): Promise<void> {
    while (!failure && !(isOver() && sales.isAllDelivered && operator.isIdle && isStill())) {
      const isSelling = sales.orderedPlates < prints;
      if (isSelling) await sales.topUp();
      await operator.round();
      const stalled = farm.machines
        .filter((machine) => Date.now() - lastProgressOf(machine) > stallMsOf(machine))
        .map(({ id }) => id);
      if (stalled.length >= (isSelling ? 1 : farm.machines.length))
        throw new Error(`Nothing starts on ${stalled.join(', ')}. Today: ${JSON.stringify(operator.today)}`);
      await delay(ROUND_MS);
    }
  }

  async function measure(): Promise<void> {
    while (!isOver()) {
      if (farm.finished >= PRINTS_PER_SAMPLE * (samples.length + 1)) {
        samples.push(await takeSample(shop, samples.length + 1, farm.finished));
        client.log(`SAMPLE ${JSON.stringify(samples.at(-1))}`);
      }
      await delay(200);
    }
  }

  const activities = [
    work(),
    measure(),
    faults.disturbWorkstations(Math.min(40, prints / 15)),
    faults.disturbPrinters(Math.min(15, prints / 10)),
  ];
  // All of them stop before the test does, so that none starts a workstation afterwards.
  await Promise.all(
    activities.map((activity) => activity.catch((cause: unknown) => (failure ??= cause as Error))),
  );
  if (failure) throw failure;
  return { sales, operator, faults, samples };
}
