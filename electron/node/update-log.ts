/** Logs what a workstation waits for during an update, for those who run it without a window. */
import type { Health } from '#shared/contract/health.ts';
import { formatHealthWarning, formatUpdateWait } from '#shared/contract/health-messages.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import type { Logger } from '../platform/logging/logger.ts';

export type UpdateLogPorts = Readonly<{
  /** Whether any member runs another version. Much cheaper than `health`. */
  hasOtherVersions: () => boolean;
  health: () => Health;
  log: Pick<Logger, 'info' | 'warn'>;
}>;

export class UpdateLog {
  readonly #ports: UpdateLogPorts;
  #last: string | null = null;

  constructor(ports: UpdateLogPorts) {
    this.#ports = ports;
  }

  periodicTick(): void {
    const { hasOtherVersions, health, log } = this.#ports;
    if (this.#last === null && !hasOtherVersions()) return;
    const now = health();
    if (now.mode === 'starting') return;
    const line = describe(now);
    if (line === this.#last) return;
    this.#last = line;
    if (line === null) log.info('No other version of PrintRaft answers any more.');
    else log.warn(line);
  }
}

function describe(health: Health): string | null {
  const warning = health.warnings.find(({ code }) => code === 'outdated' || code === 'peerOutdated');
  const text = formatUpdateWait(ENGLISH, health) ?? (warning && formatHealthWarning(ENGLISH, warning));
  return text ? `${text.message} ${text.help}` : null;
}
