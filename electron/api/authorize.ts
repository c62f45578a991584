/** The one authorization check. IPC, WebSocket and REST reach the workstation only through `authorize`. */
import type { Health } from '#shared/contract/health.ts';
import { type PrinterJournal, readJournal, readLedger, type SpoolLedger } from '#shared/contract/journal.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import type { MembershipAction, MembershipResult } from '#shared/contract/membership.ts';
import { SERVICE_ROWS } from '#shared/contract/requests.ts';
import { choosesId, missingPermission } from '#shared/domain/command-access.ts';
import {
  type Author,
  can,
  requiresSignIn,
  nameOf,
  type Permission,
  type Principal,
  principalId,
  ROLE_PERMISSIONS,
  submitterOf,
  usesV1,
} from '#shared/domain/access/permissions.ts';
import { ALL_COMMANDS } from '#shared/domain/commands.ts';
import { isArchiveTable, isPublicTable, TABLES } from '#shared/domain/entities.ts';
import type { LiveState, Shop, State } from '#shared/domain/model.ts';
import type { Refusal } from '#shared/domain/results.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { Unavailable, type Workstation } from './workstation-interface.ts';
import { BackupError, type Backups } from './backups-interface.ts';
import type { OwnWork } from '#shared/contract/own-work.ts';
import type { JobOutlooks } from '#shared/dispatch/order-outlook.ts';
import { ownWork } from '#shared/dispatch/own-work.ts';
import { ownOutlooks } from './own-outlooks.ts';
import { submitterLibrary } from './submitter-library.ts';
import { followView, submitterHealth, submitterView } from './submitter-view.ts';
import { errorDetail } from '#shared/contract/system-errors.ts';

/** The principal's role lacks `permission`. Nothing was changed. */
export class Forbidden extends Error {
  override readonly name = 'Forbidden';
  readonly permission: Permission;

  constructor(permission: Permission) {
    super(formatRefusal(ENGLISH, { code: 'forbidden', params: { permission } }));
    this.permission = permission;
  }
}

/** There is no valid credential, for example because the person was removed or the token revoked. */
export class Unauthenticated extends Error {
  override readonly name = 'Unauthenticated';
}

export type AuthorizedWorkstation = Workstation &
  Readonly<{
    principal: Principal;
    /** The principal's id while they are a submitter, and so see only their own records. Otherwise null. */
    submitter: string | null;
    /** The outlooks of the open jobs that the principal may see. Null if the forecast has failed. */
    outlooks: () => Promise<JobOutlooks | null>;
    ownWork: () => Promise<OwnWork>;
    /** Short for the request `manage`. */
    manage: (action: MembershipAction, operator?: string) => Promise<MembershipResult>;
    backups: Backups;
    /** Sorted. @throws Forbidden, Unauthenticated */
    secretNames: () => readonly string[];
    /** The readable form of two private tables. Null if there is no such record. @throws Unauthenticated */
    ledger: (spool: string) => SpoolLedger | null;
    journal: (printer: string, limit?: number) => PrinterJournal | null;
    /**
     * Guards an action that is not a method of the workstation, such as an export.
     * @throws Forbidden, Unauthenticated
     */
    require: (permission: Permission) => void;
  }>;

/**
 * Returns the workstation as `principal` may use it. Its asynchronous methods also reject with Forbidden or
 * Unauthenticated, writes are attributed to the principal, and private tables appear empty. A submitter gets only
 * their own records, files and changes. Once the principal is
 * revoked, its watchers are no longer called; closing its connections is up to the transport.
 * @param confirmAdmin awaited before a change that only admins may make; rejects to prevent it
 * @param isRemote whether the request came over the LAN
 */
