/** Spoolman's WebSockets: at the API's root, at each list, and at each record and setting. */
import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { OWNER } from '#shared/domain/access/permissions.ts';
import type { Shop, TableName } from '#shared/domain/model.ts';
import { authorize } from '../../../api/authorize.ts';
import type { Workstation } from '../../../api/workstation-interface.ts';
import type { Caller } from '../../auth/authenticator.ts';
import { toHttpError } from '../../error-handler.ts';
import { HttpError, rawErrorResponse } from '../../errors.ts';
import { pathOf } from '../../plugins/security.ts';
import type { IntegrationOptions } from '../access.ts';
import { getSetting, SETTING_KEYS } from './settings.ts';
import { allOf, FILAMENTS, type Resource, type ResourceName, SPOOLS, VENDORS } from './views.ts';

const TOPIC = `(?:spool|filament|vendor)(?:/\\d+)?|setting(?:/(?:${SETTING_KEYS.join('|')}))?`;
const PATH = new RegExp(`^/spoolman/([^/]+)/api/v1(?:/(${TOPIC}))?/?$`);
/** The most open WebSockets. Each printer needs one, and so does each open Fluidd. */
const MAX_SOCKETS = 512;
const MAX_BUFFERED_BYTES = 2 * 1024 * 1024;
const KEEP_ALIVE_MS = 30_000;

type Event = Readonly<{
  type: 'added' | 'updated' | 'deleted';
  resource: ResourceName | 'setting';
  id: number | string;
  payload: object;
}>;
type UpgradeListener = (request: IncomingMessage, stream: Duplex, head: Buffer) => void;

/**
 * Takes Spoolman's upgrades and leaves the others to the server's current listener. Returns a function that closes all
 * connections.
 */
export function serveEvents(
  server: Server,
  { auth, log }: IntegrationOptions,
  authenticate: (request: IncomingMessage, token: string) => Promise<Caller>,
): () => void {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: 1024, perMessageDeflate: false });
  const clients = new Map<WebSocket, Readonly<{ topic: string; caller: Caller }>>();
  let unwatch: (() => void) | null = null;
  const disconnectAll = () => {
    for (const socket of clients.keys()) socket.terminate();
  };
  const publish = ({ id, ...event }: Event) => {
    const topics = ['', event.resource, `${event.resource}/${id}`];
    const message = JSON.stringify({ ...event, date: new Date().toISOString() });
    for (const [socket, { topic, caller }] of clients)
      if (topics.includes(topic) && caller.isValid()) send(socket, message);
  };
  const open = (socket: WebSocket, topic: string, caller: Caller) => {
    clients.set(socket, { topic, caller });
    // Every caller may read these records, so they share one subscription.
    unwatch ??= watchEvents(authorize(auth.workstation, OWNER), publish, disconnectAll);
    const unwatchAccess = auth.watch(() => {
      if (!caller.isValid()) socket.terminate();
    });
    socket.on('message', () => send(socket, '{"status":"healthy"}'));
    socket.on('error', () => socket.terminate());
    socket.on('close', () => {
      unwatchAccess();
      clients.delete(socket);
      if (clients.size > 0) return;
      unwatch?.();
      unwatch = null;
    });
  };

  const [next] = server.listeners('upgrade') as UpgradeListener[];
  server
    .removeAllListeners('upgrade')
    .on('upgrade', (request: IncomingMessage, stream: Duplex, head: Buffer) => {
      const [, token, topic = ''] = PATH.exec(pathOf(request.url ?? '/')) ?? [];
      if (token === undefined && next !== undefined) return next(request, stream, head);
      stream.on('error', () => stream.destroy());
      const accept = async () => {
        if (token === undefined) throw new HttpError(404, 'There is no WebSocket at this path.');
        const caller = await authenticate(request, token);
        if (clients.size >= MAX_SOCKETS)
          throw new HttpError(
            503,
            `The limit of ${MAX_SOCKETS} connected Spoolman clients has been reached.`,
          );
        // Printers are switched off without closing their connection.
        request.socket.setKeepAlive(true, KEEP_ALIVE_MS);
        sockets.handleUpgrade(request, stream, head, (socket) => open(socket, topic, caller));
      };
      accept().catch((error: unknown) => {
        const { status, message, headers } = toHttpError(error, false, () => true, log);
        stream.end(rawErrorResponse(status, message, headers), () => stream.destroy());
      });
    });
  return () => {
    disconnectAll();
    sockets.close();
  };
}

function send(socket: WebSocket, message: string): void {
  if (socket.bufferedAmount > MAX_BUFFERED_BYTES) socket.terminate();
  else socket.send(message);
}

/** @param reset called if events were missed. A client that reconnects reads its spool again. */
function watchEvents(
  workstation: Workstation,
  publish: (event: Event) => void,
  reset: () => void,
): () => void {
  const trackAll = ({ shop }: Workstation) =>
    Object.entries({
      vendors: track(VENDORS, shop),
      filaments: track(FILAMENTS, shop),
      spools: track(SPOOLS, shop),
    });
  let trackers = trackAll(workstation);
  const settingEvents = trackSettings(workstation.shop);
  return workstation.watch({
    changes({ changes }) {
      for (const [name, eventsFor] of trackers)
        eventsFor(
          changes.filter(({ table }) => table === name).map(({ id }) => id),
          workstation.shop,
        ).forEach(publish);
      if (changes.some(({ table }) => SETTING_TABLES.includes(table)))
        settingEvents(workstation.shop).forEach(publish);
    },
    reset() {
      trackers = trackAll(workstation);
      settingEvents(workstation.shop);
      reset();
    },
  });
}

/** Returns a function that turns the ids of changed records into events. */
function track<R extends { id: string }>(resource: Resource<R>, initial: Shop) {
  const { name, records, idOf, exists, view } = resource;
  const known = new Map(allOf(resource, initial).map((record) => [record.id, record]));
  return (ids: readonly string[], shop: Shop): Event[] => {
    // Spoolman's id, unlike ours, survives renaming a vendor.
    const select = (from: ReadonlyMap<string, R>) =>
      new Map(
        ids
          .flatMap((id) => from.get(id) ?? [])
          .filter(exists)
          .map((record) => [idOf(record), record]),
      );
    const before = select(known);
    const after = select(records(shop));
    for (const record of before.values()) known.delete(record.id);
    for (const record of after.values()) known.set(record.id, record);
    return [...new Map([...before, ...after])].flatMap(([id, record]): Event[] => {
      const old = before.get(id);
      const payload = view(record, shop);
      const type = old === undefined ? 'added' : after.has(id) ? 'updated' : 'deleted';
      const isSame = type === 'updated' && JSON.stringify(old && view(old, shop)) === JSON.stringify(payload);
      return isSame ? [] : [{ type, resource: name, id, payload }];
    });
  };
}

const SETTING_TABLES: readonly TableName[] = ['settings', 'spoolmanSettings', 'extraFields'];

/** Returns a function that gives the events for the settings that have changed since it was last called. */
function trackSettings(initial: Shop) {
  const known = new Map(SETTING_KEYS.map((key) => [key, getSetting(initial, key)]));
  return (shop: Shop): Event[] =>
    [...known].flatMap(([key, old]): Event[] => {
      const setting = getSetting(shop, key);
      if (setting.value === old.value && setting.is_set === old.is_set) return [];
      known.set(key, setting);
      return [
        {
          type: setting.is_set ? 'updated' : 'deleted',
          resource: 'setting',
          id: key,
          payload: { key, setting },
        },
      ];
    });
}
