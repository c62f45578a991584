/** What a workstation is started with. */
import type { HealthWarning } from '#shared/contract/health.ts';
import type { Keychain } from '../platform/keychain.ts';
import type { Logger } from '../platform/logging/logger.ts';
import type { StartupMode } from './config/startup-mode.ts';
import type { LanAddress } from './config/lan-address.ts';
import type { RequestedAddresses } from './config/listen-addresses.ts';
import type { UpgradeOptions } from './upgrade/upgrade-folder.ts';

export type NodeOptions = RequestedAddresses &
  Pick<UpgradeOptions, 'onUpgradeStep'> &
  Readonly<{
    directory: string;
    startupMode: StartupMode;
    /** Archive the directory's existing member data first. */
    startOver?: boolean;
    /** LAN HTTPS address. Overrides the saved setting. */
    lanHttp?: LanAddress | null;
    /** Treat every loopback client as the owner. */
    noAuth?: boolean;
    /** Continue if HTTP or HTTPS cannot start. Set by the desktop app, which has a window. */
    httpOptional?: boolean;
    /** Protects the shop key at rest. Only the desktop app has one. */
    keychain?: Keychain;
    /** What the desktop app has noticed about this computer. */
    desktopWarnings?: () => readonly HealthWarning[];
    /** The paths of the slicers that a person has named on this computer. */
    slicers?: () => readonly string[];
    /** The same for OpenSCAD. */
    openscad?: string | undefined;
    /** Directory of the built web UI, or null to serve REST only. */
    uiDirectory: string | null;
    build: string;
    log: Logger;
    /** Called after an unrecoverable error has stopped the node. The process should exit. */
    onFatal: (cause: unknown) => void;
  }>;
