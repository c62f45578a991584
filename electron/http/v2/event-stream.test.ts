/** Event streams with slow and stalled clients. */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createSolo, type Solo } from '../../test/support/solo.ts';
import type { ChangeBatch } from '../../api/workstation-interface.ts';
import { MAX_UNSENT_BYTES, streamEvents } from './event-stream.ts';
import { ChangeBuffer } from './change-buffer.ts';
import { EventClient } from './testing/event-client.ts';
import { eventually } from './testing/eventually.ts';

let solo: Solo;
let buffer: ChangeBuffer;
let heartbeatMs: number;
let port: number;
let responses: ServerResponse[];
beforeEach(async () => {
  solo = createSolo();
  buffer = new ChangeBuffer(solo);
  heartbeatMs = 60_000;
  responses = [];
  const server = createServer((request, response) => {
    responses.push(response.writeHead(200));
    const after = Number(request.url?.slice(1));
    streamEvents(response, buffer, { after, shop: () => 's', log: testLogger(), heartbeatMs });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  ({ port } = server.address() as AddressInfo);
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
});

/** @param reads false to stop reading after the headers */
async function open(after: number, reads = true): Promise<EventClient> {
  const client = new EventClient(port, `/${after}`);
  onTestFinished(() => client.close());
  if (!reads) {
    client.pauseAtHead = true;
    await eventually(() => client.status).toBe(200);
    return client;
  }
  await eventually(() => client.lastId).not.toBe('');
  return client;
}

/** Commits a change of roughly the given size. */
function change(characters: number): Promise<unknown> {
  const product = { material: 'PLA', colour: 'x' };
  const count = Math.max(1, Math.round(characters / 1_000));
  const note = 'x'.repeat(330);
  return solo.execute({
    type: 'spool.create',
    filament: { product },
    totalMg: 9,
    remainingMg: 9,
    note,
    count,
  });
}

const indexes = (client: EventClient) => client.data<ChangeBatch>('change').map(({ to }) => to);
const upTo = (last: number) => Array.from({ length: last }, (_, n) => n + 1);

describe('caught-up client', () => {
  it('is disconnected with 1 MiB unsent and can reconnect', async () => {
    const client = await open(0);
    client.pause();
    const [response] = responses;
    for (let n = 0; n < 200 && response?.destroyed === false; n += 1) {
      await change(200_000);
      await new Promise((resolve) => setTimeout(resolve, 1));
      expect(response.writableLength).toBeLessThan(MAX_UNSENT_BYTES + 500_000);
    }
    expect(response?.destroyed).toBe(true);
    client.resume();
    await eventually(() => client.ended).toBe(false);
    // The socket buffers may have held more than the change buffer retains.
    const known = Number(client.lastId);
    const canResume = buffer.canResumeFrom(known);
    const reconnected = await open(known);
    await eventually(() => reconnected.lastId).toBe(String(solo.appliedIndex));
    expect([...indexes(client), ...indexes(reconnected)]).toEqual(
      upTo(canResume ? solo.appliedIndex : known),
    );
    expect(reconnected.data('reset')).toHaveLength(canResume ? 0 : 1);
  });

  it('receives every change if it keeps reading', async () => {
    const client = await open(0);
    for (let n = 0; n < 50; n += 1) {
      await change(100_000);
      await new Promise((resolve) => setTimeout(resolve, 2));
    }
    await eventually(() => indexes(client)).toEqual(upTo(50));
  });
});

describe('resuming client', () => {
  it('receives a large backlog at its own pace, followed by new changes', async () => {
    for (let n = 0; n < 40; n += 1) await change(100_000);
    const client = await open(0, false);
    await change(1_000);
    setTimeout(() => client.resume(), 50);
    await change(1_000);
    await eventually(() => indexes(client)).toEqual(upTo(42));
    expect(client.ended).toBeNull();
  });

  it('is reset if its backlog is evicted', async () => {
    for (let n = 0; n < 30; n += 1) await change(190_000);
    const client = await open(0, false);
    await new Promise((resolve) => setTimeout(resolve, 30));
    for (let n = 0; n < 60; n += 1) await change(190_000);
    client.resume();
    await eventually(() => client.lastId).toBe('90');
    expect(client.data('reset').length).toBeGreaterThan(0);
    // There are no gaps between resets.
    let last = 0;
    for (const { event, id } of client.events) {
      if (event === 'change') expect(Number(id)).toBe(last + 1);
      last = Number(id);
    }
  });
});

describe('idle stream', () => {
  it('sends heartbeat comments', async () => {
    heartbeatMs = 20;
    const client = await open(0);
    await eventually(() => client.comments.length).toBeGreaterThan(2);
    expect(client.events).toEqual([]);
  });

  it('disconnects a client that reads nothing', async () => {
    for (let n = 0; n < 30; n += 1) await change(190_000);
    heartbeatMs = 100;
    const client = await open(0, false);
    await eventually(() => responses[0]?.destroyed).toBe(true);
    client.resume();
    await eventually(() => client.ended).toBe(false);
  });
});
