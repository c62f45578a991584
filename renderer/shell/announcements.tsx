import { useEffect, useRef, useState } from 'react';
import type { Health } from '../../shared/contract/health.ts';
import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import { changesWords, companyOf } from '../view/membership.ts';
import { printsTold } from '../view/prints-told.ts';

/** Number of announcements kept in the live region. */
const KEPT = 4;

/** Announces membership changes, join requests and print starts and ends to screen readers. */
export function Announcements() {
  const words = useWords();
  const [said, setSaid] = useState<readonly Readonly<{ n: number; text: string }>[]>([]);
  const count = useRef(0);
  const say = (texts: readonly string[]) => {
    if (texts.length === 0) return;
    const next = texts.slice(-KEPT).map((text) => ({ n: (count.current += 1), text }));
    setSaid((earlier) => [...earlier, ...next].slice(-KEPT));
  };
  // A workstation that is catching up replays old membership changes; do not announce them.
  const health = useReplica((replica) => (isBehind(replica.health) ? null : replica.health));
  useChanges(health, (before, now) => say(changesWords(words, companyOf(before), companyOf(now))));
  const shop = useReplica(({ index, tables }) => (index === null ? null : tables));
  useChanges(shop, (before, now) => say(printsTold(words, before, now)));
  return (
    // Announce only added messages.
    <div role="status" aria-atomic="false" className="sr-only">
      {said.map(({ n, text }) => (
        <p key={n}>{text}</p>
      ))}
    </div>
  );
}

const isBehind = (health: Health | null) => (health?.members.find(({ self }) => self)?.lag ?? 0) > 0;

/** Calls `onChange` with the previous and current value on every change, ignoring null. */
function useChanges<T>(now: T | null, told: (before: T, now: T) => void): void {
  const before = useRef<T | null>(null);
  const latest = useRef(told);
  useEffect(() => {
    latest.current = told;
  });
  useEffect(() => {
    if (now === null) return;
    if (before.current !== null) latest.current(before.current, now);
    before.current = now;
  }, [now]);
}
