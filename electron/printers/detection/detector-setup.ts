/** Connects, tests and disconnects the failure detector, on any workstation. */
import { randomUUID } from 'node:crypto';
import { CAMERA_STALE_MS, type CameraView } from '#shared/contract/camera.ts';
import type {
  DetectorAction,
  DetectorConnection,
  DetectorResult,
  DetectorTest,
} from '#shared/contract/detector.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { detectorOf } from '#shared/domain/detector/schema.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import type { Secret } from '#shared/domain/secrets/schema.ts';
import { SECOND_MS } from '#shared/lib/time.ts';
import type { RequestHandlers } from '../../api/workstation-interface.ts';
import { connectedDetector, type DetectorPorts } from './connected-detector.ts';
import { DetectorError, scorePicture, SUSPICIOUS_SCORE } from './printguard.ts';

const CAMERA_WAIT_MS = 10 * SECOND_MS;
/** A PNG of one grey pixel, which tests the connection where no camera has a picture. */
const BLANK = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg==',
  'base64',
);

type SetupPorts = Omit<DetectorPorts, 'shop'> &
  Readonly<{
    shop: () => Pick<Shop, 'detectors' | 'printers'>;
    submit: (command: InternalCommand, author?: Author) => Promise<CommandResult>;
    /** See `SecretStore.commit`. */
    commitSecret: (
      name: string,
      value: string,
      submit: (secret: Secret) => Promise<CommandResult>,
    ) => Promise<CommandResult>;
    statuses: () => ReadonlyMap<string, Pick<PrinterStatus, 'camera' | 'state'>>;
    /** See `Cameras.view`. */
    viewCamera: (printer: string, waitMs: number) => CameraView | Promise<CameraView>;
  }>;

export class DetectorSetup {
  readonly #ports: SetupPorts;

  readonly handlers = {
    detector: (action, author, signal) => this.#manage(action, author, signal),
  } satisfies Partial<RequestHandlers>;

  constructor(ports: SetupPorts) {
    this.#ports = ports;
  }

  async #manage(request: DetectorAction, author?: Author, signal?: AbortSignal): Promise<DetectorResult> {
    if (request.action === 'test') return this.#test(request, signal ?? new AbortController().signal);
    if (request.action === 'read') return this.#done();
    const result = await (request.action === 'connect'
      ? this.#connect(request.connection, author)
      : this.#ports.submit({ type: 'detector.disconnect' }, author));
    return result.ok ? this.#done() : result;
  }

  #done() {
    const setting = detectorOf(this.#ports.shop());
    const detector = { url: setting?.url ?? null, hasToken: Boolean(setting?.secretName) };
    return { ok: true, detector } as const;
  }

  /** Each token gets a new name, so a reader can never pair it with an earlier address. */
  #connect({ url, token }: DetectorConnection, author?: Author): Promise<CommandResult> {
    const { submit, commitSecret } = this.#ports;
    const save = (secret: Secret | null) => submit({ type: 'detector.connect', url, secret }, author);
    return token === '' ? save(null) : commitSecret(`detector.${randomUUID()}`, token, save);
  }

  async #test(
    { connection, printer: id }: Extract<DetectorAction, { action: 'test' }>,
    signal: AbortSignal,
  ): Promise<DetectorResult> {
    const { shop, loopbackOnly } = this.#ports;
    if (id !== undefined && !shop().printers.has(id))
      return { ok: false, refusal: { code: 'notFound', params: { kind: 'printer', id } } };
    const printer = this.#printerWithCamera(id);
    const { frame, problem: cameraProblem } = await this.#look(printer);
    const test: DetectorTest = {
      problem: null,
      printer: printer ? { id: printer.id, name: printer.name } : null,
      cameraProblem,
      picture: frame && `data:${frame.type};base64,${Buffer.from(frame.bytes).toString('base64')}`,
      score: null,
      threshold: SUSPICIOUS_SCORE,
    };
    try {
      const detector = connection ? { ...connection, loopbackOnly } : await connectedDetector(this.#ports);
      if (detector === null) return { ...this.#done(), test: { ...test, problem: 'notConnected' } };
      const score = await scorePicture(detector, frame?.bytes ?? BLANK, signal);
      return { ...this.#done(), test: { ...test, score: frame && score } };
    } catch (cause) {
      if (!(cause instanceof DetectorError)) throw cause;
      return { ...this.#done(), test: { ...test, problem: cause.problem } };
    }
  }

  #printerWithCamera(chosen: string | undefined): Printer | undefined {
    const statuses = this.#ports.statuses();
    const printers = [...this.#ports.shop().printers.values()].filter(
      ({ id }) => statuses.get(id)?.camera && id === (chosen ?? id),
    );
    return printers.find(({ id }) => statuses.get(id)?.state === 'printing') ?? printers[0];
  }

  /** A camera keeps its last picture when it fails, and that must not pass for a working camera. */
  async #look(printer: Printer | undefined): Promise<CameraView> {
    if (printer === undefined) return { frame: null, problem: null };
    const { frame, problem } = await this.#ports.viewCamera(printer.id, CAMERA_WAIT_MS);
    if (problem === null && frame !== null && frame.ageMs <= CAMERA_STALE_MS) return { frame, problem };
    return { frame: null, problem: problem ?? { code: 'silent', detail: '' } };
  }
}
