import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ChannelNetwork } from '../../cluster/transport/testing/channels.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { type ExchangePorts, NoticeExchange } from './notice-exchange.ts';
import { readNotices, type Received } from './notice.ts';

const address = { host: '127.0.0.1', port: 7100 };
const NOTICE: Received = {
  code: 'recoveredElsewhere',
  epoch: 7,
  name: 'Office',
  at: 0,
  address,
  cleared: false,
};

async function createMember(network: ChannelNetwork, id: string, received: Received[]) {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-notices-'));
  await mkdir(join(directory, 'identity'));
  const channel = network.open(id);
  const log = testLogger([]);
  const ports: Partial<ExchangePorts> = {
    directory,
    channel,
    log,
    notices: { recipients: [], received },
    connected: () => channel.connected(),
    onChange: () => undefined,
  };
  const exchange = new NoticeExchange(ports as ExchangePorts, { follow: () => false });
  onTestFinished(() => exchange.stop().then(() => rm(directory, { recursive: true, force: true })));
  return { exchange, saved: async () => (await readNotices(directory, log)).received };
}

it('tells every member of the old shop, even one that is still starting, and shares the choice', async () => {
  const network = new ChannelNetwork();
  const told = await createMember(network, 'a', [NOTICE]);
  const other = await createMember(network, 'b', []);
  told.exchange.start(7100);
  told.exchange.onPeerConnected('b', address);
  await expect.poll(() => other.exchange.received).toEqual(NOTICE);
  other.exchange.start(7100);
  await expect.poll(other.saved).toEqual([NOTICE]);

  await other.exchange.staySeparate();
  await expect.poll(() => told.exchange.received).toBeUndefined();
  // It was off when the choice was made.
  const late = await createMember(network, 'c', [NOTICE]);
  late.exchange.onPeerConnected('a', address);
  told.exchange.onPeerConnected('c', address);
  await expect.poll(() => late.exchange.received).toBeUndefined();
  expect(told.exchange.received).toBeUndefined();
});
