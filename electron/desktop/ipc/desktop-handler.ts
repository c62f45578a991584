/** Handles renderer requests for desktop settings, start at login, updates, slicers, logs and diagnostics. */
import { type DesktopParams, type DesktopStatus, SLICER_SETTINGS } from '#shared/contract/desktop.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { LoginItem } from '../login-item/login-item.ts';
import type { Settings } from '../settings/settings.ts';
import { SlicerError, type Slicers } from '../slicers.ts';
import { formatLibraryError } from '#shared/contract/library.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { InvalidFeedError, type UpdateService } from '../updates/service.ts';
import { describeFsError } from '../../platform/fs-errors.ts';
import type { Permission } from '#shared/domain/access/permissions.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';

export type DesktopHandlerOptions = Readonly<{
  settings: Settings;
  translator: () => Translator;
  login: LoginItem;
  updates: Pick<UpdateService, 'feed' | 'state' | 'configure' | 'run'>;
  slicers: Pick<Slicers, 'list' | 'open' | 'choose'>;
  /** The system's BCP 47 tags, most preferred first. */
  languages: () => readonly string[];
  about: DesktopStatus['about'];
  /** Copies the diagnostics report to the clipboard. */
  copyDiagnostics: () => Promise<void>;
  /** Opens the log folder. */
  openLogs: () => Promise<void>;
  openNetworkSettings: () => Promise<void>;
  /** Whether the window's user has a permission. */
  can: (permission: Permission) => boolean;
  log: Logger;
  /** Monotonic time in ms. */
  now?: () => number;
}>;

/** Above normal use, but low enough that the user can still reach the menu during abuse. */
const MAX_ACTIONS_PER_MINUTE = 30;

type ActionKind = 'kept' | 'login' | 'copy' | 'open' | 'network' | 'slicer';

/** An error whose message comes from the OS and is shown verbatim. */
export class OsError extends Error {
  override readonly name = 'OsError';
}

/** The lock screen needs the status and the language. */
function permissionFor(params: DesktopParams): Permission | null {
  if (params.type === 'status' || params.type === 'usable') return null;
  if (params.type === 'findSlicers') return 'shop.view';
  if (params.type === 'openInSlicer') return 'files.download';
  if (params.type !== 'change' || 'keepAwake' in params.change) return 'settings.manage';
  return 'language' in params.change ? null : 'shop.view';
}

/** @returns a request handler that never rejects */
export function createDesktopHandler(
  options: DesktopHandlerOptions,
): (params: DesktopParams) => Promise<DesktopStatus> {
  const {
    settings,
    translator,
    login,
    updates,
    slicers,
    languages,
    about,
    log,
    now = () => performance.now(),
  } = options;
  let actionTimes: number[] = [];
  const actionFor = (params: DesktopParams): readonly [ActionKind, () => Promise<void>] | null => {
    switch (params.type) {
      case 'status':
      case 'findSlicers':
      case 'usable':
        return null;
      case 'change':
        return ['kept', () => settings.update(params.change)];
      case 'startAtLogin':
        return ['login', () => login.set(params.on)];
      case 'copyDiagnostics':
        return ['copy', options.copyDiagnostics];
      case 'openLogs':
        return ['open', options.openLogs];
      case 'openNetworkSettings':
        return ['network', options.openNetworkSettings];
      case 'configureUpdates':
        return ['kept', () => updates.configure(params.settings)];
      case 'update':
        // This can take minutes, so the page polls for the outcome.
        return ['kept', () => Promise.resolve(void updates.run(params.action))];
      case 'openInSlicer':
        return ['slicer', () => slicers.open(params.part, params.slicer)];
      case 'chooseSlicer':
        return ['kept', () => slicers.choose()];
      case 'forgetSlicer':
        return ['kept', () => settings.update({ [SLICER_SETTINGS[params.slicer]]: undefined })];
    }
  };
  const attempt = async (params: DesktopParams): Promise<string | null> => {
    const permission = permissionFor(params);
    if (permission !== null && !options.can(permission))
      return formatRefusal(translator(), { code: 'forbidden', params: { permission } });
    const action = actionFor(params);
    if (action === null) return null;
    const [kind, run] = action;
    // A compromised renderer could otherwise open any number of windows.
    actionTimes = actionTimes.filter((at) => now() - at < MINUTE_MS);
    if (actionTimes.length >= MAX_ACTIONS_PER_MINUTE) return translator().t('settings.problem.tooOften');
    actionTimes.push(now());
    try {
      await run();
      return null;
    } catch (cause) {
      if (cause instanceof InvalidFeedError) return translator().t('updates.invalidFeed');
      if (cause instanceof SlicerError) return translator().t(`settings.problem.${cause.code}`);
      if (cause instanceof LibraryError) return formatLibraryError(translator(), cause.code);
      log.warn({ err: cause }, `Desktop request failed (${kind}).`);
      const reason =
        cause instanceof OsError
          ? cause.message
          : (describeFsError(translator(), cause) ?? translator().t('desktop.reason.internal'));
      return translator().t(`settings.problem.${kind}`, { reason });
    }
  };
  return async (params) => {
    const problem = await attempt(params);
    const startAtLogin = await login
      .getStatus(translator())
      .catch(() => ({ on: false, fixed: true, message: null }));
    return {
      settings: settings.get(),
      startAtLogin,
      updates: { feed: updates.feed, state: updates.state },
      languages: [...languages()],
      about,
      ...(params.type.includes('Slicer') && options.can('shop.view') && { slicers: await slicers.list() }),
      problem,
    };
  };
}
