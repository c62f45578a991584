/** `npm run bench -- detection`: what watching for failures costs one workstation, first without a detector and then with one. */
import { randomUUID } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Command } from 'commander';
import { encode } from 'jpeg-js';
import { z } from 'zod';
import { servePrintGuard } from '#electron/printers/detection/testing/printguard-server.ts';
import { fetchMetrics } from '#electron/test/support/metrics.ts';
import { DETECTOR_PATH } from '#shared/contract/detector.ts';
import { connectFarm, openClient, simulateFarm, steadyLoad, waitUntilLive } from './printers.ts';
import { startStandalone } from './printraft.ts';
import { formatResults } from './report.ts';

const WIDTH = 1280;
const HEIGHT = 720;
const DELAY = 'printraft_event_loop_delay_seconds';
const Count = z.coerce.number().int().positive();

const program = new Command('npm run bench -- detection')
  .option('--printers <n>', 'printers, each with a camera', '50')
  .option('--settle <n>', 'seconds to wait before measuring', '20')
  .option('--seconds <n>', 'length of each measurement', '60')
  .parse();
const options = z.object({ printers: Count, settle: Count, seconds: Count }).parse(program.opts());

/** The noise makes it as large as a webcam's picture. */
const data = Uint8Array.from(
  { length: 4 * WIDTH * HEIGHT },
  (_, at) => 60 + ((at >> 6) % 90) + 24 * Math.random(),
);
const jpeg = encode({ data, width: WIDTH, height: HEIGHT }, 80).data;
let frames = 0;
/** Each frame has a comment of its own, so that the camera does not look frozen. */
function camera(): Uint8Array {
  frames += 1;
  return Buffer.concat([
    jpeg.subarray(0, 2),
    Buffer.of(0xff, 0xfe, 0, 38),
    Buffer.from(randomUUID()),
    jpeg.subarray(2),
  ]);
}

const root = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
const detector = await servePrintGuard();
const farm = await simulateFarm(options.printers, ['moonraker'], { camera });
const shop = await startStandalone(resolve(), root);
await connectFarm(shop, farm);
const node = await shop.waitForLeader();
const client = await openClient(node);
await waitUntilLive(farm, [client]);
await sleep(options.settle * 1_000);

async function measure(when: string): Promise<Record<string, number>> {
  const before = { metric: await fetchMetrics(node.url), frames, scored: detector.requests.length };
  const { cpu } = await steadyLoad(shop, options.seconds * 1_000);
  const metric = await fetchMetrics(node.url);
  const growth = (name: string) => metric(name) - before.metric(name);
  const delaysOver = (seconds: number) =>
    growth(`${DELAY}_count`) - growth(`${DELAY}_bucket{le="${seconds}"}`);
  return {
    [`${when}: CPU (% of a core)`]: cpu,
    [`${when}: frames read from cameras`]: frames - before.frames,
    [`${when}: pictures scored`]: detector.requests.length - before.scored,
    [`${when}: event loop delays over 50 ms`]: delaysOver(0.05),
    [`${when}: event loop delays over 100 ms (target 0)`]: delaysOver(0.1),
  };
}

const without = await measure('Without a detector');
await node.request({ method: 'PUT', path: DETECTOR_PATH, body: { url: detector.url } });
const withDetector = {
  ...(await measure('With a detector, at first')),
  ...(await measure('With a detector, later')),
};
console.log(formatResults([{ name: 'this', rounds: [{ ...without, ...withDetector }] }]));
client.socket.terminate();
await shop.stop();
detector.close();
await Promise.all(farm.map((server) => server.close()));
await rm(root, { recursive: true, force: true });
