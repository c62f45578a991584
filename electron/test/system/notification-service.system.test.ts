import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ChannelInput, viewChannel } from '#shared/contract/channels.ts';
import type { Picture } from '#shared/contract/print-files.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import type { EventType } from '#shared/domain/notifications/schema.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { until } from '../support/until.ts';
import { signatureHeaders } from '../../notifications/http-sender.ts';
import type { NotificationPorts } from '../../notifications/service.ts';
import { SIGNING_SECRET, startReceiver } from '../../notifications/testing/receiver.ts';
import { createTestService } from '../../notifications/testing/service.ts';
import { startMailServer } from '../../notifications/testing/mail-server.ts';

function setUp(ports: Partial<NotificationPorts> = {}) {
  const shop = new ShopFixture();
  const node = { now: 0, entries: 0, isLeader: true, hasMajority: true };
  const service = createTestService(
    shop,
    (command) => {
      if (!node.hasMajority) throw new Unavailable();
      node.entries += 1;
      return shop.try(command);
    },
    { now: () => node.now, leader: () => (node.isLeader ? 'a' : null), ...ports },
  );
  onTestFinished(() => service.stop());
  const add = (id: string, url: string, more: object = {}, settings: object = {}) => {
    const destination = { kind: 'webhook', url, secret: SIGNING_SECRET, ...more };
    const channel = ChannelInput.parse({ name: id, events: ['job.created'], destination, ...settings });
    return service.manage({ action: 'save', id, channel });
  };
  const tick = async (ms = 0, times = 1) => {
    for (let n = 0; n < times; n++) {
      node.now += ms;
      await service.tick();
    }
  };
  return {
    shop,
    node,
    service,
    add,
    tick,
    view: (id: string) => viewChannel(shop.channels.get(id)!),
  };
}

it('signs the example of Standard Webhooks', () => {
  expect(
    signatureHeaders(
      'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw',
      'msg_p5jXN8AQM9LWM0D4loKWxJek',
      '{"test": 2432232314}',
      1_614_265_330_900,
    ),
  ).toHaveProperty('webhook-signature', 'v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=');
});

it('retries in order with backoff, and writes nothing while nothing changes', async () => {
  const { shop, node, add, tick, view } = setUp();
  const target = await startReceiver(500);
  await add('a', `${target.url}/hook/?key=1`);
  shop.do(job('Würfel'), job('B'));
  node.entries = 0;
  await tick(1_000, 8);
  expect(target.requests).toHaveLength(4);
  expect(node.entries).toBe(1);
  expect(view('a')).toMatchObject({ backlog: 2, error: { code: 'badResponse', detail: 'HTTP 500' } });
  target.status = 200;
  await tick(HOUR_MS, 5);
  expect(node.entries).toBe(3);
  expect(view('a')).toMatchObject({ backlog: 0, error: null });
  const [first, , , , retried, second] = target.requests;
  expect(retried).toMatchObject({ path: '/hook/?key=1', body: first!.body });
  const { headers, json, body } = retried!;
  expect(headers).toMatchObject(
    signatureHeaders(SIGNING_SECRET, json.id, body, 1_000 * Number(headers['webhook-timestamp'])),
  );
  expect(second!.json.text).toBe('New job: B.gcode.');
});

it('delivers to one target while another hangs, and keeps the backlog for a corrected address', async () => {
  const { shop, add, tick, view } = setUp();
  const [dead, live] = await Promise.all([startReceiver(null), startReceiver()]);
  await add('dead', dead.url);
  await add('live', live.url);
  shop.do(job('A'));
  const hanging = tick();
  await until('both requests', () => view('live').backlog === 0 && dead.requests.length === 1);
  shop.do(job('B'));
  await tick();
  expect([view('dead').backlog, view('live').backlog]).toEqual([2, 0]);
  await add('dead', live.url);
  await Promise.all([tick(), hanging]);
  expect(live.requests).toHaveLength(4);
});

it('honours Retry-After until a test succeeds', async () => {
  const { shop, service, add, tick } = setUp();
  const target = await startReceiver(429);
  target.headers = { 'retry-after': '60' };
  await add('a', target.url);
  shop.do(job('A'));
  await tick(10_000, 5);
  target.status = 200;
  await service.manage({ action: 'test', id: 'a' });
  await tick();
  expect(target.requests.map(({ json }) => json.type)).toEqual(['job.created', 'test', 'job.created']);
});

