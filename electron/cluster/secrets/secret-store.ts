/** Encrypts and decrypts secrets, and exchanges the shop key with peers. See docs/development/security.md#secrets. */
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { SHOP_KEY_MISSING, shopKeyId } from '#shared/domain/secrets/handlers.ts';
import { KeyId, type Secret } from '#shared/domain/secrets/schema.ts';
import { type ChangeBatch, type RequestHandlers, Unavailable } from '../../api/workstation-interface.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { decrypt, KEY_BYTES } from '../../platform/aes-gcm.ts';
import type { Channel } from '../transport/channel.ts';
import { type KeyFiles, keyIdOf, sealSecret } from './key-files.ts';
import type { PlugSettings } from '#shared/domain/power/handlers.ts';
import type { ConnectionSettings } from '#shared/domain/printers/connection-handlers.ts';

const PEER_TIMEOUT_MS = 3_000;
/** How often to ask for a missing key, in case a message was lost. */
const SYNC_MS = 5_000;

const Key = z.custom<Uint8Array>((key) => key instanceof Uint8Array && key.length === KEY_BYTES);

type Seal = (name: string, value: string) => Secret;

export type SecretPorts = Readonly<{
  keys: KeyFiles;
  secrets: () => ReadonlyMap<string, Secret>;
  submit: (command: InternalCommand, author?: Author) => Promise<CommandResult>;
  barrier: () => Promise<void>;
  channel: Channel;
  log: Logger;
  peerTimeoutMs?: number;
}>;

export class SecretStore {
  readonly #ports: SecretPorts;
  readonly #getFrom: (peer: string, id: string) => Promise<Uint8Array | null>;
  /** Resolves once the key is on the peer's disk. */
  readonly #storeOn: (peer: string, key: Uint8Array) => Promise<null>;
  /** A new key that the log has not decided on. Concurrent writes and retries share it. */
  #candidate: Uint8Array | undefined;
  #timer: NodeJS.Timeout | undefined;
  #stopped = false;
  #isResealing = false;

  readonly handlers = {
    setSecret: ({ name, value }, author) => this.set(name, value, author),
  } satisfies Partial<RequestHandlers>;