export function authorize(
  workstation: Workstation,
  principal: Principal,
  confirmAdmin?: () => Promise<void>,
  isRemote = false,
): AuthorizedWorkstation {
  const has = (permission: Permission) => can(workstation.shop, principal, permission);
  const denial = (permission: Permission) =>
    has('own.view') ? new Forbidden(permission) : new Unauthenticated('This credential is no longer valid.');
  const demand = (permission: Permission) => {
    if (!has(permission)) throw denial(permission);
  };
  /** `apply` checks permissions again, and refuses a command whose author was demoted on its way. */
  const unlessForbidden = <R>(result: R) => {
    const missing = isRefused(result) ? permissionIn(result.refusal) : null;
    if (missing !== null) throw denial(missing);
    return result;
  };
  const author = (operator: string | undefined) => authorOf(workstation.shop, principal, operator);
  const submitter = () => submitterOf(workstation.shop, principal);
  const ownShop = () => submitterView(workstation.shop, principalId(principal));
  const library = () => (submitter() === null ? workstation.library : submitterLibrary(workstation, ownShop));
  const outlooks = () => ownOutlooks(workstation, [...ownShop().jobs.keys()]);
  const forecasts = (permission: Permission = 'shop.view') => {
    demand(permission);
    return workstation.forecasts;
  };
  const redact = (health: Health) => {
    if (!has('shop.view')) return submitterHealth(health);
    return has('workstations.manage') ? health : withoutAdmission(health);
  };
  const backups = ({ localOnly = false } = {}) => {
    demand('backups.manage');
    if (localOnly && isRemote) throw new BackupError(errorDetail('backupLocalOnly'));
    if (workstation.backups === undefined) throw new Unavailable('Backups are not available.');
    return workstation.backups;
  };
  const request: Workstation['request'] = async (name, params, claimed, signal) => {
    const row = SERVICE_ROWS[name];
    demand(row.permission);
    if (isRemote && row.overLan !== undefined) return row.overLan;
    if (confirmAdmin && row.confirmAdmin?.(params)) await confirmAdmin();
    const operator = row.takesOperator ? claimed?.operator : undefined;
    return unlessForbidden(await workstation.request(name, params, author(operator), signal));
  };
  // Clients' keys are printable, so none can imitate the prefix.
  const keyPrefix = principal.kind === 'owner' ? '' : `\t${principalId(principal)}\t`;

  return {
    principal,
    get submitter() {
      return submitter();
    },
    outlooks: async () => (submitter() === null ? forecasts().forecast() : outlooks()),
    forecasts: {
      forecast: async () => forecasts().forecast(),
      forecastOf: async (jobs) => forecasts().forecastOf(jobs),
      recent: async (jobs) => forecasts().recent(jobs),
      lateness: async () => forecasts().lateness(),
      ifPrompt: (answer) => workstation.forecasts.ifPrompt(answer),
      latest: () => forecasts().latest(),
      agenda: async () => forecasts().agenda(),
      advice: async (order) => forecasts().advice(order),
      estimate: async (change) => forecasts('jobs.manage').estimate(change, principal),
    },
    async ownWork() {
      const { jobs = new Map<never, never>() } = (await outlooks()) ?? {};
      const input = { outlooks: jobs, statuses: workstation.printers.statuses() };
      return ownWork({ ...input, shop: workstation.shop, own: ownShop() });
    },
    require: demand,
    async execute(command, { key, operator } = {}) {
      const commands = command.type === 'batch' ? command.commands : [command];
      // `apply` checks again, in log order. Checking here keeps forbidden commands out of the log.
      for (const { type } of commands) {
        const missing = missingPermission(workstation.shop, principal, type);
        if (missing !== null) throw denial(missing);
      }
      if (submitter() !== null && commands.some(choosesId)) throw denial('jobs.manage');
      if (confirmAdmin && commands.some(({ type }) => needsAdmin(type))) await confirmAdmin();
      const result = await workstation.execute(command, {
        ...author(operator),
        key: key === undefined ? undefined : keyPrefix + key,
      });
      return unlessForbidden(result);
    },
    resultsByKeyPrefix: (prefix) => workstation.resultsByKeyPrefix(keyPrefix + prefix),
    async barrier() {
      await workstation.barrier();
      demand('own.view');
    },
    request,
    manage: (action, operator) => request('manage', { action }, { operator }),
    backups: {
      status: async () => backups().status(),
      async configure(change) {
        const allowed = backups({ localOnly: change.folder !== undefined });
        await confirmAdmin?.();
        return allowed.configure(change);
      },
      run: async () => backups().run(),
      prepare: async (options) => backups().prepare(options),
      save: async (path, options) => backups({ localOnly: true }).save(path, options),
      receive: async (source) => backups({ localOnly: true }).receive(source),
      inspect: async (path) => backups({ localOnly: true }).inspect(path),
      restore: async (request) => backups({ localOnly: true }).restore(request),
    },
    ledger(spool) {
      demand('shop.view');
      return readLedger(workstation.shop, spool);
    },
    journal(printer, limit) {
      demand('shop.view');
      return readJournal(workstation.shop, printer, limit);
    },
    secretNames() {
      demand('secrets.manage');
      return [...workstation.shop.secrets.keys()].sort();
    },
    library: {
      async add(name, source, options) {
        demand(options?.template ? 'settings.manage' : 'files.upload');
        return library().add(name, source, { ...options, ...author(options?.operator) });
      },
      async attach(name, source, options) {
        demand('files.upload');
        return library().attach(name, source, { ...options, ...author(options?.operator) });
      },
      async openAttachment(order, id) {
        demand('files.download');
        return library().openAttachment(order, id);
      },
      async openContent(id) {
        demand('files.download');
        return library().openContent(id);
      },
      async openGeometry(id, placement) {
        demand('files.download');
        return library().openGeometry(id, placement, { principal });
      },
      async openPlate(placed, slicer) {
        demand('files.download');
        return library().openPlate(placed, slicer, { principal });
      },
      async openThumbnail(id, plateIndex) {
        demand('own.view');
        return library().openThumbnail(id, plateIndex);
      },
    },
    printers: {
      statuses: () => (has('shop.view') ? workstation.printers.statuses() : new Map()),
      watch: (listener) =>
        workstation.printers.watch((ids) => {
          if (has('shop.view')) listener(ids);
        }),
    },
    get shop() {
      // Work that began before a submitter was removed must not go on with the whole shop.
      return has('shop.view') ? publicView(workstation.shop) : ownShop();
    },
    get appliedIndex() {
      return workstation.appliedIndex;
    },
    health: () => redact(workstation.health()),
    watch(watcher) {
      const follow = () =>
        submitter() === null ? null : followView(workstation.shop, principalId(principal));
      let toOwn = follow();
      return workstation.watch({
        changes(batch) {
          if (has('shop.view'))
            watcher.changes({ ...batch, changes: batch.changes.filter(({ table }) => isPublicTable(table)) });
          else if (submitter() !== null && (toOwn ??= follow()))
            watcher.changes(toOwn(workstation.shop, batch));
        },
        reset() {
          toOwn = follow();
          if (has('own.view')) watcher.reset();
        },
      });
    },
    watchHealth: (listener) =>
      workstation.watchHealth((health) => {
        if (has('own.view')) listener(redact(health));
      }),
  };
}

