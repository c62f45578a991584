/** Checks for updates, downloads them and installs them on request. Independent of Electron. */
import type { KeyObject } from 'node:crypto';
import {
  parseFeed,
  type UpdateAction,
  type UpdateSettings,
  type UpdateState,
} from '#shared/contract/updates.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import type { PrepareRestart } from '../../api/restart-interface.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { Settings } from '../settings/settings.ts';
import { type Manifest, SignatureError, verifyManifest } from './manifest.ts';

const FIRST_CHECK_MS = 60_000;
const CHECK_INTERVAL_MS = 6 * HOUR_MS;
const MANIFEST_TIMEOUT_MS = 60_000;

/** The `code` of electron-updater's error. */
export const CHECKSUM_MISMATCH = 'ERR_CHECKSUM_MISMATCH';
const isMismatch = (cause: unknown) =>
  cause instanceof Error && 'code' in cause && cause.code === CHECKSUM_MISMATCH;

type Release = Readonly<{
  version: string;
  /** The package's SHA-512. Null if `download` is null. */
  sha512: string | null;
  /**
   * Resolves once the file is complete and verified. Otherwise deletes it and rejects. Null if this installation cannot
   * install the release.
   */
  download: ((signal: AbortSignal, onProgress: (percent: number) => void) => Promise<void>) | null;
}>;

export type Updater = Readonly<{
  /** Resolves with the feed's manifest file, unchecked. */
  readManifest: (feed: string, signal: AbortSignal) => Promise<string>;
  /** Resolves with null unless the verified manifest offers a newer version. */
  check: (feed: string, manifest: Manifest) => Promise<Release | null>;
  /** Verifies the last download again, installs it and restarts the app, or rejects. */
  install: () => Promise<never>;
}>;

/** The workstation in this process. */
export type NodeControls = Readonly<{
  prepareRestart: PrepareRestart;
  stop: () => Promise<void>;
  start: () => void;
}>;

type UpdatePorts = Readonly<{
  settings: Pick<Settings, 'get' | 'update'>;
  /** The feed that the app was built with, or an empty string. */
  defaultFeed: string;
  /** The publisher's public key. Null if the app was built without one. */
  key: KeyObject | null;
  /** Null if the app was not installed from a package. */
  loadUpdater: (() => Promise<Updater>) | null;
  /** Asks the user outside the page, so that a compromised renderer cannot choose what is installed. */
  confirmFeed: (feed: string) => Promise<boolean>;
  onReady: (version: string) => void;
  node: NodeControls;
  log: Logger;
}>;

export class InvalidFeedError extends Error {
  override readonly name = 'InvalidFeedError';
}

export class UpdateService {
  readonly #ports: UpdatePorts;
  #updater: Updater | undefined;
  #downloaded: Release | undefined;
  #state: UpdateState = { phase: 'idle' };
  #task = { controller: new AbortController(), done: Promise.resolve() };

  constructor(ports: UpdatePorts) {
    this.#ports = ports;
    setTimeout(() => void this.run('check'), FIRST_CHECK_MS).unref();
    setInterval(() => void this.run('check'), CHECK_INTERVAL_MS).unref();
  }

  get feed(): string {
    return this.#ports.settings.get().updates.feed || this.#ports.defaultFeed;
  }

  get state(): UpdateState {
    const { key, loadUpdater, settings } = this.#ports;
    if (key === null || loadUpdater === null) return { phase: 'unsupported' };
    return settings.get().updates.enabled && parseFeed(this.feed) !== null ? this.#state : { phase: 'off' };
  }

  /**
   * Saves the settings unless the user declines, and forgets any update from the previous feed. Rejects with
   * InvalidFeedError or the OS error.
   */
  async configure({ enabled, feed: text }: UpdateSettings): Promise<void> {
    const { settings, defaultFeed, confirmFeed } = this.#ports;
    const feed = !enabled && text === '' ? '' : parseFeed(text || defaultFeed);
    if (feed === null) throw new InvalidFeedError();
    if (enabled && !(await confirmFeed(feed))) return;
    void this.#begin({ phase: 'idle' });
    const kept = feed === parseFeed(this.feed) && settings.get().updates;
    await settings.update({ updates: { ...kept, enabled, feed } });
    void this.run('check');
  }