it.each([
  [400, 1],
  [401, 0],
  [503, 0],
])('after a dozen answers of %i, drops %i events', async (status, dropped) => {
  const { shop, add, tick, view } = setUp();
  await add('a', (await startReceiver(status)).url);
  shop.do(job('A'), job('B'));
  await tick(HOUR_MS, 13);
  expect(view('a')).toMatchObject({ dropped, backlog: 2 - dropped });
});

it('sends only as the leader, and not again if only the commit fails', async () => {
  const { shop, node, add, tick, view } = setUp();
  const { url, requests } = await startReceiver();
  await add('a', url);
  shop.do(job('A'));
  node.isLeader = node.hasMajority = false;
  await tick();
  expect(requests).toEqual([]);
  node.isLeader = true;
  await tick(HOUR_MS, 3);
  node.hasMajority = true;
  await tick();
  expect([requests.length, view('a').backlog]).toEqual([1, 0]);
});

it.each([
  [
    'ntfy',
    {
      path: '/sub/',
      headers: { authorization: 'Bearer tk' },
      json: { topic: 'x', title: 'Berlin', message: 'Neuer Auftrag: <!here>_a.' },
    },
  ],
  [
    'discord',
    {
      path: '/sub/x',
      json: { content: 'Berlin: Neuer Auftrag: \\<!here\\>\\_a.', allowed_mentions: { parse: [] } },
    },
  ],
  ['slack', { path: '/sub/x', json: { text: 'Berlin: Neuer Auftrag: &lt;!here&gt;_a.' } }],
])('formats a message for %s', async (kind, expected) => {
  const { shop, add, tick } = setUp();
  const { url, requests } = await startReceiver();
  await add('a', `${url}/sub/x`, { kind, secret: 'tk' }, { language: 'de' });
  shop.do(job('A', { file: '<!here>_a' }));
  await tick();
  expect(requests).toMatchObject([expected]);
});

it('sends an import to a chat as one message, and to a webhook job by job', async () => {
  const { shop, add, tick } = setUp();
  const [chat, webhook] = await Promise.all([startReceiver(), startReceiver()]);
  await add('chat', chat.url, { kind: 'slack' });
  await add('webhook', webhook.url);
  shop.do({ type: 'batch', commands: Array.from({ length: 8 }, (_, n) => job(`J${n}`) as SingleInput) });
  await tick();
  expect(chat.requests.map(({ json }) => json.text)).toEqual(['Berlin: New job: J0.gcode.\nAnd 7 more.']);
  expect(webhook.requests).toHaveLength(8);
});

it('explains why a test fails', async () => {
  const { shop, service, add } = setUp();
  const test = () => service.manage({ action: 'test', id: 'a' });
  await add('a', 'http://192.0.2.1/');
  expect(await test()).toHaveProperty('problem.code', 'loopbackOnly');
  await add('a', (await startReceiver(302)).url);
  expect(await test()).toHaveProperty('problem.code', 'redirected');
  shop.do({ type: 'secret.deleteAll' });
  expect(await test()).toHaveProperty('problem.code', 'secretMissing');
});

it('announces maintenance once each time it becomes due, on any leader', async () => {
  const { shop, node, add, tick } = setUp();
  const { url, requests } = await startReceiver();
  await add('a', url, {}, { events: ['maintenance.due'] });
  shop.do(printer('P'), { type: 'task.create', printer: 'P', name: 'Oil', everyDays: 2 });
  const { id, sinceAt } = [...shop.tasks.values()][0]!;
  const clock = vi.spyOn(Date, 'now');
  onTestFinished(() => clock.mockRestore());
  const sentOn = async (day: number) => {
    clock.mockReturnValue(sinceAt + day * 24 * HOUR_MS);
    for (node.isLeader of [false, true]) await tick(0, 2);
    return requests.length;
  };
  expect([await sentOn(1), await sentOn(2), await sentOn(3)]).toEqual([0, 1, 1]);
  shop.advance(72 * HOUR_MS).do({ type: 'task.complete', id });
  expect([await sentOn(4), await sentOn(6)]).toEqual([1, 2]);
  expect(shop.alerts.size).toBe(1);
});

const TELEGRAM = { kind: 'telegram', secret: '123:a-b', chatId: '-100' };

