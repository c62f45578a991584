import type { RestartBlocker } from '#shared/contract/updates.ts';

export type RestartOptions = Readonly<{
  signal: AbortSignal;
  /** Called repeatedly with the reason for waiting, and with null when the handover begins. */
  onProgress: (blocker: RestartBlocker | null) => void;
}>;

/**
 * Waits for this workstation's turn to restart, then hands over its vote and printers. If it resolves with true, the
 * caller must stop the workstation. Resolves with false if it is aborted or the workstation stops. Not for clients.
 */
export type PrepareRestart = (options: RestartOptions) => Promise<boolean>;