const needsAdmin = (type: keyof typeof ALL_COMMANDS) =>
  ROLE_PERMISSIONS.operator.every((permission) => permission !== ALL_COMMANDS[type].permission);

/** @param claimed the name that the client supplied, which counts only in a shop without sign-in */
function authorOf(shop: Shop, principal: Principal, claimed: string | undefined): Author {
  if (requiresSignIn(shop)) return { operator: nameOf(shop, principal), principal };
  if (principal.kind === 'owner' && !usesV1(principal)) return { operator: claimed, principal: undefined };
  return { operator: claimed === undefined || claimed === '' ? nameOf(shop, principal) : claimed, principal };
}

const isRefused = (result: unknown): result is Readonly<{ refusal: Refusal }> =>
  typeof result === 'object' && result !== null && 'refusal' in result;

function permissionIn(refusal: Refusal): Permission | null {
  if (refusal.code === 'inBatch') return permissionIn(refusal.params.refusal);
  return refusal.code === 'forbidden' ? refusal.params.permission : null;
}

/** Removes the join requests, with their verification codes, and the open invitations. */
function withoutAdmission(health: Health): Health {
  const { membership } = health;
  return { ...health, membership: membership && { ...membership, requests: [], invitations: [] } };
}

const views = new WeakMap<LiveState, LiveState>();

/** The same state gives the same view, so callers can still detect a replaced state by identity. */
function publicView(state: LiveState): LiveState {
  const view = views.get(state) ?? {
    ...withoutPrivateTables(state),
    readSnapshot() {
      const snapshot = state.readSnapshot();
      // The closure also keeps the snapshot alive, which the state holds only weakly.
      return { ...withoutPrivateTables(snapshot), end: () => snapshot.end() };
    },
  };
  views.set(state, view);
  return view;
}

function withoutPrivateTables(state: State): State {
  const tables = TABLES.map((table) => [
    table,
    isPublicTable(table) || isArchiveTable(table) ? state[table] : new Map(),
  ]);
  return { ...(Object.fromEntries(tables) as Shop), archive: state.archive, index: state.index };
}
