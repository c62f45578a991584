/** Notification channels. The list is stubbed, so nothing is sent. */
import type { ChannelView } from '#shared/contract/channels.ts';
import { stubRequest } from './intercept.ts';
import { menu, press, type Scene } from './scene.ts';

const PHONES: ChannelView = {
  id: 'phones',
  name: 'Phones',
  kind: 'ntfy',
  host: 'ntfy.sh',
  enabled: true,
  events: ['print.failed'],
  language: 'en',
  topicPrefix: 'printraft',
  photos: false,
  homeAssistant: false,
  discoveryPrefix: 'homeassistant',
  backlog: 0,
  dropped: 0,
  deliveredAt: Date.now(),
  error: null,
};
const error = { code: 'badResponse', detail: 'HTTP 502', since: Date.now() } as const;
const channels: ChannelView[] = [
  { ...PHONES, id: 'dashboard', name: 'Dashboard', kind: 'mqtt', host: '192.168.1.10', enabled: false },
  {
    ...PHONES,
    id: 'orders',
    name: 'Orders',
    kind: 'webhook',
    host: 'example.com',
    backlog: 1_000,
    dropped: 12,
    error,
  },
  PHONES,
];
const SETTINGS = {
  stage: 'busy',
  screen: 'settings/notifications',
  before: stubRequest('channels', { ok: true, channels, problem: null }),
} as const;

export const CHANNELS: readonly Scene[] = [
  { ...SETTINGS, name: 'channels-list', act: ({ page }) => page.locator('.channel > button').nth(4).click() },
  { ...SETTINGS, name: 'channels-edit', act: menu('Phones', 'Edit') },
  { ...SETTINGS, name: 'channels-remove', act: menu('Phones', 'Remove channel') },
  ...['webhook', 'mqtt', 'email', 'telegram'].map((kind): Scene => ({
    ...SETTINGS,
    name: `channels-add-${kind}`,
    async act(driver) {
      await press('Add channel')(driver);
      await driver.field('Service').selectOption(kind);
    },
  })),
];
