import { describe, expect, it } from 'vitest';
import type { DesktopTold } from '../../shared/contract/desktop.ts';
import { USUAL_SETTINGS } from '../../shared/contract/desktop.ts';
import { RequestFailure } from '../net/transport.ts';
import { fakeTransport } from '../testing/transport.ts';
import { createDesktop, useDesktop } from './desktop.ts';

const TOLD: DesktopTold = {
  settings: { ...USUAL_SETTINGS, language: 'de' },
  startAtLogin: { on: true, fixed: false, sentence: null },
  languages: ['de-AT', 'en'],
  about: { version: '0.1.0', build: 'b', records: '/srv/shop' },
  problem: null,
};

it("stores the desktop state and applies its language", async () => {
  const transport = fakeTransport();
  const heard: unknown[] = [];
  const asked = createDesktop(transport, (...language) => heard.push(language)).ask({ ask: 'look' });
  expect(transport.asked[0]).toMatchObject({ request: 'desktop', params: { ask: 'look' } });
  transport.asked[0]?.resolve(TOLD);
  expect(await asked).toEqual(TOLD);
  expect(useDesktop.getState().told).toEqual(TOLD);
  expect(heard).toEqual([['de', ['de-AT', 'en']]]);
});

it.each([
  [
    'the request fails',
    (fake: ReturnType<typeof fakeTransport>) =>
      fake.asked[0]?.reject(new RequestFailure('unavailable', 'gone')),
  ],
  [
    'the response is invalid',
    (fake: ReturnType<typeof fakeTransport>) => fake.asked[0]?.resolve({ settings: 7 }),
  ],
])("keeps the last state if %s", async (_what, answer) => {
  useDesktop.setState({ told: TOLD });
  const transport = fakeTransport();
  const asked = createDesktop(transport, () => expect.unreachable()).ask({ ask: 'openLogs' });
  answer(transport);
  expect(await asked).toBeNull();
  expect(useDesktop.getState().told).toEqual(TOLD);
});

describe("language choice", () => {
  const desk = () => {
    const transport = fakeTransport();
    const heard: string[] = [];
    const desktop = createDesktop(transport, (choice) => heard.push(choice));
    const choose = (language: 'de' | 'en') => desktop.ask({ ask: 'change', change: { language } });
    const answer = (nth: number, language: 'de' | 'en') =>
      transport.asked[nth]?.resolve({ ...TOLD, settings: { ...USUAL_SETTINGS, language } });
    return { transport, heard, desktop, choose, answer };
  };

  it("is sent on connect if it was made while the app was unreachable", async () => {
    const { transport, heard, desktop, choose, answer } = desk();
    const chosen = choose('de');
    transport.asked[0]?.reject(new RequestFailure('unavailable', 'not yet'));
    expect(await chosen).toBeNull();

    const connected = desktop.connected();
    expect(transport.asked[1]?.params).toEqual({ ask: 'change', change: { language: 'de' } });
    answer(1, 'de');
    await connected;
    expect(heard).toEqual(['de']);
    // The choice is sent only once.
    void desktop.connected();
    expect(transport.asked[2]?.params).toEqual({ ask: 'look' });
  });

  it("is not overwritten by responses to older requests", async () => {
    const { heard, desktop, choose, answer } = desk();
    const all = [desktop.connected(), choose('de'), choose('en'), choose('de')];
    for (const [nth, language] of (['en', 'de', 'en', 'de'] as const).entries()) answer(nth, language);
    await Promise.all(all);
    expect(heard).toEqual(['de']);
  });
});
