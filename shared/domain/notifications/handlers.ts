/** The commands for notifications. They are internal, because their tables are private. */
import { z } from 'zod';
import { logAccessEvent } from '../access/actor.ts';
import { accept, ById, command, refuse } from '../handler.ts';
import { Count } from '../quantities.ts';
import { EncryptedSecret, storeSecret } from '../secrets/handlers.ts';
import type { Draft } from '../state/draft.ts';
import { enqueue, trimBacklog } from './outbox.ts';
import {
  type Channel,
  CHANNEL_KINDS,
  ChannelId,
  ChannelSettings,
  DeliveryProblem,
  isPartlyDelivered,
  NewEvent,
} from './schema.ts';

export const noSuchChannel = (id: string) => refuse({ code: 'notFound', params: { kind: 'channel', id } });

const NEW_CHANNEL = { head: 0, tail: 0, dropped: 0, latePrints: null, deliveredAt: null };

function removeSecret(draft: Draft, { secretName }: Channel): void {
  if (draft.get('secrets', secretName) !== undefined) draft.remove('secrets', secretName);
}

/** Creates or changes a channel. Its backlog survives a change of destination, so correcting an address loses nothing. */
export const saveChannel = command(
  { permission: 'settings.manage' },
  z.object({
    id: ChannelId,
    settings: ChannelSettings,
    destination: z
      .object({ kind: z.enum(CHANNEL_KINDS), host: z.string(), secret: EncryptedSecret })
      .optional(),
  }),
  (draft, { id, settings, destination }, meta) => {
    let channel = draft.get('channels', id);
    if (destination !== undefined) {
      const { kind, host, secret } = destination;
      if (channel !== undefined) removeSecret(draft, channel);
      const refusal = storeSecret(draft, secret);
      if (refusal !== null) return refusal;
      channel = { ...(channel ?? NEW_CHANNEL), id, settings, kind, host, secretName: secret.id, error: null };
    }
    if (channel === undefined) return noSuchChannel(id);
    if (!settings.enabled) channel = { ...trimBacklog(draft, channel, channel.tail), error: null };
    draft.put('channels', { ...channel, settings, dropped: 0 });
    logAccessEvent(draft, meta, 'channel.save', settings.name);
    return accept(id);
  },
);

export const removeChannel = command({ permission: 'settings.manage' }, ById, (draft, { id }, meta) => {
  const channel = draft.get('channels', id);
  if (channel === undefined) return noSuchChannel(id);
  trimBacklog(draft, channel, channel.tail);
  removeSecret(draft, channel);
  draft.remove('channels', id);
  logAccessEvent(draft, meta, 'channel.remove', channel.settings.name);
  return accept(id);
});

/**
 * Records a delivery or a failure. The event at `position` leaves the backlog, and counts as dropped if
 * nobody got it. A report about the channel's previous destination is refused.
 */
export const reportDelivery = command(
  { permission: null },
  ById.extend({ secretName: z.string(), position: Count.nullable(), problem: DeliveryProblem.nullable() }),
  (draft, { id, secretName, position, problem }, { at }) => {
    const before = draft.get('channels', id);
    if (before?.secretName !== secretName) return noSuchChannel(id);
    const channel = position === null ? before : trimBacklog(draft, before, position + 1);
    if (problem === null) draft.put('channels', { ...channel, deliveredAt: at, error: null });
    else {
      const dropped = channel.dropped + channel.head - before.head;
      draft.put('channels', {
        ...channel,
        ...(isPartlyDelivered(problem) ? { deliveredAt: at } : { dropped }),
        error: { ...problem, since: channel.error?.since ?? at },
      });
    }
    return accept(id);
  },
);

/**
 * Records ongoing problems, and queues the `event` of each new one. An alarm has no event, because it has
 * been sent directly.
 */
export const updateAlerts = command(
  { permission: null },
  z.object({
    raise: z.array(z.object({ id: z.string(), event: NewEvent.nullable() })),
    clear: z.array(z.string()),
  }),
  (draft, { raise, clear }, meta) => {
    for (const id of clear) if (draft.get('alerts', id) !== undefined) draft.remove('alerts', id);
    const added = raise.filter(({ id }) => draft.get('alerts', id) === undefined);
    for (const { id } of added) draft.put('alerts', { id, raisedAt: meta.at });
    enqueue(
      draft,
      added.flatMap(({ event }) => event ?? []),
      meta,
    );
    return accept('');
  },
);
