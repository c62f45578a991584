/** What concerns everybody on every screen as long as it lasts: what is wrong, and the way out of it. */
import type { Finding, Health } from '../../shared/contract/health.ts';
import { findingWords, hasFinding, unhelpful, whoHelps } from '../../shared/contract/health-words.ts';
import type { Words } from '../../shared/words/words.ts';
import type { Connection } from '../store/replica.ts';
import { healthWords } from './health.ts';

export type Trouble = Readonly<{
  key: string;
  tone: 'bad' | 'warn';
  sentence: string;
  /** What somebody can do about it, where the sentence does not say so itself; empty for nothing. */
  help: string;
  /** What leads there: loading the page anew, or the screen of the shop. */
  way: 'reload' | 'shop' | null;
}>;

/** More than that is no notice any more; the screen of the shop has all. */
const SHOWN = 3;

/** The worse, the earlier. What is not here is read on the screen of the shop. */
const BAD: readonly Finding['code'][] = ['folderGone', 'lostChanges', 'diskLow', 'disksHang'];
const URGENT: readonly Finding['code'][] = [...BAD, 'ownOlder', 'unreachable', 'clock'];

/** The worst first, three at most. */
export function troublesOf(words: Words, health: Health | null, connection: Connection): readonly Trouble[] {
  const shop = ofShop(words, health, connection);
  // What was found is of a workstation that is heard.
  const findings = connection === 'connected' ? (health?.findings ?? []) : [];
  const found = URGENT.flatMap((code) => findings.filter((finding) => finding.code === code)).map(
    (finding): Trouble => ({
      key: finding.code,
      tone: BAD.includes(finding.code) ? 'bad' : 'warn',
      ...findingWords(words, finding),
      way: 'shop',
    }),
  );
  return [...shop, ...found].slice(0, SHOWN);
}

function ofShop(words: Words, health: Health | null, connection: Connection): readonly Trouble[] {
  const { urgent, sentence } = healthWords(words, health, connection);
  if (!urgent) return [];
  const trouble = { key: 'shop', tone: 'bad', sentence } as const;
  if (connection === 'outdated') return [{ ...trouble, help: '', way: 'reload' }];
  if (connection !== 'connected' || health === null) return [{ ...trouble, help: '', way: null }];
  return [{ ...trouble, help: helpOf(words, health), way: 'shop' }];
}

function helpOf(words: Words, health: Health): string {
  if (hasFinding(health, 'forked')) return words.t('health.findings.forkedHelp');
  if (hasFinding(health, 'diskHangs')) return words.t('health.findings.diskHangsHelp');
  if (hasFinding(health, 'behind')) return words.t('health.findings.behindHelp');
  // The sentence itself says what helps.
  if (health.contradicted || health.mode !== 'readingOnly') return '';
  const names = whoHelps(words, health);
  if (names !== null) return words.t('health.help.switchOn', { names });
  return unhelpful(health).length > 0 ? '' : words.t('health.help.moment');
}
