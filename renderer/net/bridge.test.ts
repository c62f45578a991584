import { describe, expect, it } from 'vitest';
import type { Bridge } from '#shared/contract/bridge.ts';
import { getBridge, openBridge } from './bridge.ts';

function fakeBridge() {
  const sent: string[] = [];
  const listeners: ((text: string) => void)[] = [];
  const bridge: Omit<Bridge, 'upload'> = {
    send: (text) => sent.push(text),
    listen: (listener) => listeners.push(listener),
  };
  return { bridge, sent, listeners };
}

function open(bridge: Omit<Bridge, 'upload'>) {
  const events: unknown[] = [];
  const channel = openBridge(bridge, {
    opened: () => events.push('opened'),
    text: (data) => events.push(data),
    closed: () => events.push('closed'),
  });
  return { channel, events };
}

describe('openBridge', () => {
  it('reports the channel as open only after returning it', async () => {
    const { events } = open(fakeBridge().bridge);
    expect(events).toEqual([]);
    await Promise.resolve();
    expect(events).toEqual(['opened']);
  });

  it('carries messages in both directions', async () => {
    const { bridge, sent, listeners } = fakeBridge();
    const { channel, events } = open(bridge);
    await Promise.resolve();
    channel.send('up');
    listeners[0]!('down');
    expect(sent).toEqual(['up']);
    expect(events).toEqual(['opened', 'down']);
  });

  it('emits nothing after close, even messages in flight', async () => {
    const { bridge, listeners } = fakeBridge();
    const { channel, events } = open(bridge);
    channel.close();
    await Promise.resolve();
    listeners[0]!('late');
    expect(events).toEqual([]);
  });
});

describe('getBridge', () => {
  it('returns the bridge in the desktop app', () => {
    const { bridge } = fakeBridge();
    expect(getBridge({ printraft: bridge })).toBe(bridge);
  });

  it('returns null in a browser', () => {
    expect(getBridge({})).toBeNull();
  });
});
