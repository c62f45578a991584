/** Opens connections to printers. This is the only place that reads their stored keys. */
import type { ConnectionInput, ConnectionTest } from '#shared/contract/printer-control.ts';
import { OFFLINE_REPORT, PrinterInfo, PrinterReport } from '#shared/contract/printer-status.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import { mergeMarks, recognise } from '#shared/domain/printers/identity.ts';
import { type Marks, NO_MARKS } from '#shared/domain/machines/schema.ts';
import { normaliseAddress } from '#shared/drivers/address.ts';
import { DriverError } from '../drivers/driver.ts';
import type { Drivers } from '../drivers/drivers.ts';
import { type DuplicatePorts, findDuplicate } from './duplicates.ts';
import { checkReport, type Dial, toProblem } from './supervisor.ts';

export type DialerPorts = DuplicatePorts &
  Readonly<{
    shop: () => Pick<Shop, 'printers'>;
    drivers: Drivers;
    /** Must look the secret up before its first `await`, so that it matches the address that was read with it. */
    readSecret: (name: string) => Promise<string | null>;
    loopbackOnly: boolean;
  }>;

export type Pins = Pick<Connection, 'identity' | 'fingerprint'>;
export const UNPINNED: Pins = { identity: null, fingerprint: null };

type Target = Pins &
  Pick<Connection, 'kind' | 'url'> &
  Readonly<{
    secret: string;
    /** What tells the printer from others that lack a unique id. Null until the printer has described itself. */
    marks: Marks | null;
  }>;

const pinnedMarks = ({ identified, identity, marks }: Connection) =>
  identified || identity !== null ? marks : null;

/**
 * Connects with the printer's stored settings.
 * @param seen the identity and fingerprint that the printer has reported, used until they are recorded
 */
export function dialPrinter(ports: DialerPorts, id: string, seen = UNPINNED): Dial {
  return async (options) => {
    const stored = ports.shop().printers.get(id)?.connection;
    if (!stored) throw new DriverError('notConnected');
    const target = {
      kind: stored.kind,
      url: stored.url,
      identity: stored.identity ?? seen.identity,
      fingerprint: stored.fingerprint ?? seen.fingerprint,
      marks: pinnedMarks(stored),
      secret: await readKey(ports, stored),
    };
    return open(ports, id, target, options);
  };
}

/**
 * Connects with settings that a person has typed. The stored key and pins of printer `id` are used at its stored
 * address, and at a new address on the conditions of `dialMoved`.
 */
export function dialInput(ports: DialerPorts, input: ConnectionInput, id?: string): Dial {
  return async (options) => {
    const { kind, url, serial, secret: typed } = applyManifest(ports, input);
    if (url === null) throw new DriverError('unreachable');
    const current = id === undefined ? null : ports.shop().printers.get(id)?.connection;
    if (
      id !== undefined &&
      current &&
      (input.samePrinter || current.secretName !== null) &&
      mustProve(current, { ...input, url, serial, secret: typed })
    )
      return dialMoved(ports, id, url, typed)(options);
    const stored = current?.kind === kind && current.url === url ? current : null;
    const isSame = stored !== null && !input.retrust && (serial ?? stored.identity) === stored.identity;
    const { identity, fingerprint } = isSame ? stored : { ...UNPINNED, identity: serial };
    const secret = typed ?? (stored === null ? '' : await readKey(ports, stored));
    const marks = isSame ? pinnedMarks(stored) : null;
    return open(ports, id, { kind, url, identity, fingerprint, marks, secret }, options);
  };
}

/**
 * Whether a printer can show who it is before it gets a key. Drivers check a pinned certificate before they send
 * anything. Digest authentication will not do: an impostor could pass our answer on, or guess the password from it.
 */
export const canProve = (connection: Connection): boolean =>
  connection.fingerprint !== null || (connection.secretName === null && isRecognisable(connection));

const isRecognisable = ({ identity, lookalikes }: Connection) => identity !== null && lookalikes.length === 0;

type Entered = Pick<ConnectionInput, 'kind' | 'url' | 'serial' | 'secret' | 'retrust' | 'samePrinter'>;

