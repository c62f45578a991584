import type { Author } from '#shared/domain/access/permissions.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { State } from '#shared/domain/model.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { shopKeyId } from '#shared/domain/secrets/handlers.ts';
import { Channel } from '../../cluster/transport/channel.ts';
import { type NotificationPorts, NotificationService } from '../service.ts';
import { lowStock } from '#shared/attention/plan.ts';
import { planAgenda } from '#shared/dispatch/simulation.ts';
import { drain } from '#shared/domain/steps.ts';

/** A leader's service over an in-memory shop. Secrets are only encoded, and the test calls `tick`. */
export function createTestService(
  shop: State,
  run: (command: InternalCommand, author?: Author) => CommandResult,
  overrides: Partial<NotificationPorts> = {},
): NotificationService {
  return new NotificationService({
    shop: () => shop,
    shopName: 'Berlin',
    statuses: () => new Map(),
    self: 'a',
    leader: () => 'a',
    channel: new Channel('notifications', {
      self: 'a',
      connected: () => new Set(),
      send: () => undefined,
      sendBulk: () => Promise.resolve(),
    }),
    health: () => null,
    agenda() {
      const input = {
        shop: overrides.shop?.() ?? shop,
        statuses: overrides.statuses?.() ?? new Map(),
        now: Date.now(),
      };
      return Promise.resolve({ id: '', agenda: drain(planAgenda(input)), stock: lowStock(input.shop) });
    },
    hasQuit: () => false,
    picture: () => Promise.resolve(null),
    photo: () => Promise.resolve(null),
    library: { openThumbnail: () => Promise.reject(new Error('There is no library.')) },
    submit: (command, author) => Promise.resolve().then(() => run(command, author)),
    barrier: () => Promise.resolve(),
    secrets: {
      read: (name) => Promise.resolve(atob(shop.secrets.get(name)?.ciphertext ?? '') || null),
      commit: (id, value, submit) =>
        submit({ id, keyId: shopKeyId(shop.secrets.values()) ?? '0'.repeat(64), ciphertext: btoa(value) }),
    },
    loopbackOnly: true,
    now: () => performance.now(),
    log: {
      error(cause: unknown) {
        throw new Error('The service logged an error.', { cause });
      },
    },
    ...overrides,
  });
}