  constructor(ports: SecretPorts) {
    this.#ports = ports;
    const { channel, keys, peerTimeoutMs: timeoutMs = PEER_TIMEOUT_MS } = ports;
    this.#getFrom = channel.defineRequest(
      'get',
      { params: KeyId, result: Key.nullable(), timeoutMs },
      (_from, id) => keys.get(id),
    );
    this.#storeOn = channel.defineRequest(
      'store',
      { params: Key, result: z.null(), timeoutMs },
      (_from, key) => this.#save(key).then(() => null),
    );
  }

  start(): void {
    this.#timer = setInterval(() => this.#sync(), SYNC_MS).unref();
    this.#sync();
  }

  changed({ changes }: ChangeBatch): void {
    if (changes.some(({ table }) => table === 'secrets')) this.#sync();
  }

  reset(): void {
    this.#sync();
  }

  peerConnected(): void {
    this.#sync();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    clearInterval(this.#timer);
    this.#ports.channel.close();
    await this.#ports.keys.flush();
  }

  /**
   * Decrypts a secret from the local replica, so it also works while the shop is read-only. This is for printer drivers
   * and the like: never pass it, or its result, to anything that answers clients.
   * @returns null if there is no such secret
   * @throws Unavailable if no reachable workstation has the shop key
   */
  async read(name: string): Promise<string | null> {
    const secret = this.#ports.secrets().get(name);
    if (secret === undefined) return null;
    const key = await this.obtainKey(secret.keyId);
    if (key === null) throw new Unavailable('No reachable workstation has the shop key.');
    return decrypt(key, secret.ciphertext, name).toString();
  }

  /** Answers the request `setSecret`. */
  set(name: string, value: string, author?: Author): Promise<CommandResult> {
    return this.commit(name, value, (secret) =>
      this.#ports.submit({ type: 'secret.set', ...secret }, author),
    );
  }

  /**
   * Saves a printer's connection, its key and its camera's login and query in one command. An empty key or login removes
   * the stored one. Each gets a new name, so a reader can never pair it with another revision's address.
   */
  async setConnection(
    {
      secret,
      cameraLogin,
      cameraPath,
      ...settings
    }: ConnectionSettings & Partial<Record<'secret' | 'cameraLogin' | 'cameraPath', string | undefined>>,
    author?: Author,
  ): Promise<CommandResult> {
    const command = { ...settings, type: 'printer.connect' } as const;
    const submit = (seal?: Seal) => {
      const sealed = (value: string) =>
        value && seal ? seal(`printer.${randomBytes(12).toString('hex')}`, value) : null;
      return this.#ports.submit(
        {
          ...command,
          ...(secret !== undefined && { secret: sealed(secret) }),
          ...(cameraLogin !== undefined && { cameraSecret: sealed(cameraLogin) }),
          ...(cameraPath && { cameraPathSecret: sealed(cameraPath) }),
        },
        author,
      );
    };
    return secret || cameraLogin || cameraPath ? this.#withKey(submit) : submit();
  }

  /** Saves or removes a printer's plug together with its login, in the manner of `setConnection`. */
  setPlug(
    id: string,
    plug: PlugSettings | null,
    login: string | undefined,
    author?: Author,
  ): Promise<CommandResult> {
    const submit = (secret?: Secret | null) =>
      this.#ports.submit(
        { type: 'printer.setPlug', id, plug, ...(secret !== undefined && { secret }) },
        author,
      );
    if (login) return this.commit(`plug.${randomBytes(12).toString('hex')}`, login, submit);
    return submit(login === undefined ? undefined : null);
  }

  /** Encrypts a value for a command that stores it. `submit` is called again if the shop key has changed. */
  commit(
    name: string,
    value: string,
    submit: (secret: Secret) => Promise<CommandResult>,
  ): Promise<CommandResult> {
    return this.#withKey((seal) => submit(seal(name, value)));
  }

  async #withKey(submit: (seal: Seal) => Promise<CommandResult>): Promise<CommandResult> {
    await this.#ports.barrier();
    for (;;) {
      const id = this.#keyId();
      const key = id === undefined ? (this.#candidate ??= randomBytes(KEY_BYTES)) : await this.obtainKey(id);
      if (key === null) return SHOP_KEY_MISSING;
      await this.#replicate(key);
      const result = await submit((name, value) => sealSecret(key, name, value));
      if (key === this.#candidate) this.#candidate = undefined;
      // This refusal means that another workstation's key was committed first.
      if (result.ok || result.refusal.code !== 'shopKeyMissing') return result;
    }
  }

  /** Fetches the shop key in the background if it is missing. */
  #sync(): void {
    const id = this.#keyId();
    if (id === undefined || this.#stopped) return;
    this.#candidate = undefined;
    void this.obtainKey(id);
    void this.#resealStrays();
  }

  /**
   * Moves secrets that have another key to the shop's. Converting a data folder makes such secrets if the shop key is out
   * of reach at the time. Never rejects.
   */
  async #resealStrays(): Promise<void> {
    if (this.#isResealing) return;
    this.#isResealing = true;
    const { secrets, submit } = this.#ports;
    const isStray = (name: string) => (secrets().get(name)?.keyId ?? this.#keyId()) !== this.#keyId();
    try {
      for (const name of [...secrets().keys()].filter(isStray)) {
        const value = await this.read(name);
        if (value === null) continue;
        // Another workstation may have been faster.
        await this.commit(name, value, (secret) =>
          isStray(name) ? submit({ type: 'secret.set', ...secret }) : Promise.resolve({ ok: true, id: name }),
        );
      }
    } catch {
      // No majority, or no key yet. The next sync tries again.
    } finally {
      this.#isResealing = false;
    }
  }

  #keyId(): string | undefined {
    return shopKeyId(this.#ports.secrets().values());
  }

  /** Returns the local copy of a key, or else a peer's. Never rejects. */
  async obtainKey(id: string): Promise<Uint8Array | null> {
    const { keys, channel } = this.#ports;
    const fetchFrom = async (peer: string) => {
      const key = await this.#getFrom(peer, id);
      if (key === null || keyIdOf(key) !== id) throw new Error(`${peer} does not have the shop key.`);
      await this.#save(key);
    };
    if ((await keys.get(id)) === null)
      await Promise.any(Array.from(channel.connected(), fetchFrom)).catch(() => undefined);
    return keys.get(id);
  }

  /** Puts the key on the disks of a majority of the reachable workstations, so that it outlives this one. */
  async #replicate(key: Uint8Array): Promise<void> {
    if (this.#stopped) throw new Unavailable('This workstation is stopping.');
    const peers = [...this.#ports.channel.connected()];
    await this.#ports.keys.add(key);
    let missing = Math.ceil(peers.length / 2);
    if (missing === 0) return;
    await new Promise<void>((resolve, reject) => {
      const storeOn = async (peer: string) => {
        await this.#storeOn(peer, key);
        if (--missing === 0) resolve();
      };
      void Promise.allSettled(peers.map(storeOn)).then(() =>
        reject(new Unavailable('The other workstations did not store the shop key in time.')),
      );
    });
  }

  /** Saves a key from a peer. */
  async #save(key: Uint8Array): Promise<void> {
    // A decoded message may be a view of the connection's buffer.
    await this.#ports.keys.add(Buffer.from(key)).catch((cause: unknown) => {
      this.#ports.log.error({ err: cause }, 'Could not save the shop key.');
      throw cause;
    });
  }
}
