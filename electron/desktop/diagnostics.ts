/** Formats a redacted diagnostics report for support. Always in English. */
import type { Health } from '#shared/contract/health.ts';
import { formatHealthWarning } from '#shared/contract/health-messages.ts';
import type { UnjoinedState } from '#shared/contract/membership.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { anonymise } from '../platform/logging/scrub.ts';

export type DiagnosticsInput = Readonly<{
  at: Date;
  version: string;
  build: string;
  /** Platform, release and architecture, such as `linux 6.1.0 x64`. */
  system: string;
  /** Versions of Electron and its components. */
  versions: Readonly<Record<string, string | undefined>>;
  language: string;
  uptimeS: number;
  memory: Readonly<{ rss: number; heapUsed: number }>;
  /** Null if no workstation is running. */
  shop: Readonly<{ health: Health; records: Readonly<Record<string, number>> }> | null;
  /** First line of the last crash report, if any. */
  crash: string | null;
  log: readonly string[];
  /** The user's home directory. */
  home: string;
}>;

const REPORTED_VERSIONS = ['electron', 'chrome', 'node', 'v8'] as const;
/** A log line's leading timestamp, which redaction would mistake for an address. */
const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:.]+Z /;

export function formatDiagnostics(input: DiagnosticsInput): string {
  const { versions, memory, shop, crash, home } = input;
  const redactText = (text: string) => anonymise(text, home);
  const megabytes = (bytes: number) => `${Math.round(bytes / (1024 * 1024))} MB`;
  const lines = [
    `PrintRaft ${input.version}, build ${input.build}`,
    `At ${input.at.toISOString()}, up for ${Math.round(input.uptimeS)} s`,
    `System: ${input.system}; language ${input.language}`,
    REPORTED_VERSIONS.flatMap((name) =>
      versions[name] === undefined ? [] : `${name} ${versions[name]}`,
    ).join(', '),
    `Memory: ${megabytes(memory.rss)}, heap ${megabytes(memory.heapUsed)}`,
    '',
    ...(shop === null
      ? ['No workstation is running.']
      : formatShopLines(shop.health, shop.records).map(redactText)),
    '',
    `Last crash: ${crash === null ? 'none' : redactText(crash)}`,
    '',
    `Recent log lines:`,
    ...input.log.map((line) => {
      const [stamp = ''] = TIMESTAMP.exec(line) ?? [];
      return `${stamp}${redactText(line.slice(stamp.length))}`;
    }),
  ];
  return `${lines.join('\n')}\n`;
}

function formatShopLines(health: Health, records: Readonly<Record<string, number>>): readonly string[] {
  const { mode, members, warnings, mayFail, staleMs, conflict, details } = health;
  const reachable = members.filter((member) => member.reachable).length;
  return [
    `Health: ${mode}${conflict ? ', contradicted' : ''}; ${reachable} of ${members.length} workstations reachable, ${mayFail} may fail, up to date ${staleMs} ms ago`,
    `Log: ${details.role}, term ${details.term}, commit ${details.commitIndex}, applied ${details.appliedIndex}, last ${details.lastIndex}, snapshot ${details.snapshotIndex}${details.damaged ? ', damaged' : ''}`,
    `Records: ${Object.entries(records)
      .map(([name, count]) => `${name} ${count}`)
      .join(', ')}`,
    ...(health.unjoined === null ? [] : [formatJoinStatus(health.unjoined)]),
    ...warnings.map((warning) => `Warning: ${formatHealthWarning(ENGLISH, warning).message}`),
  ];
}

/** Formats the join progress. Omits the verification code, which must appear only on the two screens. */
function formatJoinStatus({ shops, joining }: UnjoinedState): string {
  const detail = 'message' in joining ? `, ${joining.message}` : '';
  return `Shops seen: ${shops.length}; joining: ${joining.phase}${detail}`;
}
