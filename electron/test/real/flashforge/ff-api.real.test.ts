/** A client that is proven on hardware, against the simulated FlashForge printers. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { connectFlashForge } from '../../../printers/drivers/flashforge/flashforge.ts';
import {
  loadedStation,
  simulate,
  TWO_TOOLS,
  uploadOf,
} from '../../../printers/drivers/flashforge/testing/session.ts';
import { openDriver } from '../../../printers/drivers/testing/open-driver.ts';
import type { RunningPrinter } from '../../../printers/simulator/simulated-printers.ts';
import { createTempDir } from '../../support/fixtures.ts';
import { installNpm } from '../npm.ts';

type Method = (...args: unknown[]) => Promise<unknown>;
type Client = Readonly<{
  initialize: Method;
  initControl: Method;
  info: Record<'get', Method>;
  files: Record<'getRecentFileList', Method>;
  control: Record<'setLedOff' | 'configureSlot', Method>;
  jobControl: Record<
    | `${'pause' | 'resume' | 'cancel'}PrintJob`
    | `uploadFile${'' | 'AD5X'}`
    | 'printLocalFile'
    | 'startAD5XMultiColorJob'
    | 'clearPlatform',
    Method
  >;
}>;
let api: Readonly<{
  FiveMClient: new (host: string, serial: string, code: string, options: object) => Client;
  PrinterDiscovery: new () => Readonly<{ parseDiscoveryResponse: (bytes: Buffer, from: object) => unknown }>;
}>;

const NAME = 'part.gcode';
const TRAYS = [
  { tool: 0, slot: 4 },
  { tool: 1, slot: 2 },
];
const MAPPINGS = [
  { toolId: 0, slotId: 4, materialName: 'PLA', toolMaterialColor: '#FF0000', slotMaterialColor: '#FF0000' },
  { toolId: 1, slotId: 2, materialName: 'PETG', toolMaterialColor: '#000000', slotMaterialColor: '#000000' },
];
const OFF = { flowCalibration: false, firstLayerInspection: false, timeLapseVideo: false };

beforeAll(async () => {
  api = (await installNpm(new URL('packages.txt', import.meta.url)))('@ghosttypes/ff-api') as typeof api;
});
beforeEach(() => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  vi.stubEnv('no_proxy', '*');
  return () => {
    log.mockRestore();
    vi.unstubAllEnvs();
  };
});

/** The older protocol on port 8899 is left out, since the driver does not use it. */
async function connectClient({ url, identity, secret }: Pick<RunningPrinter, 'url' | 'identity' | 'secret'>) {
  const httpPort = Number(new URL(url).port);
  const client = new api.FiveMClient('127.0.0.1', identity, secret, { httpPort, httpOnly: true });
  expect([await client.initialize(), await client.initControl()]).toEqual([true, true]);
  const filePath = join(await createTempDir(), NAME);
  await writeFile(filePath, TWO_TOOLS);
  return { client, filePath };
}

it('finds the printer, and reads its slots and its print', async () => {
  const running = await simulate({ printer: loadedStation(), name: 'Left' });
  const socket = createSocket('udp4');
  onTestFinished(() => void socket.close());
  socket.send('', Number(new URL(running.url).searchParams.get('discovery')), '127.0.0.1');
  const [bytes, from] = (await once(socket, 'message')) as [Buffer, object];
  expect(new api.PrinterDiscovery().parseDiscoveryResponse(bytes, from)).toMatchObject({
    model: 'AD5X',
    name: 'Left',
    serialNumber: running.identity,
    eventPort: 8898,
  });

  const { client } = await connectClient(running);
  running.printer.store(NAME);
  running.printer.start(NAME);
  running.printer.advance(150_000);
  expect(await client.info.get()).toMatchObject({
    IsAD5X: true,
    HasMatlStation: true,
    Status: 'printing',
    PrintFileName: NAME,
    PrintProgressInt: 25,
    EstimatedTime: 450,
    Extruder: { set: 215 },
    PrintBed: { set: 60 },
    MatlStationInfo: {
      currentSlot: 1,
      slotInfos: [{}, { materialName: 'PETG' }, { hasFilament: false }, {}],
    },
  });
});