it('waits as long as Telegram asks, and keeps the backlog of a chat that it does not know', async () => {
  const { shop, add, tick, view } = setUp();
  const target = await startReceiver(429);
  target.body = JSON.stringify({
    ok: false,
    description: 'Too Many Requests',
    parameters: { retry_after: 30 },
  });
  await add('a', `${target.url}/api/`, TELEGRAM);
  shop.do(job('A', { customer: 'Acme' }));
  await tick(10_000, 3);
  expect(target.requests).toMatchObject([
    {
      path: '/api/bot123:a-b/sendMessage',
      json: { chat_id: '-100', text: 'Berlin: New job: A.gcode (Acme).' },
    },
  ]);
  Object.assign(target, {
    status: 400,
    body: JSON.stringify({ description: 'Bad Request: chat not found' }),
  });
  await tick(HOUR_MS, 13);
  expect(view('a')).toMatchObject({ backlog: 1, error: { code: 'recipient', detail: 'HTTP 400' } });
  await add('a', '', TELEGRAM);
  expect(view('a').host).toBe('api.telegram.org');
});

describe('photos', () => {
  const JPEG = { type: 'image/jpeg', bytes: Buffer.from([0xff, 0xd8, 0xff, 0xd9]) } as const;

  async function endPrint(
    ending: 'job.finish' | 'job.fail',
    destination: object,
    picture: Promise<Picture>,
    takesPhotos: boolean | 'slowly' = true,
  ) {
    const { shop, add, tick, view } = setUp({ picture: () => picture, photo: () => picture });
    const target = Object.assign(await startReceiver(), { takesPhotos });
    await add('a', `${target.url}/x`, destination, {
      events: ['print.finished', 'print.failed'],
      photos: true,
    });
    shop.do(printer('MK4'), spool('S'), job('A'), { type: 'job.start', id: 'A', printer: 'MK4', spool: 'S' });
    shop.do({ type: ending, id: 'A' });
    await tick(0, 2);
    expect(view('a')).toMatchObject({ backlog: 0, error: null });
    return target.requests;
  }

  it.each([
    [{ kind: 'ntfy' }, '/x?title=Berlin&message=MK4+finished+A.gcode.&priority=3&filename=photo.jpg', ''],
    [{ kind: 'discord' }, '/x', /"content":"Berlin: MK4 finished A.gcode.".*name="files\[0]"/s],
    [TELEGRAM, '/x/bot123:a-b/sendPhoto', /"caption"\s+Berlin: MK4 finished A.gcode.*name="photo"/s],
  ])('go with the message to %o', async (destination, path, body) => {
    const [request, ...more] = await endPrint('job.finish', destination, Promise.resolve(JPEG));
    expect([request!.path, request!.bytes.includes(JPEG.bytes), more]).toEqual([path, true, []]);
    expect(request!.body).toMatch(body);
  });

  it.each([
    ['job.finish', 'print.finished'],
    ['job.fail', 'print.failed'],
  ] as const)('stay at home for %s unless the channel asks for them', async (ending, event) => {
    const picture = () => Promise.resolve(JPEG);
    const { shop, service, add, tick } = setUp({ picture, photo: picture });
    const target = await startReceiver();
    const print = async (id: string) => {
      shop.do(printer(id), spool(id), job(id), { type: 'job.start', id, printer: id, spool: id });
      shop.do({ type: ending, id });
      await tick(0, 2);
    };
    const setPhotos = (photos: boolean) =>
      service.manage({
        action: 'save',
        id: 'a',
        channel: ChannelInput.parse({ name: 'a', events: [event], photos }),
      });
    await add('a', `${target.url}/x`, { kind: 'ntfy' }, { events: [event] });
    await print('New');
    await setPhotos(true);
    await print('On');
    await setPhotos(false);
    await print('Off');
    expect(target.requests.map(({ bytes }) => bytes.includes(JPEG.bytes))).toEqual([false, true, false]);
  });

  it('are left out if they are refused', async () => {
    const requests = await endPrint('job.fail', { kind: 'ntfy' }, Promise.resolve(JPEG), false);
    expect(requests).toMatchObject([
      { bytes: JPEG.bytes },
      { json: { message: 'Print failed on MK4: A.gcode' } },
    ]);
  });

  it('follow an alarm silently if their upload is slow', async () => {
    const requests = await endPrint('job.fail', { kind: 'ntfy' }, Promise.resolve(JPEG), 'slowly');
    expect(requests[1]).toMatchObject({ json: { priority: 4 } });
    expect((await until('the photo', () => requests[2])).path).toContain('priority=2');
  });

  it('follow an alarm silently if the camera is slow', async () => {
    let answer: (photo: Picture) => void = () => undefined;
    const requests = await endPrint(
      'job.fail',
      { kind: 'ntfy' },
      new Promise((resolve) => (answer = resolve)),
    );
    expect(requests).toMatchObject([{ json: { priority: 4 } }]);
    answer(JPEG);
    expect((await until('the photo', () => requests[1])).path).toContain('priority=2');
  });
});

