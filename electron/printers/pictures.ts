/** A printer's live pictures and its prints' photos, on any workstation. */
import type { CameraSize } from '#shared/contract/camera.ts';
import type { PhotoOf, Picture } from '#shared/contract/print-files.ts';
import type { Print } from '#shared/domain/model.ts';
import { sleep } from '../platform/deadline.ts';
import type { Logger } from '../platform/logging/logger.ts';
import { type DialerPorts, readKey } from './connection/dialer.ts';
import { networkError } from './drivers/address.ts';
import { toPicture } from './drivers/picture.ts';
import type { Holders } from './ownership/holders.ts';
import { type PhotoPorts, Photos } from './photos/photos.ts';
import { toProblem } from './connection/supervisor.ts';
import { type CameraRoute, Cameras } from './cameras/cameras.ts';
import { CameraMessage } from './cameras/messages.ts';

export type PicturePorts = DialerPorts &
  Pick<PhotoPorts, 'shop' | 'channel' | 'submit'> &
  Readonly<{
    self: string;
    photos: PhotoPorts['store'];
    /** Finds a print by id, in the archive too. */
    findPrint: (id: string) => Print | undefined;
    clock: Readonly<{ now: () => number }>;
    log: Logger;
  }>;

export class Pictures {
  readonly #ports: PicturePorts;
  readonly #holders: Holders;
  readonly #cameras: Cameras;
  readonly #photos: Photos;

  constructor(ports: PicturePorts, holders: Holders) {
    this.#ports = ports;
    this.#holders = holders;
    this.#cameras = new Cameras({
      route: (id) => this.#cameraRoute(id),
      send: ports.channel.defineMessage('camera', CameraMessage, (...args) => this.#cameras.receive(...args))
        .sendBulk,
      loopbackOnly: ports.loopbackOnly,
      onError: (printer, cause) =>
        ports.log.warn({ printer, problem: toProblem(networkError(cause)) }, 'Could not read a camera.'),
    });
    this.#photos = new Photos({
      ...ports,
      store: ports.photos,
      now: () => ports.clock.now(),
      readsCamera: (id) => 'source' in (this.#cameraRoute(id) ?? {}),
      capture: (...args) => this.#cameras.capture(...args),
      onError: (err) => ports.log.warn({ err }, 'Could not keep the photo of a print.'),
    });
  }

  /** Call whenever a print's record changes. */
  changed(print: Print): void {
    this.#photos.changed(print);
  }

  /** See `Photos.follow`. */
  follow(print: Print, shareLeft: number): void {
    this.#photos.follow(print, shareLeft);
  }

  stop(): void {
    this.#cameras.stop();
  }

  /** See `Cameras.sample`. */
  sample(id: string, waitMs: number) {
    return this.#cameras.sample(id, waitMs);
  }

  isDark(picture: Picture) {
    return this.#cameras.isDark(picture);
  }

  /** See `Photos.keepForAlarm`. */
  keepAlarmPhoto(print: string, picture: Picture) {
    return this.#photos.keepForAlarm(print, picture);
  }

  camera(id: string, size: CameraSize, waitMs: number) {
    return this.#cameras.view(id, size, waitMs);
  }

  /**
   * A picture for a notification: the photo of `print` if it has one, or else what the printer's camera sees now. Resolves
   * within `waitMs`, with null if there is none by then. It needs no majority, and never rejects.
   */
  picture(
    { printer, print, of }: Readonly<{ printer: string; print?: string | null | undefined; of?: PhotoOf }>,
    waitMs: number,
  ): Promise<Picture | null> {
    const find = async () =>
      (print ? await this.printPhoto(print, of) : null) ?? this.#cameras.capture(printer, waitMs);
    return Promise.race([find(), sleep(waitMs)]);
  }

  async printPhoto(id: string, of?: PhotoOf) {
    const print = this.#ports.findPrint(id);
    const bytes = print && (await this.#photos.read(print, of));
    return bytes ? toPicture(bytes) : null;
  }

  #cameraRoute(id: string): CameraRoute | null {
    const connection = this.#holders.records.get(id);
    const [node, reading] = this.#holders.bestReading(id) ?? [];
    if (connection === undefined || node === undefined || !reading?.camera) return null;
    const { url, cameraUrl, cameraSecretName, cameraPathSecretNames = [], revision } = connection;
    const key = `${node} ${revision}`;
    if (node !== this.#ports.self) return { key, peer: node };
    if (cameraUrl !== null) {
      const readLogin = () => readKey(this.#ports, { secretName: cameraSecretName });
      const readPath = async () =>
        (
          await Promise.all(cameraPathSecretNames.map((secretName) => readKey(this.#ports, { secretName })))
        ).join('');
      const source = { kind: 'snapshot', url: cameraUrl } as const;
      return { key, source, configuredUrl: cameraUrl, readPath, ...(cameraSecretName && { readLogin }) };
    }
    const driver = this.#holders.connections.get(id)?.session?.driver;
    return driver?.camera ? { key: driver, source: driver.camera, configuredUrl: url } : null;
  }
}
