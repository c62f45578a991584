import { expect, it } from 'vitest';
import { getWebSocketUrl } from './websocket.ts';

it('uses the host that served the page', () => {
  expect(getWebSocketUrl({ protocol: 'http:', host: '127.0.0.1:5100' })).toBe('ws://127.0.0.1:5100/console');
  expect(getWebSocketUrl({ protocol: 'https:', host: 'shop.local' })).toBe('wss://shop.local/console');
});