describe("the plate's picture", () => {
  const PNG = { type: 'image/png', bytes: Buffer.from('a plate') } as const;
  const PHOTO = { type: 'image/webp', bytes: Buffer.from('a photo') } as const;
  const START = { type: 'job.start', id: 'A', printer: 'MK4', spool: 'S' } as const;
  const showing = <P>(picture: Promise<P>) => ({ library: { openThumbnail: () => picture } });

  /** Prints a library file that has a picture, and returns the requests for one type of event. */
  async function notify(
    type: EventType,
    ports: Partial<NotificationPorts> = {},
    destination: object = { kind: 'ntfy' },
    takesPhotos = true,
  ) {
    const { shop, add, tick, view } = setUp({ ...showing(Promise.resolve(PNG)), ...ports });
    const target = Object.assign(await startReceiver(), { takesPhotos });
    await add('a', `${target.url}/x`, destination, { events: [type], photos: true });
    const thumbnails = [{ plateIndex: 1, hash: fileId('picture'), type: PNG.type, sizeBytes: 7 }];
    shop.do(printer('MK4'), spool('S'), { ...file('A.gcode'), thumbnails });
    shop.do(job('A', { fileId: fileId('A.gcode'), plateIndex: 1 }), START);
    shop.do({ type: type === 'print.failed' ? 'job.fail' : 'job.finish', id: 'A' });
    await tick(0, 2);
    expect(view('a')).toMatchObject({ backlog: 0, error: null });
    return target.requests;
  }

  it.each(['job.created', 'print.started', 'print.finished', 'print.failed', 'job.finished'] as const)(
    'goes with %s',
    async (type) => {
      const openThumbnail = vi.fn(() => Promise.resolve(PNG));
      expect(await notify(type, { library: { openThumbnail } })).toMatchObject([{ bytes: PNG.bytes }]);
      expect(openThumbnail.mock.calls).toEqual([[fileId('A.gcode'), 1]]);
    },
  );

  it.each([
    ['image/png', 'photo.png'],
    ['image/jpeg', 'photo.jpg'],
  ] as const)('is sent as %s, named %s', async (type, name) => {
    const ports = showing(Promise.resolve({ ...PNG, type }));
    const [ntfy] = await notify('print.finished', ports);
    expect(ntfy!.headers['content-type']).toBe(type);
    expect(ntfy!.path).toContain(`filename=${name}`);
    for (const destination of [TELEGRAM, { kind: 'discord' }]) {
      const [request] = await notify('print.finished', ports, destination);
      expect(request!.body).toContain(`filename="${name}"\r\nContent-Type: ${type}\r\n\r\na plate`);
    }
  });

  it('gives way to a photo', async () => {
    const picture = () => Promise.resolve(PHOTO);
    const requests = await notify('print.finished', { picture, photo: picture });
    expect(requests).toMatchObject([{ bytes: PHOTO.bytes, headers: { 'content-type': PHOTO.type } }]);
    expect(requests[0]!.path).toContain('filename=photo.webp');
  });

  it.each([true, false])('does not keep a late photo from following (accepted: %s)', async (isAccepted) => {
    let answer: (photo: Picture) => void = () => undefined;
    const picture = () => new Promise<Picture>((resolve) => (answer = resolve));
    const requests = await notify('print.failed', { picture, photo: picture }, undefined, isAccepted);
    expect(requests).toMatchObject([
      { bytes: PNG.bytes },
      ...(isAccepted ? [] : [{ json: { priority: 4 } }]),
    ]);
    answer(PHOTO);
    const followUp = await until('the photo', () => requests.find(({ bytes }) => bytes.equals(PHOTO.bytes)));
    expect(followUp.path).toContain('priority=2');
  });

  it.each([
    ['cannot be read', () => Promise.reject(new Error('gone'))],
    ['never arrives', () => new Promise<never>(() => undefined)],
  ])('is left out if it %s', async (_, openThumbnail) => {
    const requests = await notify('print.failed', { library: { openThumbnail } });
    expect(requests).toMatchObject([{ json: { priority: 4 } }]);
  });

  it('is not sent to a webhook', async () => {
    expect(await notify('print.finished', {}, {})).toMatchObject([{ json: { type: 'print.finished' } }]);
  });
});

