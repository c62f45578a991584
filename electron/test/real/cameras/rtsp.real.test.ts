/** RTSP cameras through real workstations. mediamtx serves what ffmpeg sends it. */
import { spawn } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { decode } from 'jpeg-js';
import { describe, expect, it, onTestFinished } from 'vitest';
import { samplePath } from '../../../files/slicer/testing/files.ts';
import { photosDir } from '../../../node/data-dir/access.ts';
import { listDirectory } from '../../../platform/files.ts';
import { certificateOf, serveBambu } from '../../../printers/drivers/bambu/simulator/bambu.ts';
import {
  type Certificate,
  createCertificate,
} from '../../../printers/drivers/bambu/simulator/certificate.ts';
import { newSpool } from '../../../printers/simulator/printer.ts';
import { servePrinter, startSimulatedPrinter } from '../../../printers/simulator/simulated-printers.ts';
import { freePorts } from '../../support/free-ports.ts';
import { fetchAsOwner } from '../../support/owner.ts';
import { openPrinterShop, PATIENT } from '../../support/printer-shop.ts';
import { lacksServer, startRealServer } from '../../support/real-server.ts';
import { until } from '../../support/until.ts';
import { ffmpeg } from './ffmpeg.ts';

const PASSWORD = 'open@sesame';
const H264 = '-c:v libx264 -profile:v high';

async function startMediaMtx(method: 'basic' | 'digest', user: string, { key, cert }: Certificate) {
  const [tlsPort = 0, apiPort = 0] = await freePorts(2);
  const server = await startRealServer('mediamtx', async ({ port, dir }) => {
    const config = {
      rtmp: false,
      hls: false,
      webrtc: false,
      srt: false,
      api: true,
      apiAddress: `127.0.0.1:${apiPort}`,
      rtspAddress: `127.0.0.1:${port}`,
      rtspsAddress: `127.0.0.1:${tlsPort}`,
      rtspTransports: ['tcp'],
      rtspEncryption: 'optional',
      rtspAuthMethods: [method],
      paths: { all_others: {} },
      authInternalUsers: [
        { user: 'any', permissions: [{ action: 'publish' }, { action: 'api' }] },
        { user, pass: PASSWORD, permissions: [{ action: 'read' }] },
      ],
    };
    for (const [name, text] of Object.entries({
      'server.key': key,
      'server.crt': cert,
      'mediamtx.yml': JSON.stringify(config),
    }))
      await writeFile(join(dir, name), text);
    return [];
  });
  const stateOf = async (path: string) =>
    (await (await fetch(`http://127.0.0.1:${apiPort}/v3/paths/get/${path}`)).json()) as {
      ready?: boolean;
      readers?: unknown[];
    };

  /** Sends a green picture with noise in its lower half, so that a keyframe takes many packets. */
  async function publish(path: string, codec: string) {
    const clip = join(server.dir, `${path.replaceAll('/', '-')}.mp4`);
    const picture = 'color=green:s=1280x360:r=5[a];testsrc2=s=1280x360:r=5,noise=alls=8[b];[a][b]vstack';
    ffmpeg(`-f lavfi -i ${picture} -t 1 -pix_fmt yuv420p -preset veryfast ${codec} ${clip}`);
    const target = `rtsp://127.0.0.1:${server.port}/${path}`;
    const child = spawn(
      'ffmpeg',
      `-re -stream_loop -1 -i ${clip} -c copy -rtsp_transport tcp -f rtsp ${target}`.split(' '),
      { stdio: 'ignore' },
    );
    onTestFinished(() => void child.kill('SIGKILL'));
    await until(`${path} is published`, async () => (await stateOf(path).catch(() => null))?.ready);
  }
  return {
    ...server,
    tlsPort,
    publish,
    readersOf: async (path: string) => (await stateOf(path)).readers?.length,
  };
}

/** Two headless workstations, which cannot run ffmpeg. */
async function openShop() {
  const opened = await openPrinterShop({ workstations: 2, env: () => ({ PATH: '' }) });
  /** Describes a picture, or gives the reason why there is none. */
  async function look(path: string, at: number) {
    const response = await fetchAsOwner(`${opened.shop.url(at)}/api/v2${path}`);
    if (!response.ok) return response.text();
    const { width, height, data } = decode(await response.arrayBuffer());
    return `${width}×${height} ${[...data.subarray(0, 3)].map((value) => Math.round(value / 64)).join('')}`;
  }
  async function expectToSee(path: string, text: string) {
    for (const at of [1, 2])
      await expect.poll(() => look(path, at), { ...PATIENT, interval: 250 }).toContain(text);
  }
  return { ...opened, expectToSee };
}
const GREEN = '1280×720 020';

