/**
 * Creality's K1, K2 and Hi families on stock firmware, with or without a CFS. Creality documents no protocol.
 *
 * | What | Source |
 * |---|---|
 * | Start, `colorMatch`, upload, download, discovery, state and error codes | Creality Print; OrcaSlicer's `CrealityPrint.cpp` |
 * | What each `get` answers, `deleteprt` | The source of the firmware's web server (`CommondProc.cpp`) |
 * | Status, history, controls, heartbeat | pumpCurry/3dpmon and its capture of a K2 Pro; 3dg1luk43/ha_creality_ws |
 * | `boxsInfo`, `deviceState`, reading the map back | sairaph/creality-k2-mcp; jscottdouglas/creality-cfs-bridge; Tinman-FP/TinManX1 |
 */
import type { PrinterInfo } from '#shared/contract/printer-status.ts';
import { CREALITY_PORTS } from '#shared/drivers/creality.ts';
import {
  type Connect,
  type ConnectOptions,
  type Controls,
  type Driver,
  DriverError,
  STOCK_NOZZLE_UM,
} from '../driver.ts';
import { HttpClient, optionalJson } from '../http.ts';
import { withLifetime } from '../poller.ts';
import { Files } from './files.ts';
import { endedRuns, outcomeOf } from './history.ts';
import { Info, type Status } from './messages.ts';
import { Session } from './session.ts';
import { startPrint } from './start.ts';

/** Newer models report the code of their board. */
const MODELS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    F001: 'Ender-3 V3',
    F002: 'Ender-3 V3 Plus',
    F005: 'Ender-3 V3 KE',
    F018: 'Hi',
    F022: 'SPARKX i7',
    F008: 'K2 Plus',
    F012: 'K2 Pro',
    F016: 'K2 SE',
    F021: 'K2',
  }),
);

const INFO_TIMEOUT_MS = 3000;

export const connectCreality: Connect = (options) => withLifetime(options, open);

async function open(options: ConnectOptions): Promise<Driver> {
  const session = new Session(new URL(`ws://${hostFor(options.url, 'ws')}/`), options);
  await session.greeting();
  const { tracker } = session;
  const http = new HttpClient({ ...options, url: `http://${hostFor(options.url, 'http')}` });
  // Status and controls work without the web server.
  const askInfo = () => http.request('GET', '/info', { timeoutMs: INFO_TIMEOUT_MS }).catch(() => null);
  const response = await askInfo();
  const info = infoOf(tracker.status, response && optionalJson(response, Info));
  if (options.identity !== null && options.identity !== info.identity)
    throw new DriverError('identityChanged', info.name ?? '');
  const { trays } = await session.status();
  const files = new Files(session, http);
  const hasCamera = tracker.status.video !== 0;
  // The K2, and any firmware with WebRTC, serves no MJPEG.
  const hasMjpeg = hasCamera && tracker.status.webrtcSupport !== 1 && !/^K2(?! SE)/.test(info.model ?? '');
  return {
    info: { ...info, slots: trays.at(-1)?.slot ?? null },
    camera: hasMjpeg
      ? { kind: 'mjpeg', url: `http://${hostFor(options.url, 'camera')}/?action=stream` }
      : null,
    hasUnsupportedCamera: hasCamera && !hasMjpeg,
    controls: controlsOf(session),
    status: () => session.status(),
    recap: () => ({ ws: 'received', message: JSON.stringify(tracker.status) }),
    upload: (file) => files.upload(file),
    start: (request) => startPrint(session, files, info.model, request),
    // Only the list shows that a deletion has happened.
    get remove() {
      return session.listsFiles === false ? undefined : (name: string) => files.remove(name);
    },
    describeFile: (name) => files.describe(name),
    download: (name, signal) => files.download(name, signal),
    async findRun(name) {
      await Promise.all([session.readHistory(), session.status()]);
      const entry = tracker.history.findLast(({ filename }) => filename === name);
      if (entry === undefined) return null;
      const outcome = outcomeOf(entry, tracker);
      return outcome === 'interrupted' ? outcome : { outcome, filamentUsedMm: entry.usagematerial || null };
    },
    async listRuns(limit) {
      const [clock] = await Promise.all([askInfo(), session.readHistory(), session.status()]);
      return endedRuns(tracker, clock ?? { headers: {} }).slice(0, limit);
    },
  };
}

/** The host and port of one service. The address's own port is that of its scheme. */
function hostFor(address: string, service: keyof typeof CREALITY_PORTS): string {
  if (!URL.canParse(address)) throw new DriverError('unreachable');
  const { protocol, hostname, port, searchParams } = new URL(address);
  const given = Number(protocol === `${service}:` ? port : searchParams.get(service));
  if (given > 65_535) throw new DriverError('unreachable');
  return `${hostname}:${given || CREALITY_PORTS[service]}`;
}

/**
 * The MAC address differs between cable and Wi-Fi, so the identity is the host name, such as `K1C-34E2`, which the
 * factory derives from the board. It therefore vouches for a new MAC address, and that tells namesakes apart.
 */
function infoOf(status: Status, web: { mac: string | null; model: string | null } | null): PrinterInfo {
  const { hostname, deviceName, modelVersion } = status;
  const code = status.model ?? web?.model ?? null;
  const mac = web?.mac?.toUpperCase() ?? null;
  const versionOf = (part: string) =>
    new RegExp(`${part} sw ver: *([^;]+)`, 'i').exec(modelVersion ?? '')?.[1];
  return {
    identity: hostname ?? mac,
    fingerprint: null,
    marks: { name: hostname, board: hostname, macs: mac === null ? [] : [mac], instance: null },
    name: deviceName ?? hostname,
    maker: 'Creality',
    model: code && (MODELS.get(code) ?? code.replace(/^(CR-|Creality )/, '')),
    version: versionOf('printer') ?? versionOf('DWIN') ?? modelVersion,
    nozzleUm: STOCK_NOZZLE_UM,
    slots: null,
  };
}

function controlsOf(session: Session): Controls {
  /** A later answer shows that the commands have arrived. */
  async function send(...commands: object[]) {
    for (const command of commands) session.set(command);
    await session.status();
  }
  const { lightSw, maxBoxTemp } = session.tracker.status;
  const chamberOff = maxBoxTemp ? [{ boxTempControl: 0 }] : [];
  return {
    pause: () => send({ pause: 1 }),
    resume: () => send({ pause: 0 }),
    cancel: () => send({ stop: 1 }),
    'set-speed': ({ percent }) => send({ setFeedratePct: percent }),
    'cool-down': () => send({ nozzleTempControl: 0 }, { bedTempControl: { num: 0, val: 0 } }, ...chamberOff),
    'set-light': lightSw === null ? undefined : ({ on }) => send({ lightSw: on ? 1 : 0 }),
  };
}
