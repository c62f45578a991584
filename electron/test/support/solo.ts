/**
 * A standalone in-memory workstation for API and UI tests: the real domain logic without disk, log or
 * network.
 */
import { randomBytes, randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createFakePrinters, type FakePrinters } from './fake-printers.ts';
import { Forecaster } from '../../api/forecast/forecaster.ts';
import { planInThisThread } from '../../api/forecast/testing/in-thread.ts';
import type { Library } from '../../api/library-interface.ts';
import { encrypt, KEY_BYTES } from '../../platform/aes-gcm.ts';
import { keyIdOf } from '../../cluster/secrets/key-files.ts';
import { type MembershipAction, DONE, type MembershipResult } from '#shared/contract/membership.ts';
import {
  KeyReused,
  type RequestHandlers,
  serveRequests,
  Unavailable,
} from '../../api/workstation-interface.ts';
import type { ChangeBatch, Watcher, Workstation } from '../../api/workstation-interface.ts';
import { apply } from '#shared/domain/apply.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import {
  type CommandInput,
  CommandSchema,
  InternalCommand,
  isInternalCommand,
} from '#shared/domain/commands.ts';
import { type Health, type Member, NO_SHOP } from '#shared/contract/health.ts';
import type { Author } from '#shared/domain/access/permissions.ts';

export type Solo = Workstation & {
  /**
   * In `readOnly`, `starting` and `noShop` there is no leader, and `execute` and `barrier` reject with
   * Unavailable.
   */
  setMode(mode: Health['mode']): void;
  /** Applies a command that clients cannot send, for example to add a file record without contents. */
  report(command: InternalCommand, operator?: string): CommandResult;
  /** Overrides fields of `health`. */
  setHealth(patch: Partial<Health>): void;
  /** Actions passed to `manage` so far. */
  readonly managed: readonly MembershipAction[];
  /** Sets the handler for `manage`. By default every action succeeds without effect. */
  onManage(answer: (action: MembershipAction) => MembershipResult | Promise<MembershipResult>): void;
  /** Makes the next `execute` reject with `error`. */
  failNext(error: Error): void;
  /** Notifies watchers that the whole state was replaced. */
  replaceState(): void;
  /** The temporary directory of uploaded files. The first upload creates it. */
  readonly filesDirectory: string;
  readonly printers: FakePrinters;
  /** Number of change watchers. */
  readonly watchers: number;
  /** Number of health watchers. */
  readonly healthWatchers: number;
};

const self: Member = {
  id: 'node-1',
  name: 'Front desk',
  self: true,
  voter: true,
  leader: true,
  reachable: true,
  http: { host: '127.0.0.1', port: 5100 },
  peerAddress: { host: '127.0.0.1', port: 7100 },
  lag: 0,
  pinned: false,
  leaving: false,
  diskStalled: false,
};

const initialHealth: Health = {
  ...NO_SHOP,
  mode: 'standalone',
  shop: 'Sample shop',
  members: [self],
  details: {
    ...NO_SHOP.details,
    node: self.id,
    clusterId: 'solo',
    role: 'leader',
    term: 1,
    leader: self.id,
  },
};