/** Whether the input moves a printer to a new address, where it must prove its identity. `url` must be normalised. */
export function mustProve(stored: Connection, input: Entered): boolean {
  const { kind, url, serial, secret, retrust, samePrinter } = input;
  if (kind !== stored.kind || url === stored.url || retrust) return false;
  if ((serial ?? stored.identity) !== stored.identity) return false;
  if (secret === undefined) return samePrinter === true || canProve(stored);
  return samePrinter === true && isRecognisable(stored);
}

/**
 * Connects to printer `id` at another address, and refuses any other printer. The stored key is sent only if `canProve`
 * holds.
 */
export function dialMoved(ports: DialerPorts, id: string, url: string, typed?: string): Dial {
  return async (options) => {
    const stored = ports.shop().printers.get(id)?.connection;
    if (!stored) throw new DriverError('notConnected');
    if (typed === undefined && !canProve(stored)) throw new DriverError('keyMissing');
    const { kind, identity, fingerprint, marks } = stored;
    const secret = typed ?? (await readKey(ports, stored));
    return open(ports, id, { kind, url, identity, fingerprint, marks, secret }, options);
  };
}

/**
 * Applies the driver's manifest to the input: adds its traits, drops the fields that the driver lacks, and normalises
 * `url` (to null if it is invalid).
 */
export function applyManifest(ports: DialerPorts, input: ConnectionInput) {
  const { address, fields, traits } = requireDriver(ports, input.kind).manifest;
  return {
    ...input,
    traits,
    url: normaliseAddress(address, input.url),
    serial: (fields.serial && input.serial) || null,
    secret: fields.secret && (input.secret ?? undefined),
  };
}

function requireDriver({ drivers }: DialerPorts, kind: string) {
  const driver = drivers.get(kind);
  if (driver === undefined) throw new DriverError('noDriver', kind);
  return driver;
}

/** Connects once and disconnects. Never rejects. */
export async function tryConnection(dial: Dial, signal: AbortSignal): Promise<ConnectionTest> {
  const attempt = new AbortController();
  const abort = () => attempt.abort();
  signal.addEventListener('abort', abort);
  try {
    signal.throwIfAborted();
    let report: PrinterReport | undefined = OFFLINE_REPORT;
    const { info } = await dial({
      signal: attempt.signal,
      onReport: (next) => (report = checkReport(next)),
      onAlive: () => undefined,
      onLost: abort,
    });
    return { ok: true, info: PrinterInfo.parse(info), report: PrinterReport.parse(report) };
  } catch (cause) {
    return { ok: false, problem: toProblem(cause) };
  } finally {
    signal.removeEventListener('abort', abort);
    abort();
  }
}

export async function readKey(
  { readSecret }: DialerPorts,
  { secretName }: Pick<Connection, 'secretName'>,
): Promise<string> {
  const key = secretName === null ? '' : await readSecret(secretName).catch(() => null);
  if (key === null) throw new DriverError('keyMissing');
  return key;
}

async function open(
  ports: DialerPorts,
  id: string | undefined,
  { kind, marks, ...target }: Target,
  options: Parameters<Dial>[0],
) {
  options.signal.throwIfAborted();
  const { connect, manifest } = requireDriver(ports, kind);
  const driver = await connect({ ...target, ...options, loopbackOnly: ports.loopbackOnly });
  const { traits } = manifest;
  const reported = { identity: driver.info.identity, marks: driver.info.marks ?? NO_MARKS };
  const { printers } = ports.shop();
  if (marks !== null && (reported.identity === null || !traits.uniqueIdentity)) {
    const others = [...printers.values()].flatMap(({ id: other, connection }) =>
      other !== id && connection?.kind === kind && connection.identified ? connection : [],
    );
    const verdict = recognise({ identity: target.identity, marks }, reported, others);
    // A server may learn its name only from firmware that is still starting.
    if (verdict === 'unclear' && reported.marks.name === null) throw new DriverError('notReady');
    if (verdict !== 'same') throw new DriverError('identityChanged', reported.marks.name ?? '');
  }
  const answer = {
    ...reported,
    kind,
    traits,
    url: target.url,
    marks: mergeMarks(marks ?? NO_MARKS, reported.marks),
  };
  const duplicate = await findDuplicate(ports, [...printers.values()], printers.get(id), answer);
  if (duplicate) throw new DriverError('duplicate', duplicate.name);
  return driver;
}
