/**
 * The driver for the Elegoo Centauri Carbon, which speaks SDCP 3. A command or payload that its firmware does not expect
 * can crash it in mid-print. Add none that Elegoo's own software does not send to stock firmware:
 *
 * - Elegoo's SDK (ELEGOO-3D/elegoo-link): the search, the upload, the state codes, and commands 0, 1, 128–131 and 324.
 * - The stock firmware's web page (`firmware/resources/e100/www` in elegooofficial/CentauriCarbon): commands 259, 320,
 *   321 and 386, downloads, and requests without an id.
 * - OrcaSlicer's `ElegooLink.cpp`: the wait between an upload and a start.
 * - bjan/pycentauri and danielcherubini/elegoo-homeassistant: how real printers answer.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { PrinterProblemCode } from '#shared/domain/printers/connection-schema.ts';
import { SDCP_START_OPTIONS } from '#shared/drivers/elegoo-sdcp.ts';
import { resolveStartOptions } from '#shared/drivers/start-options.ts';
import { networkError } from '../address.ts';
import {
  type CameraSource,
  type Connect,
  type ConnectOptions,
  type Driver,
  DriverError,
  type StartRequest,
  type Upload,
  STOCK_NOZZLE_UM,
} from '../driver.ts';
import { withLifetime } from '../poller.ts';
import { receiving } from '../reception.ts';
import { slotMap } from './canvas.ts';
import { isOtherModel } from './discovery.ts';
import { Files } from './files.ts';
import { readHistory } from './history.ts';
import type { Frame } from './messages.ts';
import { Reader } from './reader.ts';
import { CMD, Session } from './session.ts';

const MAX_CHECK_MS = 120_000;
/** Each connection that is closed keeps one of the camera's few places for a while. */
const CAMERA_LINGER_MS = 600_000;
const MD5_FAILED = 1;
const REFUSALS: Partial<Record<number, PrinterProblemCode>> = { 1: 'busy', 2: 'fileMissing' };
const ACK_TEXTS: Partial<Record<number, string>> = { 3: 'MD5 check failed', 4: 'File read failed' };

/** @param settleMs how long the printer is given to close an uploaded file */
export const sdcpConnector =
  (settleMs: number): Connect =>
  (options) =>
    withLifetime(options, (scoped) => open(scoped, settleMs));

export const connectElegooSdcp = sdcpConnector(1000);

async function open(options: ConnectOptions, settleMs: number): Promise<Driver> {
  const session = new Session(options);
  await session.open();
  const attributes = await session.read('attributes');
  const identity = attributes.MainboardID ?? session.id;
  if (options.identity !== null && identity !== options.identity) throw new DriverError('identityChanged');
  const model = attributes.MachineName?.replace(/^elegoo /i, '') ?? null;
  if (isOtherModel(model)) throw new DriverError('unsupportedModel', model ?? '');
  const files = new Files(session, options);
  const reader = new Reader(session, options);
  const first = await reader.status();

  async function command(cmd: number, data?: object) {
    const { Ack } = (await session.request(cmd, data)).reply;
    if (Ack === null) throw new DriverError('badResponse');
    const code = cmd === CMD.start ? REFUSALS[Ack] : undefined;
    if (Ack !== 0) throw new DriverError(code ?? 'refused', code ? '' : (ACK_TEXTS[Ack] ?? `Ack ${Ack}`));
    reader.refresh();
  }

  /** The printer compares the MD5 after it has accepted the last piece, and speaks up only if that differs. */
  async function upload(file: Upload) {
    const errors = new Set<number | null>();
    const note = ({ error }: Frame) => errors.add(error);
    session.on('frame', note);
    try {
      await receiving(options.reception, () => files.send(file));
      const deadline = performance.now() + MAX_CHECK_MS;
      do {
        if (performance.now() > deadline) throw new DriverError('timeout');
        await sleep(settleMs, undefined, { signal: file.signal });
        await reader.status();
      } while (reader.isCheckingFile);
    } catch (error) {
      throw networkError(error);
    } finally {
      session.off('frame', note);
    }
    errors.delete(null);
    if (errors.size > 0) throw new DriverError(errors.has(MD5_FAILED) ? 'fileDiffers' : 'unsupportedFile');
  }

  async function start({ name, trays, options: choices, ensureInTime }: StartRequest) {
    const report = await reader.status().catch(() => null);
    if (report?.state !== 'idle') throw new DriverError(report === null ? 'notReady' : 'busy');
    const { bedLevelling, plateSide, timelapse } = resolveStartOptions(SDCP_START_OPTIONS, model, choices);
    const data = {
      Filename: name,
      StartLayer: 0,
      Calibration_switch: Number(bedLevelling === 'on'),
      PrintPlatformType: Number(plateSide === 'printer' ? reader.isPlateSmooth : plateSide === 'smooth'),
      Tlp_Switch: Number(timelapse === 'on'),
      slot_map: slotMap(trays, report.toolMapping === 'mapped' ? report.trays : null),
    };
    ensureInTime?.();
    await command(CMD.start, data);
  }

  /** Leaves out the current print. After a power cut, the printer shows neither a print nor a result. */
  async function endedRuns(limit?: number) {
    const runs = await readHistory(session, limit && limit + 1);
    if (runs[0]?.outcome !== 'interrupted') return runs.slice(0, limit);
    const { state, file, outcome } = await reader.status();
    return runs.slice(state === 'idle' && file === null && outcome === null ? 0 : 1).slice(0, limit);
  }

  return {
    info: {
      identity,
      fingerprint: null,
      name: attributes.Name,
      maker: 'Elegoo',
      model,
      version: attributes.FirmwareVersion,
      nozzleUm: STOCK_NOZZLE_UM,
      slots: first.trays.at(-1)?.slot ?? null,
    },
    camera: attributes.CameraStatus === 0 ? null : cameraOf(session, new URL(options.url)),
    status: () => reader.status(),
    upload,
    start,
    controls: {
      pause: () => command(CMD.pause),
      resume: () => command(CMD.resume),
      cancel: () => command(CMD.cancel),
    },
    async remove(name) {
      const { file, outcome } = await reader.status();
      if (file === name && outcome === null) throw new DriverError('busy');
      await files.remove(name, options.signal);
    },
    findRun: async (name) => {
      const run = (await endedRuns()).findLast(({ file }) => file === name);
      if (run === undefined) return null;
      const { outcome, fault } = run;
      return outcome === 'interrupted' ? outcome : { outcome, filamentUsedMm: null, ...(fault && { fault }) };
    },
    listRuns: endedRuns,
    // One process prints and serves files, and the printer's own page offers a download only between prints.
    async download(name, signal) {
      if ((await reader.status()).state !== 'idle') throw new DriverError('busy');
      return files.download(name, signal);
    },
  };
}

function cameraOf(session: Session, { hostname, searchParams }: URL): CameraSource {
  let enabling: Promise<unknown> | undefined;
  return {
    kind: 'mjpeg',
    url: `http://${hostname}:${searchParams.get('camera') ?? 3031}/video`,
    lingerMs: CAMERA_LINGER_MS,
    // The printer counts each request as a viewer.
    switchOn: () => (enabling ??= session.request(CMD.camera, { Enable: 1 })),
  };
}