export function createSolo(): Solo {
  const tables = new Tables();
  const watchers = new Set<Watcher>();
  const healthListeners = new Set<(health: Health) => void>();
  const answers = new Map<string, { command: string; answer: CommandResult }>();
  const managed: MembershipAction[] = [];
  let manageHandler: (action: MembershipAction) => MembershipResult | Promise<MembershipResult> = () => DONE;
  let health = initialHealth;
  let index = 0;
  let nextFailure: Error | null = null;

  const leaderless = () => ['readOnly', 'starting', 'noShop'].includes(health.mode);
  const requireLeader = () => {
    if (leaderless()) throw new Unavailable('No majority of the workstations can be reached.');
  };
  const currentHealth = (): Health => ({
    ...health,
    members: health.members.map((member) => ({ ...member, leader: member.leader && !leaderless() })),
    details: {
      ...health.details,
      leader: leaderless() ? null : health.details.leader,
      commitIndex: index,
      appliedIndex: index,
      lastIndex: index,
    },
  });
  const notifyHealth = () => {
    for (const listener of healthListeners) listener(currentHealth());
  };

  const run = (
    input: CommandInput | InternalCommand,
    key: string | undefined,
    { operator = '', principal }: Author = {},
  ): CommandResult => {
    requireLeader();
    if (nextFailure) {
      const failure = nextFailure;
      nextFailure = null;
      throw failure;
    }
    const command = (isInternalCommand(input) ? InternalCommand : CommandSchema).parse(input);
    const text = JSON.stringify(command);
    const known = key === undefined ? undefined : answers.get(key);
    if (known) {
      if (known.command !== text) throw new KeyReused('This key was used for a different command.');
      return known.answer;
    }
    const batch = { from: index, to: index + 1 };
    const { answer, changes, appends } = apply(tables, command, {
      at: Date.now(),
      index: index + 1,
      actor: { operator, workstation: self.name, ...(principal && { principal }) },
    });
    tables.commit(changes, appends);
    index += 1;
    if (key !== undefined) answers.set(key, { command: text, answer });
    const changeBatch: ChangeBatch = { ...batch, changes, appends };
    for (const watcher of watchers) watcher.changes(changeBatch);
    return answer;
  };

  const filesDirectory = join(tmpdir(), `printraft-files-${randomUUID()}`);
  let library: Promise<Library> | undefined;
  // Loaded on demand, since most tests do not need the parsers.
  const loadLibrary = async () => {
    const { createLocalLibrary } = await import('../../files/library/testing/local-library.ts');
    return createLocalLibrary(filesDirectory, {
      self: self.id,
      shop: () => tables,
      submit: (command, author) => Promise.resolve().then(() => run(command, undefined, author)),
      barrier: () => Promise.resolve().then(requireLeader),
    });
  };
  const getLibrary = () => (library ??= loadLibrary());
  const shopKey = randomBytes(KEY_BYTES);

  const handlers: Partial<RequestHandlers> = {
    manage({ action }) {
      managed.push(action);
      return manageHandler(action);
    },
    setSecret({ name: id, value }, author) {
      const ciphertext = encrypt(shopKey, Buffer.from(value), id);
      return run({ type: 'secret.set', id, keyId: keyIdOf(shopKey), ciphertext }, undefined, author);
    },
    async channels(action, author) {
      const { createTestService } = await import('../../notifications/testing/service.ts');
      return createTestService(tables, (command, by) => run(command, undefined, by)).manage(action, author);
    },
    // Nothing is read or watched.
    setFolder: ({ path, includeExisting = false }, author) =>
      run({ type: 'folder.watch', workstation: self.id, path, includeExisting }, undefined, author),
  };

  const printers = createFakePrinters();
  const source = { shop: tables, printers, health: currentHealth };

  const solo: Solo = {
    execute: (command, options) =>
      new Promise((resolve) => {
        resolve(run(command, options?.key, options));
      }),
    filesDirectory,
    library: {
      add: async (...args) => (await getLibrary()).add(...args),
      attach: async (...args) => (await getLibrary()).attach(...args),
      openAttachment: async (...args) => (await getLibrary()).openAttachment(...args),
      openContent: async (id) => (await getLibrary()).openContent(id),
      openPlate: async (...args) => (await getLibrary()).openPlate(...args),
      openGeometry: async (...args) => (await getLibrary()).openGeometry(...args),
      openThumbnail: async (...args) => (await getLibrary()).openThumbnail(...args),
    },
    printers,
    forecasts: new Forecaster(source, () => undefined, planInThisThread),
    request: (name, params, author) =>
      serveRequests({ ...handlers, ...solo.printers.handlers })(name, params, author),
    report: (command, operator) => run(command, undefined, { operator }),
    resultsByKeyPrefix: (prefix) =>
      new Map(
        [...answers].flatMap(([key, { answer }]) =>
          key.startsWith(prefix) ? [[key.slice(prefix.length), answer] as const] : [],
        ),
      ),
    managed,
    onManage(answer) {
      manageHandler = answer;
    },
    barrier: () =>
      new Promise((resolve) => {
        requireLeader();
        resolve();
      }),
    shop: tables,
    get appliedIndex() {
      return index;
    },
    get watchers() {
      return watchers.size;
    },
    get healthWatchers() {
      return healthListeners.size;
    },
    health: currentHealth,
    watch(watcher) {
      watchers.add(watcher);
      return () => watchers.delete(watcher);
    },
    watchHealth(listener) {
      healthListeners.add(listener);
      return () => healthListeners.delete(listener);
    },
    setMode(mode) {
      health = { ...health, mode };
      notifyHealth();
    },
    setHealth(patch) {
      health = { ...health, ...patch };
      notifyHealth();
    },
    failNext(error) {
      nextFailure = error;
    },
    replaceState() {
      for (const watcher of watchers) watcher.reset();
    },
  };
  return solo;
}
