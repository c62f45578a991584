/** Starts and stops a LAN server, as saved in the data directory or overridden by `--lan-http`. */
import { join } from 'node:path';
import { z } from 'zod';
import type { HealthWarning } from '#shared/contract/health.ts';
import {
  LanChange,
  type LanError,
  type LanListener,
  type LanResult,
  type LanStatus,
} from '#shared/contract/lan.ts';
import { LISTENERS } from '#shared/contract/network.ts';
import { thrownToReport } from '#shared/contract/system-errors.ts';
import type { LanAddress } from './config/lan-address.ts';
import { ListenAddressError, probeLanAddress } from './config/listen-addresses.ts';
import type { LanServer } from '../http/lan/server.ts';
import { ListenError } from '../http/listen-errors.ts';
import type { Logger } from '../platform/logging/logger.ts';
import { parseChecksummed, withChecksum } from '../cluster/storage/checksum.ts';
import { errorCode } from '../platform/fs-errors.ts';
import { readTextFile, SECRET_MODE, writeAtomically } from '../platform/files.ts';

const SERVERS = {
  tablets: { file: 'lan.json', name: 'LAN access' },
  integrations: { file: 'lan-integrations.json', name: 'Network access for slicers and Spoolman clients' },
} as const;

const FORMAT = 1;
const SavedSetting = z.object({ format: z.literal(FORMAT), ...LanChange.required().shape });
type Setting = Readonly<{ enabled: boolean; port: number }>;

/**
 * Checks the address from `--lan-http` before any shop is created. If `optional`, a failure becomes a health warning;
 * otherwise rejects with ListenAddressError.
 */
export async function probeLanOverride(
  requested: LanAddress | null,
  optional: boolean,
): Promise<Readonly<{ override: LanAddress | null; warnings: readonly HealthWarning[] }>> {
  try {
    return { override: requested && (await probeLanAddress(requested)), warnings: [] };
  } catch (cause) {
    if (!optional || !(cause instanceof ListenAddressError)) throw cause;
    return { override: requested, warnings: [serverOffWarning('lanUnavailable', cause)] };
  }
}

export function serverOffWarning(code: 'httpUnavailable' | 'lanUnavailable', cause: unknown): HealthWarning {
  const { message, reason } = thrownToReport(cause);
  return { code, reason: message, error: reason };
}

export type LanAccessOptions = Readonly<{
  listener: LanListener;
  directory: string;
  /** Replaces the saved setting for this run. */
  override: LanAddress | null;
  listen: (address: LanAddress) => Promise<LanServer>;
  log: Logger;
}>;

/** Operations run one at a time, in the order of the calls. */
export class LanAccess {
  readonly #options: LanAccessOptions;
  readonly #path: string;
  readonly #name: string;
  #setting: Setting;
  #server: LanServer | null = null;
  /** Why the server did not start at startup. Cleared once a setting has been applied. */
  #error: LanError | null = null;
  #isStopped = false;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(options: LanAccessOptions) {
    this.#options = options;
    const { file, name } = SERVERS[options.listener];
    this.#path = join(options.directory, file);
    this.#name = name;
    this.#setting = { enabled: false, port: LISTENERS[options.listener].port };
  }

  /** A busy port must not keep the workstation from starting, so it is reported in the status instead. */
  start(): Promise<void> {
    return this.#enqueue(async () => {
      const { override } = this.#options;
      this.#setting = override === null ? await this.#load() : { enabled: true, port: override.port };
      if (!this.#setting.enabled) return;
      const started = await this.#listen(this.#setting.port);
      if ('code' in started) this.#error = started;
      else await this.#replaceServer(started);
    });
  }

  readonly control = (change?: LanChange): Promise<LanResult> =>
    this.#enqueue(async (): Promise<LanResult> => {
      const error = change && (await this.#apply({ ...change, port: change.port ?? this.#setting.port }));
      return error ? { ok: false, error } : { ok: true, status: this.#status() };
    });

  /** Stops the server without changing the saved setting. */
  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#enqueue(async () => this.#server?.close());
  }

  #status(): LanStatus {
    const { enabled, port } = this.#setting;
    const overridden = this.#options.override !== null;
    return { enabled, port, overridden, endpoint: this.#server?.endpoint() ?? null, error: this.#error };
  }

  /** Applies a new setting. The old server runs until the new one listens and the setting is saved. */
  async #apply({ enabled, port }: Setting): Promise<LanError | null> {
    if (enabled && this.#server?.port === port) return null;
    if (this.#options.override !== null) return { code: 'overridden', port };
    if (this.#isStopped) return { code: 'cannotStart', port };
    const next = enabled ? await this.#listen(port) : null;
    if (next !== null && 'code' in next) return next;
    try {
      await writeAtomically(
        this.#path,
        JSON.stringify(withChecksum({ format: FORMAT, enabled, port })),
        SECRET_MODE,
      );
    } catch (cause) {
      this.#options.log.warn({ err: cause }, 'Could not save the LAN setting.');
      await next?.close();
      return { code: 'notSaved', port };
    }
    this.#setting = { enabled, port };
    await this.#replaceServer(next);
    return null;
  }

  async #listen(port: number): Promise<LanServer | LanError> {
    const { override, listen, log } = this.#options;
    try {
      return await listen({ host: override?.host ?? null, port });
    } catch (cause) {
      log.warn({ err: cause }, 'Could not start LAN access.');
      const code = cause instanceof ListenError ? errorCode(cause.cause) : null;
      if (code === 'EADDRINUSE') return { code: 'portInUse', port };
      return { code: code === 'EACCES' ? 'portNotAllowed' : 'cannotStart', port };
    }
  }

  async #replaceServer(next: LanServer | null): Promise<void> {
    const previous = this.#server;
    this.#server = next;
    this.#error = null;
    await previous?.close();
    const endpoint = next?.endpoint();
    const certificate = endpoint?.fingerprint ? `; SHA-256 of the certificate: ${endpoint.fingerprint}` : '';
    this.#options.log.info(
      endpoint === undefined
        ? `${this.#name} is off.`
        : `${this.#name} is on at ${endpoint.origins.join(', ')}${certificate}.`,
    );
  }

  async #load(): Promise<Setting> {
    const text = await readTextFile(this.#path).catch(() => '');
    if (text === null) return this.#setting;
    const saved = SavedSetting.safeParse(parseChecksummed(text)).data;
    if (saved === undefined) this.#options.log.warn(`Cannot read ${this.#path}, so LAN access is off.`);
    return saved ?? this.#setting;
  }

  #enqueue<T>(operation: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(operation);
    this.#queue = result.catch(() => undefined);
    return result;
  }
}