  /** Ignores an action that does not fit the current state. Never rejects; the outcome is in `state`. */
  async run(action: UpdateAction): Promise<void> {
    const { state } = this;
    if (action === 'check' && ['idle', 'current', 'manual', 'ready', 'failed'].includes(state.phase))
      return this.#begin({ phase: 'checking' }, (signal) => this.#check(signal));
    if (!('version' in state)) return;
    const { phase, version } = state;
    if (action === 'restart' && phase === 'ready')
      return this.#begin({ phase: 'restarting', version }, (signal) => this.#restartInTurn(version, signal));
    if (action === 'restartNow' && phase === 'waiting')
      return this.#begin({ phase: 'restarting', version }, async (signal) => {
        if (await this.#isStillOffered(signal)) await this.#install();
      });
    if (action === 'cancel' && phase === 'waiting') return this.#begin({ phase: 'ready', version });
  }

  /** Aborts the current task, and starts `work` once it has ended. */
  #begin(state: UpdateState, work?: (signal: AbortSignal) => Promise<void>): Promise<void> {
    this.#task.controller.abort();
    this.#state = state;
    const controller = new AbortController();
    const done = this.#task.done.then(() =>
      controller.signal.aborted ? undefined : work?.(controller.signal),
    );
    this.#task = { controller, done };
    return done;
  }

  #report(signal: AbortSignal, state: UpdateState): void {
    if (!signal.aborted) this.#state = state;
  }

  /** The newer release that the publisher offers now, if any. Rejects with SignatureError or a network error. */
  async #findRelease(signal: AbortSignal): Promise<Release | null> {
    const { key, loadUpdater, settings } = this.#ports;
    if (key === null || loadUpdater === null) return null;
    const { feed } = this;
    const updater = (this.#updater ??= await loadUpdater());
    const deadline = AbortSignal.timeout(MANIFEST_TIMEOUT_MS);
    const text = await updater.readManifest(feed, AbortSignal.any([signal, deadline]));
    signal.throwIfAborted();
    const { updates } = settings.get();
    const manifest = verifyManifest(text, { key, now: Date.now(), lastSignedAt: updates.signedAt ?? 0 });
    const signedAt = Date.parse(manifest.signedAt);
    if (signedAt !== updates.signedAt) await settings.update({ updates: { ...updates, signedAt } });
    const release = await updater.check(feed, manifest);
    signal.throwIfAborted();
    // A publisher who has nothing new need not keep signing.
    if (release !== null && Date.parse(manifest.expiresAt) < Date.now())
      throw new SignatureError('The manifest has expired.');
    return release;
  }

  #fail(signal: AbortSignal, cause: unknown, step: 'check' | 'download'): void {
    if (signal.aborted) return;
    this.#ports.log.warn({ err: cause }, 'Could not fetch an update.');
    const refusal = cause instanceof SignatureError ? 'signature' : isMismatch(cause) && 'checksum';
    this.#state = { phase: 'failed', step: refusal || step };
  }

  async #check(signal: AbortSignal): Promise<void> {
    try {
      const release = await this.#findRelease(signal);
      if (!release?.download) {
        this.#state = release ? { phase: 'manual', version: release.version } : { phase: 'current' };
        return;
      }
      const { version } = release;
      const onProgress = (percent: number) =>
        this.#report(signal, { phase: 'downloading', version, percent });
      onProgress(0);
      await release.download(signal, (percent) => {
        // Buffered data may still be counted after a failure.
        if (this.#state.phase === 'downloading') onProgress(percent);
      });
      signal.throwIfAborted();
      this.#state = { phase: 'ready', version };
      if (version !== this.#downloaded?.version) this.#ports.onReady(version);
      this.#downloaded = release;
    } catch (cause) {
      this.#fail(signal, cause, this.#state.phase === 'checking' ? 'check' : 'download');
    }
  }

  /** Whether the publisher still offers the downloaded package. If not, `state` says why. */
  async #isStillOffered(signal: AbortSignal): Promise<boolean> {
    try {
      const release = await this.#findRelease(signal);
      const downloaded = this.#downloaded;
      if (release?.version === downloaded?.version && release?.sha512 === downloaded?.sha512) return true;
      this.#report(signal, { phase: 'failed', step: 'withdrawn' });
    } catch (cause) {
      this.#fail(signal, cause, 'check');
    }
    return false;
  }

  async #restartInTurn(version: string, signal: AbortSignal): Promise<void> {
    if (!(await this.#isStillOffered(signal))) return;
    const isPrepared = await this.#ports.node.prepareRestart({
      signal,
      onProgress: (blocker) =>
        this.#report(
          signal,
          blocker === null ? { phase: 'restarting', version } : { phase: 'waiting', version, blocker },
        ),
    });
    // Check the offer again after the wait, which is longest when the release has broken another workstation and may
    // have been withdrawn.
    if (isPrepared) await this.#install(await this.#isStillOffered(signal));
    else this.#report(signal, { phase: 'ready', version });
  }

  /**
   * Stops the workstation first, because an installer blocks the event loop or kills the process.
   * @param isOffered if false, the workstation only restarts, which takes back its handover
   */
  async #install(isOffered = true): Promise<void> {
    const { node, log } = this.#ports;
    try {
      await node.stop();
      if (isOffered) await this.#updater?.install();
    } catch (cause) {
      log.error({ err: cause }, 'Could not install the update.');
      this.#state = { phase: 'failed', step: isMismatch(cause) ? 'checksum' : 'install' };
    }
    node.start();
  }
}
