import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { Readable } from 'node:stream';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { decode } from 'jpeg-js';
import { describe, expect, it, onTestFinished } from 'vitest';
import { DriverError } from '../../printers/drivers/driver.ts';
import { resolveCamera } from '../../printers/cameras/address.ts';
import { type CameraRoute, Cameras } from '../../printers/cameras/cameras.ts';
import { MAX_FRAME_BYTES, splitMjpeg } from '../../printers/cameras/frames.ts';
import { CameraMessage } from '../../printers/cameras/messages.ts';
import { interleaved, rtpPacket, serveRtsp, SLICE } from '../../printers/cameras/testing/rtsp-server.ts';

const WAIT = { timeout: 4_000 };
const jpeg = (size: number) =>
  Buffer.concat([Buffer.of(0xff, 0xd8, 0xff), Buffer.alloc(size, 'abc\r\n\r\n')]);
/** The headers of pictures of 48 × 32 pixels. */
const OTHER_FORMATS = Object.entries({
  'image/png': '89504e470d0a1a0a0000000d49484452000000300000002008020000',
  'image/webp': '52494646240000005745425056503820180000003001009d012a30002000',
  'image/gif': '47494638396130002000800000',
  'image/bmp': '424d361200000000000036000000280000003000000020000000',
}).map(([type, hex]) => ({ type, bytes: Buffer.from(hex, 'hex') }));
const part = (image: Buffer, header = `Content-Length: ${image.length}`) =>
  Buffer.concat([Buffer.from(`--edge\r\n${header}\r\n\r\n`), image, Buffer.from('\r\n')]);
const stream = (bytes: Buffer) => (response: ServerResponse) =>
  response.writeHead(200, { 'content-type': 'multipart/x-mixed-replace;boundary=edge' }).write(bytes);

const frameOf = async (node: Cameras, waitMs: number) => (await node.view('P', 'small', waitMs)).frame;
const problemOf = async (node: Cameras) => (await node.view('P', 'small', WAIT.timeout)).problem;

/** Writes the bytes again and again, as fast as they are taken. */
function repeat(socket: Socket, bytes: Buffer): void {
  const block = Buffer.alloc(bytes.length * Math.ceil(1e6 / bytes.length), bytes);
  const write = (): unknown => socket.destroyed || socket.write(block, write);
  write();
}

/** The share of a core that watching the camera takes. An election begins if a workstation is deaf for half a second. */
async function costOf(node: Cameras): Promise<number> {
  const before = process.cpuUsage();
  const startedAt = performance.now();
  while (performance.now() < startedAt + 2_000) await Promise.all([frameOf(node, 0), setTimeout(50)]);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000 / (performance.now() - startedAt);
}

