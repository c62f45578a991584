/** What Moonraker knows apart from Klipper. All of it is optional, so a failure to read it is not an error. */
import type { z } from 'zod';
import type { Storage } from '#shared/contract/printer-status.ts';
import type { KnownCommands } from '#shared/domain/ejection/schema.ts';
import { type HttpClient, optionalJson } from '../http.ts';
import type { ConsoleLine } from './console.ts';
import {
  Directory,
  GcodeStore,
  type PowerConfig,
  PowerDevice,
  PowerDevices,
  ServerConfig,
} from './messages.ts';
import { type Supply, printerSwitches, supplyOf } from './power.ts';

/** The free space comes only with a list of all files, so it is read rarely. */
const STORAGE_MS = 60_000;
/** Nothing is uploaded during a print, and Moonraker tells when its files change. */
const PRINTING_STORAGE_MS = 10 * STORAGE_MS;
const MAX_BYTES = 8 * 1024 * 1024;

/** `toLocal` turns Moonraker's epoch seconds into monotonic ms. */
export type StoredConsole = Readonly<{ lines: readonly ConsoleLine[]; toLocal: (seconds: number) => number }>;

export class Host {
  storage: Storage | null = null;
  /** Klipper's commands as of its last start. Undefined unless it was ready then. */
  commands: KnownCommands | undefined;
  /** When the printer's supply was last seen to come on, in monotonic ms. */
  switchedOnAt = -Infinity;
  /** When the host or Klipper last started before this connection, in monotonic ms. */
  startedAt = -Infinity;
  readonly #http: HttpClient;
  #storageAt = -Infinity;
  /** Moonraker's power devices. Null, like `#config`, until they have been read. */
  #devices: PowerDevice[] | null = null;
  #config: PowerConfig | null = null;
  #supply: Supply = 'unknown';
  #isAsking = false;

  constructor(http: HttpClient) {
    this.#http = http;
  }

  get supply(): Supply {
    return this.#supply;
  }

  /** Whether Moonraker can tell if the printer has power. */
  get hasSwitch(): boolean {
    return printerSwitches(this.#devices ?? [], this.#config ?? {}).length > 0;
  }

  /** Takes the parameter of `notify_power_changed`. */
  notePower(param: unknown): void {
    const changed = PowerDevice.safeParse(param).data;
    const others = (this.#devices ?? []).filter(({ device }) => device !== changed?.device);
    if (changed) this.#setDevices([...others, changed]);
  }

  noteFileChange(): void {
    this.#storageAt = -Infinity;
  }

  /** Reads what may have changed. Devices are read again only while Klipper is down, or one seems to be off. */
  async refresh(isKlipperReady: boolean, isPrinting: boolean): Promise<void> {
    const isDoubtful = this.#devices === null || !isKlipperReady || this.supply === 'off';
    await Promise.all([
      isDoubtful && this.#readPower(),
      this.#readStorage(isPrinting ? PRINTING_STORAGE_MS : STORAGE_MS),
    ]);
    if (isKlipperReady && this.supply === 'off') void this.#askSwitches();
  }

  async readConsole(): Promise<StoredConsole> {
    const response = await this.#request('/server/gcode_store');
    // The host's clock may be far from ours. The header is rounded down to a second.
    const offset = performance.now() - (Date.parse(response?.headers.date ?? '') + 500 || Date.now());
    const toLocal = (seconds: number) => seconds * 1000 + offset;
    const entries = (response && optionalJson(response, GcodeStore))?.gcode_store ?? [];
    const lines = entries.map(({ message, type, time }) => ({
      text: message,
      isCommand: type === 'command',
      at: toLocal(time),
    }));
    return { lines, toLocal };
  }

  #setDevices(devices: PowerDevice[]): void {
    const before = this.supply;
    this.#devices = devices;
    this.#supply = supplyOf(devices, this.#config ?? {});
    if (before !== 'unknown' && this.supply === 'unknown') this.switchedOnAt = performance.now();
  }

  async #readPower(): Promise<void> {
    const known = this.#devices;
    const list = await this.#get('/machine/device_power/devices', PowerDevices);
    // A change that was pushed meanwhile is newer.
    if (this.#devices === known || known === null) this.#setDevices(list?.devices ?? known ?? []);
    if (!this.#devices?.length || this.#config !== null) return;
    this.#config = (await this.#get('/server/config', ServerConfig))?.config ?? {};
    this.#supply = supplyOf(this.#devices, this.#config);
  }

  /** Moonraker does not notice a plug that was switched on by hand until it is asked. It then pushes the change. */
  async #askSwitches(): Promise<void> {
    if (this.#isAsking) return;
    this.#isAsking = true;
    for (const { device } of printerSwitches(this.#devices ?? [], this.#config ?? {}))
      await this.#request(`/machine/device_power/device?device=${encodeURIComponent(device)}`);
    this.#isAsking = false;
  }

  async #readStorage(maxAgeMs: number): Promise<void> {
    if (performance.now() - this.#storageAt < maxAgeMs) return;
    this.#storageAt = performance.now();
    const directory = await this.#get('/server/files/directory?path=gcodes', Directory);
    this.storage = directory && { state: 'ready', freeBytes: directory.disk_usage.free };
  }

  async #get<T>(path: string, schema: z.ZodType<T>): Promise<T | null> {
    const response = await this.#request(path);
    return response && optionalJson(response, schema);
  }

  #request(path: string) {
    return this.#http.request('GET', path, { maxBytes: MAX_BYTES }).catch(() => null);
  }
}
