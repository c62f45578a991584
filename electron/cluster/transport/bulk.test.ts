/** Tests bulk connections over real sockets. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { z } from 'zod';
import { tlsNet, type TestMessage, type TestNode, type TlsNet } from './testing/nodes.ts';
import type { TlsTransport } from './tls-transport.ts';

let net: TlsNet;
let a: TestNode | undefined;
let b: TestNode | undefined;
beforeEach(async () => {
  net = tlsNet();
  a = await net.start('a');
  b = await net.start('b');
  await Promise.all([a.untilConnected('b'), b.untilConnected('a')]);
});
afterEach(() => net.stop());

const backlogDrops = (node: TestNode) => node.transport.drops()['backlog full'] ?? 0;

/**
 * Overfills the backlog with bulk messages, then sends two normal ones.
 * @returns whether the normal ones were accepted
 */
function canSendDuringBulk(from: TestNode, to: string): boolean {
  for (let n = 0; n < 6; n++) from.transport.send(to, { type: 'large', data: 'x'.repeat(60_000) }, 'bulk');
  const before = backlogDrops(from);
  for (const type of ['large', 'last']) from.transport.send(to, { type, data: 'x'.repeat(60_000) });
  return backlogDrops(from) === before;
}

it('moves bulk messages to their own connection so that they do not block normal ones', async () => {
  expect(canSendDuringBulk(a!, 'b')).toBe(false);
  await expect.poll(() => canSendDuringBulk(a!, 'b')).toBe(true);
  await b!.until(() => b!.messages.some(({ type }) => type === 'last'));
  expect(b!.messages.filter(({ type }) => type === 'large').length).toBeGreaterThan(4);
});

it('emits no up or down event for a bulk connection', async () => {
  await expect.poll(() => canSendDuringBulk(a!, 'b')).toBe(true);
  expect(b!.events.filter(({ type }) => type === 'up')).toHaveLength(1);
  expect(a!.events.filter(({ type }) => type === 'down')).toHaveLength(0);
});

it('closes the bulk connection together with the main one', async () => {
  await expect.poll(() => canSendDuringBulk(a!, 'b')).toBe(true);
  const isUp = ({ type }: { type: string }) => type === 'up';
  b!.transport.disconnect('a', 'refused');
  await a!.until(() => a!.events.filter(isUp).length === 2);
  expect(canSendDuringBulk(a!, 'b')).toBe(false);
});

it('makes a sender wait instead of dropping bulk messages', async () => {
  const received: string[] = [];
  const open = ({ transport }: TestNode) =>
    (transport as TlsTransport<TestMessage>)
      .channel('test')
      .defineMessage('large', z.string(), (_from, data) => received.push(data));
  const { sendBulk } = open(a!);
  open(b!);
  const sending = Array.from({ length: 100 }, () => sendBulk('b', 'x'.repeat(60_000)));
  expect(a!.transport.backlogs().get('b')).toBeLessThan(2 * 60_000);
  await Promise.all(sending);
  await expect.poll(() => received.length).toBe(100);
  expect(backlogDrops(a!)).toBe(0);
});