describe.skipIf(lacksServer('mediamtx', 'ffmpeg'))('RTSP', () => {
  it("shows a Bambu Lab X1's camera once live view is on, and keeps a photo of its print", async () => {
    const { shop, connect, expectStatus, expectRecord, expectToSee } = await openShop();
    const x1 = await servePrinter(serveBambu, { secret: PASSWORD, printMs: 600_000 });
    onTestFinished(() => x1.close());
    const camera = await startMediaMtx('digest', 'bblp', await certificateOf(x1.printer, x1.identity));
    const impostor = await startMediaMtx('basic', 'bblp', await createCertificate(x1.identity));
    await camera.publish('streaming/live/1', H264);
    const id = await connect('bambu', x1.url.replace(/&camera=\d+/, ''), PASSWORD);
    await expectStatus(id, { state: 'idle', camera: false, cameraObstacle: 'liveViewOff' });
    await expectToSee(`/printers/${id}/camera`, 'LAN Mode Liveview');

    const announce = (port: number) =>
      x1.server.firmware.setLiveView(`rtsps://192.0.2.1:${port}/streaming/live/1`);
    announce(impostor.tlsPort);
    await expectToSee(`/printers/${id}/camera`, 'certificate is not the printer’s');
    announce(camera.tlsPort);
    await expectToSee(`/printers/${id}/camera`, GREEN);
    expect(await camera.readersOf('streaming/live/1')).toBe(1);
    await expect.poll(() => camera.readersOf('streaming/live/1'), PATIENT).toBe(0);

    const content = await readFile(samplePath('screw-bin.gcode.3mf'));
    x1.printer.slots = ['#ff0000', '#000000'].map((hex) => newSpool('PLA', hex));
    x1.server.firmware.printFromStudio({ name: 'Screw bin', content, slots: [2, 2] });
    await expectRecord(`/printers/${id}`, { connection: { external: { print: 'P-0001' } } });
    await expectToSee('/prints/P-0001/photo', 'noPhoto');
    x1.printer.finish();
    await expectToSee('/prints/P-0001/photo', GREEN);
    for (const at of [1, 2])
      await expect.poll(() => listDirectory(photosDir(shop.directory(at)))).toHaveLength(1);
  });

  it.each([
    ['basic', 'rtsp'],
    ['digest', 'rtsps'],
  ] as const)(
    'shows an IP camera with %s authentication over %s, or says why not',
    async (method, scheme) => {
      const { shop, send, execute, expectStatus, expectToSee } = await openShop();
      const printer = await startSimulatedPrinter('prusalink');
      onTestFinished(() => printer.close());
      const camera = await startMediaMtx(method, 'ada', await createCertificate('camera'));
      await camera.publish('main', H264);
      await camera.publish('new', '-c:v libx265 -x265-params log-level=none');
      const id = await execute({ type: 'printer.create', maker: 'Test', model: 'Box' });
      const host = `127.0.0.1:${scheme === 'rtsp' ? camera.port : camera.tlsPort}`;
      async function expectAt(address: string, text: string) {
        const connection = {
          kind: 'prusalink',
          url: printer.url,
          secret: printer.secret,
          cameraUrl: `${scheme}://${address}`,
        };
        await send('PUT', `/printers/${id}/connection`, connection);
        await expectToSee(`/printers/${id}/camera`, text);
      }
      await expectAt(`ada:wrong@${host}/main`, 'user name and password');
      await expectAt(`ada:${PASSWORD}@${host}/new`, 'sends H.265');
      await expectAt(`${host}/other`, 'no picture or stream at this address');
      await expectAt(`${host}/main`, GREEN);
      expect(JSON.stringify([await send('GET', '/printers'), await send('GET', '/activity')])).not.toContain(
        'sesame',
      );

      await printer.close();
      await expectStatus(id, { state: 'offline', camera: true });
      const response = await fetchAsOwner(`${shop.url(1)}/api/v2/printers/${id}/camera`);
      expect([response.status, Number(response.headers.get('age')) < 5]).toEqual([200, true]);
    },
  );
});
