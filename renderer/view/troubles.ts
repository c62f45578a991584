/** An ongoing problem shown in the banner on every screen, with its remedy. */
import type { Finding, Health } from '../../shared/contract/health.ts';
import { findingWords, hasFinding, unhelpful, whoHelps } from '../../shared/contract/health-words.ts';
import type { Words } from '../../shared/words/words.ts';
import type { Connection } from '../store/replica.ts';
import { healthWords } from './health.ts';

export type Trouble = Readonly<{
  key: string;
  tone: 'bad' | 'warn';
  sentence: string;
  /** Advice, or empty if there is none beyond `sentence`. */
  help: string;
  /** The action offered: reload the page or open the shop screen. */
  way: 'reload' | 'shop' | null;
}>;

/** The shop screen lists the rest. */
const SHOWN = 3;

/** Worst first. Other warnings appear only on the shop screen. */
const BAD: readonly Finding['code'][] = ['folderGone', 'lostChanges', 'diskLow', 'disksHang'];
const URGENT: readonly Finding['code'][] = [...BAD, 'ownOlder', 'unreachable', 'clock'];

/** Returns up to three alerts, worst first. */
export function troublesOf(words: Words, health: Health | null, connection: Connection): readonly Trouble[] {
  const shop = ofShop(words, health, connection);
  // Health warnings are stale while disconnected.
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
  // The message already contains the advice.
  if (health.contradicted || health.mode !== 'readingOnly') return '';
  const names = whoHelps(words, health);
  if (names !== null) return words.t('health.help.switchOn', { names });
  return unhelpful(health).length > 0 ? '' : words.t('health.help.moment');
}
