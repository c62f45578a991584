/** Camera pictures through real workstations, from Debian's ustreamer and from simulated printers. */
import { createServer } from 'node:http';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import type { ConnectionInput } from '#shared/contract/printer-control.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '../support/owner.ts';
import { lacksServer, startRealServer } from '../support/real-server.ts';
import { type ShopProcesses, startShop } from '../support/shop-processes.ts';
import { listen } from '../../cli/testing/run-cli.ts';
import { findLeaks, readFiles } from '../support/canary.ts';

const WAIT = { timeout: 20_000 };
const IMAGE = Buffer.concat([
  Buffer.of(0xff, 0xd8, 0xff, 0xe0),
  Buffer.alloc(400_000, 'image'),
  Buffer.of(0xff, 0xd9),
]);

let shop: ShopProcesses;
beforeAll(async () => {
  shop = await startShop();
});
afterAll(() => shop.stopAll());

const printerUrl = (id: string, number = 1) => `${shop.url(number)}/api/v2/printers/${id}`;

async function connect(id: string, input: Omit<ConnectionInput, 'url'>): Promise<void> {
  const printer = await startSimulatedPrinter(input.kind, { camera: () => IMAGE });
  onTestFinished(() => printer.close());
  await seedAsOwner(shop.url(1), [{ type: 'printer.create', id, maker: 'Any', model: 'Any' }]);
  expect((await fetchAsOwner(`${printerUrl(id)}/camera`)).status).toBe(404);
  const response = await fetchAsOwner(`${printerUrl(id)}/connection`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ ...input, url: printer.url, secret: printer.secret }),
  });
  expect(response.status).toBe(200);
}

/** Returns the picture that each workstation serves. */
const pictures = (id: string) =>
  Promise.all(
    shop.numbers.map((number) =>
      vi.waitFor(async () => {
        const response = await fetchAsOwner(`${printerUrl(id, number)}/camera`);
        const bytes = Buffer.from(await response.arrayBuffer());
        expect([response.status, response.headers.get('content-type')]).toEqual([200, 'image/jpeg']);
        return bytes;
      }, WAIT),
    ),
  );

const WITH_CAMERA = ['moonraker', 'octoprint', 'prusalink', 'bambu'] as const;

it.each(WITH_CAMERA)('serves the camera of a %s printer on every workstation', async (kind) => {
  await connect(kind, { kind });
  expect((await pictures(kind)).map((bytes) => bytes.equals(IMAGE))).toEqual([true, true, true]);
  expect((await fetch(`${printerUrl(kind)}/camera`)).status).toBe(401);
});

it('reads a camera with a token in its path, and shows that to nobody', async () => {
  const path = '/aB3xToken/snapshot.jpg?size=2';
  const camera = createServer(({ url }, response) =>
    response.writeHead(url === path ? 200 : 404, { 'content-type': 'image/jpeg' }).end(IMAGE),
  );
  const origin = `http://127.0.0.1:${await listen(camera)}`;
  await connect('token', { kind: 'moonraker', cameraUrl: origin + path });
  expect((await pictures('token')).map((bytes) => bytes.equals(IMAGE))).toEqual([true, true, true]);
  const read = async (list: string) => (await fetchAsOwner(`${shop.url(1)}/api/v2/${list}`)).text();
  const answers = await Promise.all(['printers', 'printer-statuses', 'activity', 'export'].map(read));
  expect(answers[0]).toContain(`"${origin}/***"`);
  expect(
    findLeaks({ token: 'aB3xToken' }, { ...(await readFiles(shop.root)), answers: answers.join() }),
  ).toEqual([]);
});

it.skipIf(lacksServer('ustreamer')).each([
  ['snapshot', 0],
  ['stream', 1],
])("serves ustreamer's %s to all workstations over %i open streams", async (action, clients) => {
  const { port } = await startRealServer('ustreamer', ({ port, dir }) => [
    '--host=127.0.0.1',
    `--port=${port}`,
    `--device=${dir}/none`,
  ]);
  const origin = `http://127.0.0.1:${port}`;
  await connect(action, { kind: 'moonraker', cameraUrl: `${origin}/?action=${action}` });
  for (const bytes of await pictures(action)) {
    expect(bytes.equals(IMAGE)).toBe(false);
    expect(bytes.toString('hex')).toMatch(/^ffd8.{1000,}ffd9$/);
  }
  const state = async (): Promise<unknown> => (await fetch(`${origin}/state`)).json();
  await expect.poll(state, WAIT).toMatchObject({ result: { stream: { clients } } });
  await fetchAsOwner(`${printerUrl(action)}/connection`, { method: 'DELETE' });
  await expect.poll(state, WAIT).toMatchObject({ result: { stream: { clients: 0 } } });
});
