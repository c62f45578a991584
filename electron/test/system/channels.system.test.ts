/** Notification channels with real workstations and Debian's mosquitto. */
import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ChannelInput, type ChannelView } from '#shared/contract/channels.ts';
import { job, printer, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import type { NotificationService } from '../../notifications/service.ts';
import { SIGNING_SECRET, startReceiver } from '../../notifications/testing/receiver.ts';
import { createTestService } from '../../notifications/testing/service.ts';
import { CANARIES, findLeaks, readFiles, sendAsOwner } from '../support/canary.ts';
import { fetchAsOwner, seedAsOwner } from '../support/owner.ts';
import { lacksServer, startRealServer } from '../support/real-server.ts';
import { createShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';

const { password, secret } = CANARIES;
const events = ['job.created'];

async function startBroker() {
  const { port, stop } = await startRealServer('mosquitto', async ({ port, dir }) => {
    execFileSync('mosquitto_passwd', ['-b', '-c', join(dir, 'passwords'), 'shop', password]);
    const config = [
      `user ${userInfo().username}`,
      `password_file ${dir}/passwords`,
      `listener ${port} 127.0.0.1`,
    ];
    await writeFile(join(dir, 'mosquitto.conf'), config.join('\n'));
    return ['-c', 'mosquitto.conf'];
  });
  const url = `mqtt://127.0.0.1:${port}`;
  /** Returns the latest payload of each topic, and keeps it up to date. */
  const subscribe = async () => {
    const latest = new Map<string, string>();
    const client = await connectAsync(url, { username: 'shop', password, reconnectPeriod: 0 });
    onTestFinished(() => void client.end(true));
    client
      .on('error', () => undefined)
      .on('message', (topic, payload) => latest.set(topic, payload.toString()));
    await client.subscribeAsync('#');
    return Object.assign(latest, { client });
  };
  return { destination: { kind: 'mqtt', url, username: 'shop', secret: password }, subscribe, stop };
}

describe.skipIf(lacksServer('mosquitto'))('notification channels', () => {
  it('deliver every event with the same id after the leader dies, and leak no secret', async () => {
    const [broker, target, shop] = await Promise.all([startBroker(), startReceiver(null), createShop()]);
    onTestFinished(() => shop.stopAll());
    await shop.startAll();
    const topics = await broker.subscribe();
    const hook = { kind: 'webhook', url: `${target.url}/${secret}`, secret: SIGNING_SECRET };
    for (const [name, destination] of Object.entries({ hook, broker: broker.destination }))
      await until(
        'a saved channel',
        async () =>
          (await sendAsOwner(shop.url(1), 'PUT', `/channels/${name}`, { name, events, destination })).ok,
      );
    await seedAsOwner(shop.url(1), [job('A'), job('B')]);
    const unanswered = await until('a delivery in flight', () => target.requests[0]);
    await until('the other channel', () => topics.get('printraft/events/job.created')?.includes('B.gcode'));

    const leader = await shop.waitForLeader();
    await shop.kill(leader);
    target.requests.length = 0;
    target.status = 204;
    await shop.waitForLeader();
    const survivor = shop.url((leader % 3) + 1);
    await seedAsOwner(survivor, [job('C')]);
    await until('empty backlogs', async () => {
      const { items } = (await (await fetchAsOwner(`${survivor}/api/v2/channels`)).json()) as {
        items?: ChannelView[];
      };
      return items?.every(({ backlog }) => backlog === 0);
    });
    expect(target.requests[0]).toMatchObject({
      json: unanswered.json,
      headers: { 'webhook-id': unanswered.json.id },
    });
    const jobsById = new Map(target.requests.map(({ json }) => [json.id, json.data.job?.id]));
    expect([...jobsById.values()]).toEqual(['A', 'B', 'C']);
    await until('the new state', () => topics.get('printraft/shop')?.includes('"openJobs":3'));
    await until('online', () => topics.get('printraft/availability') === 'online');

    await shop.killAll();
    await until('offline', () => topics.get('printraft/availability') === 'offline');
    const places = { ...(await readFiles(shop.root)), output: [1, 2, 3].map((n) => shop.stderr(n)).join() };
    expect(findLeaks({ password, secret, SIGNING_SECRET }, places)).toEqual([]);
    expect(findLeaks({ host: new URL(target.url).host }, places)).not.toEqual([]);
  });

  it('retain the state of several sites, and stay online when a former leader lingers', async () => {
    const { destination, subscribe, stop } = await startBroker();
    let entries = 0;
    const lead = (shop: ShopFixture) => {
      const service = createTestService(shop, (command) => {
        entries += 1;
        return shop.try(command);
      });
      onTestFinished(() => service.stop());
      return service;
    };
    const save = async (service: NotificationService, topicPrefix: string, secret = password) => {
      const channel = ChannelInput.parse({
        name: 'Broker',
        events,
        topicPrefix,
        destination: { ...destination, secret },
      });
      await service.manage({ action: 'save', id: 'c', channel });
      await service.tick();
    };
    const north = new ShopFixture().do(printer('MK4 #1+'));
    const former = lead(north);
    await save(former, 'north', 'wrong');
    expect(north.channels.get('c')?.error?.code).toBe('unauthorized');
    await save(former, 'north');
    const current = lead(north);
    entries = 0;
    await current.tick();
    await current.tick();
    expect(entries).toBe(0);
    void former.stop();
    expect(await current.manage({ action: 'test', id: 'c' })).toMatchObject({ problem: null });
    await save(lead(new ShopFixture()), 'south');

    const topics = await subscribe();
    const printerTopic = 'north/printers/MK4%20%231%2B';
    await until('the retained topics', () => topics.size === 5);
    expect([topics.get('north/availability'), topics.get('south/availability')]).toEqual([
      'online',
      'online',
    ]);
    expect(JSON.parse(topics.get(printerTopic)!)).toMatchObject({ state: 'free', job: null });
    north.do({ type: 'printer.retire', id: 'MK4 #1+' });
    await current.tick();
    await until('the topic to be deleted', () => topics.get(printerTopic) === '');

    await stop();
    north.do(job('A'));
    await until('an error', () =>
      current.tick().then(() => north.channels.get('c')?.error?.code === 'unreachable'),
    );
    expect(north.outbox.size).toBe(1);
  });

  it('announce printers to Home Assistant for as long as they exist', async () => {
    const { destination, subscribe } = await startBroker();
    const shop = new ShopFixture().do(printer('PR-1', { name: 'MK4' }), printer('b #2'), printer('PR-3'));
    const lead = () => {
      const service = createTestService(shop, (command) => shop.try(command));
      onTestFinished(() => service.stop());
      return service;
    };
    let service = lead();
    const channel = ChannelInput.parse({ name: 'Home', events, homeAssistant: true, destination });
    await service.manage({ action: 'save', id: 'c', channel });
    await service.tick();
    const topics = await subscribe();
    const configs = () =>
      [...topics].filter(([topic, payload]) => topic.endsWith('/config') && payload !== '');
    const expectPrinters = (count: number) =>
      until(`${count} devices`, () => service.tick().then(() => configs().length === 8 * count));
    await expectPrinters(3);
    for (const [topic] of configs()) expect(topic).toMatch(/^homeassistant\/\w+\/[\w-]+\/[\w-]+\/config$/);
    expect(
      JSON.parse(topics.get('homeassistant/sensor/printraft_printraft/PR-1_nozzle/config')!),
    ).toMatchObject({
      name: 'Nozzle temperature',
      state_topic: 'printraft/printers/PR-1',
      availability_topic: 'printraft/availability',
      device: { name: 'MK4' },
    });

    topics.clear();
    await topics.client.publishAsync('homeassistant/status', 'online');
    await expectPrinters(3);
    shop.do({ type: 'printer.retire', id: 'PR-1' });
    await expectPrinters(2);
    void service.stop();
    shop.do({ type: 'printer.retire', id: 'PR-3' });
    service = lead();
    await expectPrinters(1);
    await service.manage({ action: 'remove', id: 'c' });
    await expectPrinters(0);
  });
});
