/** What somebody who helps needs to know of this workstation, as text, without secrets. Pure; always in English. */
import type { Health } from '../../shared/contract/health.ts';
import { findingWords } from '../../shared/contract/health-words.ts';
import type { Lobby } from '../../shared/contract/membership.ts';
import { ENGLISH } from '../../shared/words/words.ts';
import { withoutTraces } from '../logging/scrub.ts';

export type Facts = Readonly<{
  at: Date;
  version: string;
  build: string;
  /** As the system names itself: `linux 6.1.0 x64`. */
  system: string;
  /** Of Electron and what is in it, by name. */
  versions: Readonly<Record<string, string | undefined>>;
  language: string;
  uptimeS: number;
  memory: Readonly<{ rss: number; heapUsed: number }>;
  /** Null: no workstation runs. */
  shop: Readonly<{ health: Health; records: Readonly<Record<string, number>> }> | null;
  /** The first line of the last fault in the program; null: there was none. */
  crash: string | null;
  log: readonly string[];
  /** The folder of this user. */
  home: string;
}>;

const NEEDED = ['electron', 'chrome', 'node', 'v8'] as const;
/** A time that a line of the log begins with, which reads like an address. */
const STAMP = /^\d{4}-\d\d-\d\dT[\d:.]+Z /;

export function diagnosis(facts: Facts): string {
  const { versions, memory, shop, crash, home } = facts;
  const clean = (text: string) => withoutTraces(text, home);
  const megabytes = (bytes: number) => `${Math.round(bytes / (1024 * 1024))} MB`;
  const lines = [
    `PrintRaft ${facts.version}, build ${facts.build}`,
    `At ${facts.at.toISOString()}, up for ${Math.round(facts.uptimeS)} s`,
    `System: ${facts.system}; language ${facts.language}`,
    NEEDED.flatMap((name) => (versions[name] === undefined ? [] : `${name} ${versions[name]}`)).join(', '),
    `Memory: ${megabytes(memory.rss)}, of which heap ${megabytes(memory.heapUsed)}`,
    '',
    ...(shop === null ? ['No workstation runs.'] : shopLines(shop.health, shop.records).map(clean)),
    '',
    `Last fault in the program: ${crash === null ? 'none' : clean(crash)}`,
    '',
    `Last lines of the log:`,
    ...facts.log.map((line) => {
      const [stamp = ''] = STAMP.exec(line) ?? [];
      return `${stamp}${clean(line.slice(stamp.length))}`;
    }),
  ];
  return `${lines.join('\n')}\n`;
}

function shopLines(health: Health, records: Readonly<Record<string, number>>): readonly string[] {
  const { mode, members, findings, mayFail, staleMs, contradicted, details } = health;
  const reachable = members.filter((member) => member.reachable).length;
  return [
    `Health: ${mode}${contradicted ? ', contradicted' : ''}; ${reachable} of ${members.length} workstations reachable, ${mayFail} may fail, up to date ${staleMs} ms ago`,
    `Log: ${details.role}, term ${details.term}, commit ${details.commitIndex}, applied ${details.appliedIndex}, last ${details.lastIndex}, snapshot ${details.snapshotIndex}${details.damaged ? ', damaged' : ''}`,
    `Records: ${Object.entries(records)
      .map(([name, count]) => `${name} ${count}`)
      .join(', ')}`,
    ...(health.lobby === null ? [] : [lobbyLine(health.lobby)]),
    ...findings.map((finding) => `Finding: ${findingWords(ENGLISH, finding).sentence}`),
  ];
}

/** How far it is with getting into a shop; not the digits that are compared, which are for two screens only. */
function lobbyLine({ shops, joining }: Lobby): string {
  const said = 'sentence' in joining ? `, ${joining.sentence}` : '';
  return `Shops seen: ${shops.length}; joining: ${joining.phase}${said}`;
}
