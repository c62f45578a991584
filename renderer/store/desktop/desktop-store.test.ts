import { describe, expect, it } from 'vitest';
import type { DesktopStatus } from '#shared/contract/desktop.ts';
import { DEFAULT_SETTINGS } from '#shared/contract/desktop.ts';
import { RequestFailure } from '../../net/transport.ts';
import { fakeTransport } from '../../test/support/fake-transport.ts';
import { createDesktopClient, useDesktopStore } from './desktop-store.ts';

const STATE: DesktopStatus = {
  settings: { ...DEFAULT_SETTINGS, language: 'de' },
  startAtLogin: { on: true, fixed: false, message: null },
  updates: { feed: '', state: { phase: 'off' } },
  languages: ['de-AT', 'en'],
  about: { version: '0.1.0', records: '/srv/shop' },
  problem: null,
};

it('stores the desktop state and applies its language', async () => {
  const transport = fakeTransport();
  const applied: unknown[] = [];
  const response = createDesktopClient(transport, (...language) => applied.push(language)).request({
    type: 'status',
  });
  expect(transport.requests[0]).toMatchObject({ request: 'desktop', params: { type: 'status' } });
  transport.requests[0]?.resolve(STATE);
  expect(await response).toEqual(STATE);
  expect(useDesktopStore.getState().state).toEqual(STATE);
  expect(applied).toEqual([['de', ['de-AT', 'en']]]);
});

it.each([
  [
    'the request fails',
    (fake: ReturnType<typeof fakeTransport>) =>
      fake.requests[0]?.reject(new RequestFailure('unavailable', 'gone')),
  ],
  [
    'the response is invalid',
    (fake: ReturnType<typeof fakeTransport>) => fake.requests[0]?.resolve({ settings: 7 }),
  ],
])('keeps the last state if %s', async (_what, respond) => {
  useDesktopStore.setState({ state: STATE });
  const transport = fakeTransport();
  const response = createDesktopClient(transport, () => expect.unreachable()).request({ type: 'openLogs' });
  respond(transport);
  expect(await response).toBeNull();
  expect(useDesktopStore.getState().state).toEqual(STATE);
});

describe('language choice', () => {
  const setup = () => {
    const transport = fakeTransport();
    const applied: string[] = [];
    const desktop = createDesktopClient(transport, (choice) => applied.push(choice));
    const choose = (language: 'de' | 'en') => desktop.request({ type: 'change', change: { language } });
    const respond = (nth: number, language: 'de' | 'en') =>
      transport.requests[nth]?.resolve({ ...STATE, settings: { ...DEFAULT_SETTINGS, language } });
    return { transport, applied, desktop, choose, respond };
  };

  it('is sent on connect if it was made while the app was unreachable', async () => {
    const { transport, applied, desktop, choose, respond } = setup();
    const chosen = choose('de');
    transport.requests[0]?.reject(new RequestFailure('unavailable', 'not yet'));
    expect(await chosen).toBeNull();

    const connected = desktop.connected();
    expect(transport.requests[1]?.params).toEqual({ type: 'change', change: { language: 'de' } });
    respond(1, 'de');
    await connected;
    expect(applied).toEqual(['de']);
    // The choice is sent only once.
    void desktop.connected();
    expect(transport.requests[2]?.params).toEqual({ type: 'status' });
  });

  it('is not overwritten by responses to older requests', async () => {
    const { applied, desktop, choose, respond } = setup();
    const all = [desktop.connected(), choose('de'), choose('en'), choose('de')];
    for (const [nth, language] of (['en', 'de', 'en', 'de'] as const).entries()) respond(nth, language);
    await Promise.all(all);
    expect(applied).toEqual(['de']);
  });
});