it('leaves room for alarms in a day of ntfy, and still tells of every event', async () => {
  const { shop, add, tick, view } = setUp();
  const target = await startReceiver(200);
  for (const topic of ['a', 'b']) await add(topic, `${target.url}/${topic}`, { kind: 'ntfy', secret: '' });
  const names = Array.from({ length: 240 }, (_, index) => `J${1000 + index}`);
  for (const name of names) {
    shop.do(job(name, { name }));
    await tick(HOUR_MS / 10);
  }
  expect(target.requests.length).toBeLessThanOrEqual(141);
  await tick(HOUR_MS);
  for (const topic of ['a', 'b']) {
    const texts = target.requests
      .filter(({ body }) => body.includes(`"topic":"${topic}"`))
      .map(({ body }) => body);
    expect(texts.join().match(/J1\d{3}/g)).toEqual(names);
    expect(view(topic)).toMatchObject({ backlog: 0, dropped: 0 });
  }
});

describe('email', () => {
  async function setUpMail(to: string, event: EventType) {
    const picture = () => Promise.resolve({ type: 'image/jpeg', bytes: Buffer.from('a photo') } as const);
    const fixture = setUp({ picture, photo: picture });
    const inbox = await startMailServer();
    const destination = { kind: 'email', secret: '', from: 'shop@example.com', to };
    await fixture.add('a', inbox.url, destination, { events: [event], photos: true });
    fixture.shop.do(printer('MK4'), spool('S'));
    return { ...fixture, inbox };
  }
  const START = { type: 'job.start', id: 'A', printer: 'MK4', spool: 'S' } as const;

  it.each([
    ['job.finish', 'print.finished'],
    ['job.fail', 'print.failed'],
  ] as const)('shows a refused recipient after %s, and mails the others once', async (ending, event) => {
    const { shop, tick, view, inbox } = await setUpMail('ada@example.com, nobody@example.org', event);
    shop.do(job('A'), START, { type: ending, id: 'A' });
    await tick(MINUTE_MS, 5);
    expect(inbox.mails).toMatchObject([{ to: ['ada@example.com'] }]);
    const error = { code: 'someRecipients', detail: 'n…@example.org' };
    expect(view('a')).toMatchObject({ backlog: 0, dropped: 0, error });
  });

  it("keeps an alarm until the day's limit is over", async () => {
    const { shop, tick, view, inbox } = await setUpMail('ada@example.com', 'print.failed');
    inbox.limit = 0;
    shop.do(job('A'), START, { type: 'job.fail', id: 'A' });
    await tick(MINUTE_MS, 5);
    expect(view('a').error).toMatchObject({ code: 'rateLimited' });
    inbox.limit = 1;
    await tick(MINUTE_MS, 2);
    expect(inbox.mails).toMatchObject([{ text: expect.stringContaining('Print failed') as unknown }]);
  });

  it('counts each recipient, leaves room for alarms, and still tells of every event', async () => {
    const team = Array.from({ length: 20 }, (_, index) => `person${index}@example.com`);
    const { shop, tick, view, inbox } = await setUpMail(team.join(), 'job.created');
    const names = Array.from({ length: 48 }, (_, index) => `J${1000 + index}`);
    for (const name of names) {
      shop.do(job(name, { name }));
      await tick(HOUR_MS / 2);
    }
    expect(inbox.mails.length * team.length).toBeLessThanOrEqual(320);
    await tick(2 * HOUR_MS);
    const bodies = inbox.mails.map(({ text }) => text.slice(text.indexOf('\n\n')));
    expect(bodies.join().match(/J1\d{3}/g)).toEqual(names);
    expect(view('a')).toMatchObject({ backlog: 0, dropped: 0 });
  });
});

it('holds events and alarms until a restored shop has been reviewed', async () => {
  const { shop, add, tick } = setUp();
  const target = await startReceiver();
  await add('a', target.url, {}, { events: ['job.created', 'print.failed'] });
  shop.do({ type: 'settings.edit', accessHeld: true }, printer('MK4'), spool('S'), job('A'));
  shop.do({ type: 'job.start', id: 'A', printer: 'MK4', spool: 'S' }, { type: 'job.fail', id: 'A' });
  await tick(MINUTE_MS, 3);
  expect(target.requests).toEqual([]);
  shop.do({ type: 'settings.edit', accessHeld: false });
  await tick(MINUTE_MS, 3);
  expect(target.requests.map(({ json }) => json.type).sort()).toEqual(['job.created', 'print.failed']);
});