it('uploads, starts, pauses, resumes and cancels, and has to dismiss the result', async () => {
  const running = await simulate();
  const { printer } = running;
  const { client, filePath } = await connectClient(running);
  const { jobControl } = client;
  expect(await jobControl.uploadFile(filePath, false, false)).toBe(true);
  expect(await client.files.getRecentFileList()).toMatchObject([{ gcodeFileName: NAME }]);
  const states = [];
  for (const step of ['printLocalFile', 'pausePrintJob', 'resumePrintJob', 'cancelPrintJob'] as const) {
    expect(await jobControl[step](NAME, true)).toBe(true);
    states.push(printer.run?.state);
  }
  expect(states).toEqual(['printing', 'paused', 'printing', 'cancelled']);
  expect(await jobControl.printLocalFile(NAME, true)).toBe(false);
  await jobControl.clearPlatform();
  expect(await jobControl.printLocalFile(NAME, true)).toBe(true);
  await client.control.setLedOff();
  expect(printer.light).toBe(false);
});

/** Passes requests on to a printer, and notes what the commands among them contain. */
async function eavesdrop(running: RunningPrinter) {
  const commands: object[] = [];
  const server = createServer((request, response) => {
    void buffer(request).then(async (body) => {
      const path = request.url ?? '';
      // The printer's own headers are those in camel case.
      const headers = request.rawHeaders.flatMap((name, at, all) =>
        at % 2 === 0 && /^[a-z]+[A-Z]/.test(name) ? [[name, all[at + 1] ?? ''] as const] : [],
      );
      if (path === '/uploadGcode') commands.push(Object.fromEntries(headers));
      if (path === '/printGcode' || path === '/control') commands.push(JSON.parse(body.toString()) as object);
      const answer = await fetch(new URL(path, running.url), {
        method: 'POST',
        headers: { ...Object.fromEntries(headers), 'content-type': request.headers['content-type'] ?? '' },
        body: new Uint8Array(body),
      });
      response.writeHead(200, { 'content-type': 'application/json' }).end(await answer.text());
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return { ...running, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, commands };
}

it.each([
  ['Adventurer 5M', '2.7.9'],
  ['Adventurer 5M Pro', '3.1.3'],
  ['AD5X', '1.1.7'],
])('sends the same as the driver to an %s with firmware %s', async (model, version) => {
  const isMapped = model === 'AD5X';
  const login = { identity: 'SN1', secret: '12345678' };
  const open = async () => eavesdrop(await simulate({ printer: loadedStation(), model, version, ...login }));

  const theirs = await open();
  const { client, filePath } = await connectClient(theirs);
  const { jobControl } = client;
  const job = { filePath, fileName: NAME, materialMappings: MAPPINGS, startPrint: false, ...OFF };
  if (isMapped) await jobControl.uploadFileAD5X({ ...job, levelingBeforePrint: false });
  else await jobControl.uploadFile(filePath, false, false);
  const start = () =>
    isMapped
      ? jobControl.startAD5XMultiColorJob({ ...job, levelingBeforePrint: true })
      : jobControl.printLocalFile(NAME, true);
  await start();
  for (const action of ['pause', 'resume', 'cancel'] as const) await jobControl[`${action}PrintJob`]();
  await jobControl.clearPlatform();
  await start();
  if (isMapped) await client.control.configureSlot(1, 'ABS', '#161616');

  const ours = await open();
  const { driver } = await openDriver(connectFlashForge, ours, { identity: login.identity, pollMs: 60_000 });
  const request = { name: NAME, plateIndex: 1, trays: isMapped ? TRAYS : [] };
  await driver.upload(uploadOf(request));
  await driver.start(request);
  for (const action of ['pause', 'resume', 'cancel'] as const) await driver.controls[action]?.();
  await driver.status();
  await driver.start(request);
  await driver.setTray?.({ slot: 1, material: 'ABS', colourHex: '#161616', nozzleC: null });
  await driver.status();

  expect(theirs.printer.history).toHaveLength(2);
  expect(ours.commands).toEqual(theirs.commands);
});