/** A camera, the workstation that reads it, and another one. */
async function setUp(answer: (response: ServerResponse) => unknown, timing = {}) {
  const requests = { total: 0, open: 0 };
  const server = createServer((_, response) => {
    requests.total += 1;
    requests.open += 1;
    answer(response.on('close', () => (requests.open -= 1)));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const routes: Record<string, CameraRoute> = {
    owner: { key: '1', source: { kind: 'mjpeg', url }, configuredUrl: url },
    viewer: { key: '1', peer: 'owner' },
  };
  const errors: unknown[] = [];
  const start = (self: string): Cameras => {
    const cameras = new Cameras(
      {
        route: () => routes[self] ?? null,
        send: async (to, message) => {
          await setImmediate();
          (to === 'owner' ? owner : viewer).receive(self, CameraMessage.parse(message));
        },
        loopbackOnly: true,
        onError: (_, error) => errors.push(error),
      },
      timing,
    );
    onTestFinished(() => cameras.stop());
    return cameras;
  };
  const owner = start('owner');
  const viewer = start('viewer');
  return { owner, viewer, requests, routes, errors };
}

describe('Cameras', () => {
  it('shares one connection between all viewers, and closes it when they leave', async () => {
    const image = jpeg(300_000);
    const { owner, viewer, requests } = await setUp(stream(part(image)), { idleMs: 200 });
    const frames = await Promise.all([owner, viewer, viewer].map((node) => frameOf(node, WAIT.timeout)));
    expect(frames.map((frame) => image.equals(frame!.bytes))).toEqual([true, true, true]);
    await expect.poll(() => requests, WAIT).toEqual({ total: 1, open: 0 });
  });

  it('keeps a stream that lingers open without viewers, but not one that fails', async () => {
    const [good, bad] = await Promise.all([
      setUp(stream(part(jpeg(9))), { idleMs: 20 }),
      setUp((response) => response.writeHead(503).end(), { idleMs: 20, retryMs: 1 }),
    ]);
    for (const { routes, owner } of [good, bad]) {
      const { source } = routes.owner as { source: object };
      Object.assign(source, { lingerMs: 600_000 });
      await frameOf(owner, WAIT.timeout);
    }
    await setTimeout(200);
    const { total } = bad.requests;
    await setTimeout(100);
    expect([good.requests, bad.requests.total]).toEqual([{ total: 1, open: 1 }, total]);
  });

  it('has a camera that answers with an error switched on', async () => {
    let isOn = false;
    const { owner, routes } = await setUp(
      (response) => (isOn ? stream(part(jpeg(9)))(response) : response.writeHead(503).end()),
      { retryMs: 1 },
    );
    const { source } = routes.owner as { source: object };
    Object.assign(source, { switchOn: () => Promise.resolve((isOn = true)) });
    await expect.poll(() => frameOf(owner, WAIT.timeout), WAIT).not.toBeNull();
  });

  it('releases the camera when the printer moves to another workstation', async () => {
    const { owner, requests, routes } = await setUp(stream(part(jpeg(9))));
    await frameOf(owner, WAIT.timeout);
    routes.owner = { key: '2', peer: 'viewer' };
    expect(await frameOf(owner, 0)).toBeNull();
    await expect.poll(() => requests, WAIT).toEqual({ total: 1, open: 0 });
  });

  it("relays a driver's frames, and reports their age once they stop", async () => {
    const { viewer, routes } = await setUp(() => undefined, { retryMs: 60_000 });
    routes.owner = {
      key: '1',
      configuredUrl: '',
      source: { kind: 'frames', open: () => Readable.from([jpeg(9)]) },
    };
    expect((await frameOf(viewer, WAIT.timeout))?.bytes).toEqual(jpeg(9));
    await expect.poll(async () => (await frameOf(viewer, 0))?.ageMs, WAIT).toBeGreaterThan(50);
  });

  it('relays an image that takes longer than one request is held', async () => {
    const slow = (response: ServerResponse) => setTimeout(150).then(() => response.end(jpeg(9)));
    const { viewer } = await setUp(slow, { relayMs: 10, freshMs: 20 });
    expect((await frameOf(viewer, WAIT.timeout))?.bytes).toEqual(jpeg(9));
  });

  it.each([...OTHER_FORMATS, { type: 'image/jpeg', bytes: jpeg(9) }])(
    'relays a snapshot or stream of $type, whatever the camera calls it',
    async (picture) => {
      const snapshot = (response: ServerResponse) =>
        response.writeHead(200, { 'content-type': 'text/html' }).end(picture.bytes);
      for (const answer of [snapshot, stream(part(picture.bytes))]) {
        const { viewer } = await setUp(answer);
        expect(await frameOf(viewer, WAIT.timeout)).toMatchObject(picture);
      }
    },
  );

  it('sends the stored query, and asks for it if it is missing', async () => {
    const { owner, routes } = await setUp((response) =>
      response.end(response.req.url === '/snap?pwd=a$&b' ? jpeg(9) : ''),
    );
    const url = `${(routes.owner as { configuredUrl: string }).configuredUrl}/snap?***`;
    const route = { source: { kind: 'snapshot', url }, configuredUrl: url } as const;
    routes.owner = { ...route, key: '2', readPath: () => Promise.reject(new DriverError('keyMissing')) };
    expect(await problemOf(owner)).toMatchObject({ code: 'secretMissing' });
    routes.owner = { ...route, key: '3', readPath: () => Promise.resolve('pwd=a$&b') };
    expect((await frameOf(owner, WAIT.timeout))?.bytes).toEqual(jpeg(9));
  });

  it('reopens a camera that hangs', async () => {
    let count = 0;
    const { owner } = await setUp((response) => count++ > 0 && response.end(jpeg(9)), {
      silenceMs: 200,
      retryMs: 1,
    });
    expect(await problemOf(owner)).toMatchObject({ code: 'silent' });
    await expect
      .poll(() => owner.view('P', 'small', 0), WAIT)
      .toMatchObject({ frame: { bytes: jpeg(9) }, problem: null });
  });

  it.each([
    ['Basic realm="camera"', /^Basic YWRhOnA6dw==$/],
    ['Basic realm="camera", Digest realm="camera", nonce="1"', /^Digest username="ada".* uri="\/"/],
  ])('answers the challenge %s', async (challenge, answer) => {
    const { owner, routes } = await setUp((response) =>
      answer.test(response.req.headers.authorization ?? '')
        ? response.end(jpeg(9))
        : response.writeHead(401, { 'www-authenticate': challenge }).end(),
    );
    expect(await problemOf(owner)).toMatchObject({ code: 'login' });
    routes.owner = { ...routes.owner!, key: '2', readLogin: () => Promise.resolve('ada:p:w') };
    expect((await frameOf(owner, WAIT.timeout))?.bytes).toEqual(jpeg(9));
  });

  it('reads no more of a flood than a camera could send', async () => {
    const { owner, routes } = await setUp(() => undefined);
    let count = 0;
    function* flood() {
      for (; ; count++) yield jpeg(9);
    }
    routes.owner = {
      key: '1',
      configuredUrl: '',
      source: { kind: 'frames', open: () => Readable.from(flood()) },
    };
    const startedAt = performance.now();
    await frameOf(owner, WAIT.timeout);
    await setTimeout(50);
    expect(count).toBeLessThan(100 + (performance.now() - startedAt) / 10);
  });

  it('spends little time on a stream that comes one byte at a time', async () => {
    const chunks = Array.from(part(jpeg(100_000)), (byte) => `1\r\n${String.fromCharCode(byte)}\r\n`);
    const { owner } = await setUp((response) => {
      stream(part(jpeg(9)))(response);
      void setImmediate().then(() => repeat(response.req.socket, Buffer.from(chunks.join(''), 'latin1')));
    });
    expect(await costOf(owner)).toBeLessThan(0.3);
    expect((await owner.view('P', 'small', 0)).problem).toBeNull();
  });

  it('follows a redirect on its host to a 4K picture, and passes that on', async () => {
    const picture = jpeg(3_500_000);
    const { viewer } = await setUp((response) =>
      response.req.url === '/'
        ? response.writeHead(302, { location: '/now.jpg' }).end()
        : response.end(picture),
    );
    await expect.poll(async () => (await frameOf(viewer, 1_000))?.bytes.length, WAIT).toBe(picture.length);
  });

  it('gives up on redirects that go round', async () => {
    const { owner, errors, requests } = await setUp(
      (response) => response.writeHead(302, { location: '/' }).end(),
      { retryMs: 60_000 },
    );
    await frameOf(owner, 0);
    await expect.poll(() => errors, WAIT).toMatchObject([{ code: 'badResponse' }]);
    expect(requests.total).toBe(4);
  });

  it.each<[string, (response: ServerResponse) => unknown]>([
    ['another format', (response) => response.writeHead(200, { 'content-type': 'image/jpeg' }).end('<svg/>')],
    [
      'a redirect to another host',
      (response) =>
        response
          .writeHead(302, { location: `http://localhost:${response.req.socket.localPort}/` })
          .end(jpeg(9)),
    ],
    [
      'a picture of four gigapixels',
      (response) => response.end(Buffer.from('ffd8ffe00004ffc000ffc0001108fde8fde803', 'hex')),
    ],
    [
      'a PNG of four gigapixels',
      (response) => response.end(Buffer.from('89504e470d0a1a0a0000000d494844520001000000010000', 'hex')),
    ],
    ['text that begins like a bitmap', (response) => response.end('BM is not logged in to this camera')],
    ['a PNG that is cut short', (response) => response.end(Buffer.from('89504e470d0a1a0a', 'hex'))],
    [
      'a header that is all padding',
      (response) => response.end(Buffer.concat([jpeg(0), Buffer.alloc(1e6, 0xff)])),
    ],
    ['a provisional answer', (response) => response.writeProcessing()],
    ['an endless snapshot', (response) => response.write(jpeg(2 * MAX_FRAME_BYTES))],
    ['an endless part', stream(part(jpeg(2 * MAX_FRAME_BYTES), 'Content-Type: image/jpeg'))],
  ])('rejects %s', async (_, answer) => {
    const { owner, errors, requests } = await setUp(answer, { retryMs: 60_000 });
    await frameOf(owner, 0);
    await expect.poll(() => errors, WAIT).toMatchObject([{ code: 'badResponse' }]);
    await expect.poll(() => requests, WAIT).toEqual({ total: 1, open: 0 });
    expect(await frameOf(owner, 0)).toBeNull();
  });
});

describe('an RTSP camera', () => {
  async function watch(...script: Parameters<typeof serveRtsp>) {
    const camera = await serveRtsp(...script);
    // A viewer asks again only after `freshMs`, so that must be well below `idleMs`, as it is by default.
    const shop = await setUp(() => undefined, { freshMs: 10, idleMs: 200, retryMs: 60_000 });
    shop.routes.owner = {
      key: '1',
      source: { kind: 'snapshot', url: camera.url },
      configuredUrl: camera.url,
    };
    return { ...shop, camera };
  }
  const send = (payload: Uint8Array) => (socket: Socket) => socket.write(interleaved(rtpPacket(0, payload)));

  it('is shown on another workstation, kept alive while it is watched, and then released', async () => {
    const { viewer, camera } = await watch(send(SLICE));
    const look = async () => (await frameOf(viewer, 1_000))?.bytes;
    await expect.poll(look, { timeout: 30_000 }).toBeDefined();
    expect(decode((await look())!)).toMatchObject({ width: 48, height: 32 });
    await expect.poll(() => look().then(() => camera.requests.length), WAIT).toBeGreaterThan(4);
    await expect.poll(() => camera.sockets.size, { timeout: 10_000 }).toBe(0);
    expect([...camera.requests.slice(0, 5), camera.requests.at(-1)]).toEqual([
      'OPTIONS /live',
      'DESCRIBE /live',
      'SETUP /live/video',
      'PLAY /live',
      'OPTIONS /live',
      'TEARDOWN /live',
    ]);
  });

  it('is sent the stored query', async () => {
    const { owner, routes, camera } = await watch(() => undefined);
    const source = { kind: 'snapshot', url: `${camera.url}?***` } as const;
    routes.owner = { key: '2', source, configuredUrl: source.url, readPath: () => Promise.resolve('pwd=x') };
    await frameOf(owner, 0);
    await expect.poll(() => camera.requests, WAIT).toContain('DESCRIBE /live?pwd=x');
  });

  it.each([
    ['H.265', '96\r\na=rtpmap:96 H265/90000'],
    ['MJPEG', '26'],
  ])('names the codec %s on every workstation', async (detail, format) => {
    const { viewer } = await watch(() => undefined, `v=0\r\nm=video 0 RTP/AVP ${format}\r\n`);
    expect(await problemOf(viewer)).toEqual({ code: 'codec', detail });
  });

  it.each([
    ['header lines', Buffer.from(`RTSP/1.0 200 OK\r\n${'a\n'.repeat(8_000)}\r\n\r\n`)],
    ['parameter sets', interleaved(rtpPacket(0, Buffer.from(`18${'00026880'.repeat(64)}`, 'hex')))],
  ])('gets little time for a flood of %s', async (_, message) => {
    const { owner } = await watch((socket) => repeat(socket, message));
    expect(await costOf(owner)).toBeLessThan(0.3);
  });

  it.each<[string, (socket: Socket) => unknown]>([
    ['a web page', (socket) => socket.write('HTTP/1.1 200 OK\r\n\r\n<html>')],
    ['endless text', (socket) => socket.write('x'.repeat(100_000))],
    ['a packet without a header', (socket) => socket.write(interleaved(Buffer.of(1)))],
    [
      'an endless keyframe',
      (socket) => {
        const fragment = (n: number) => Buffer.concat([Buffer.of(0x7c, n === 0 ? 0x85 : 5, 0x88)], 60_000);
        for (let n = 0; n < 80; n++) socket.write(interleaved(rtpPacket(n, fragment(n), false)));
      },
    ],
  ])('is dropped if it sends %s', async (_, play) => {
    const { owner, camera } = await watch(play);
    expect(await problemOf(owner)).toMatchObject({ code: 'unreadable' });
    await expect.poll(() => camera.sockets.size, WAIT).toBe(0);
  });
});

it.each([1, 7, 1000])('splits MJPEG with and without lengths, in chunks of %i bytes', async (size) => {
  const body = Buffer.concat([part(jpeg(30)), part(jpeg(40), 'Content-Type: image/jpeg'), part(jpeg(50))]);
  const chunks = Array.from({ length: Math.ceil(body.length / size) }, (_, n) =>
    body.subarray(n * size, (n + 1) * size),
  );
  const images = await Readable.from(splitMjpeg(Readable.from(chunks), '--edge')).toArray();
  expect(images).toEqual([30, 40, 50].map(jpeg));
});

describe('resolveCamera', () => {
  const resolve = (host: string, loopbackOnly = false) =>
    resolveCamera(new URL(`http://${host}`), { configuredUrl: 'http://voron.local', loopbackOnly });

  it.each(['localhost', '127.1', '0.0.0.0', '[::1]', '[::]', '[::ffff:127.0.0.1]', '169.254.169.254'])(
    'does not let a printer point at %s',
    (host) => expect(resolve(host)).rejects.toMatchObject({ code: 'refused' }),
  );

  it('allows other devices, unless restricted to loopback', async () => {
    expect(await resolve('203.0.113.7')).toBe('203.0.113.7');
    await expect(resolve('203.0.113.7', true)).rejects.toMatchObject({ code: 'loopbackOnly' });
  });
});
