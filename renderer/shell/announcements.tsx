import { useEffect, useRef, useState } from 'react';
import type { Health } from '#shared/contract/health.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { selectHasRecords, useReplica } from '../store/replica/replica-store.ts';
import { formatMembershipChanges, toMembershipSnapshot } from '../features/shop/format-membership.ts';
import { formatPrintChanges } from '../features/printers/format-print-changes.ts';

/** Number of announcements kept in the live region. */
const MAX_MESSAGES = 4;

/** Announces membership changes, join requests and print starts and ends to screen readers. */
export function Announcements() {
  const translator = useTranslator();
  const [messages, setMessages] = useState<readonly Readonly<{ n: number; text: string }>[]>([]);
  const count = useRef(0);
  const announce = (texts: readonly string[]) => {
    if (texts.length === 0) return;
    const next = texts.slice(-MAX_MESSAGES).map((text) => ({ n: (count.current += 1), text }));
    setMessages((earlier) => [...earlier, ...next].slice(-MAX_MESSAGES));
  };
  // A workstation that is catching up replays old membership changes; do not announce them.
  const health = useReplica((replica) => (isBehind(replica.health) ? null : replica.health));
  useChanges(health, (previous, next) =>
    announce(formatMembershipChanges(translator, toMembershipSnapshot(previous), toMembershipSnapshot(next))),
  );
  const shop = useReplica((replica) => (selectHasRecords(replica) ? replica.tables : null));
  useChanges(shop, (previous, next) => announce(formatPrintChanges(translator, previous, next)));
  return (
    // Announce only added messages.
    <div role="status" aria-atomic="false" className="sr-only">
      {messages.map(({ n, text }) => (
        <p key={n}>{text}</p>
      ))}
    </div>
  );
}

const isBehind = (health: Health | null) => (health?.members.find(({ self }) => self)?.lag ?? 0) > 0;

/** Calls `onChange` with the previous and current value on every change, ignoring null. */
function useChanges<T>(next: T | null, onChange: (previous: T, next: T) => void): void {
  const previous = useRef<T | null>(null);
  const latest = useRef(onChange);
  useEffect(() => {
    latest.current = onChange;
  });
  useEffect(() => {
    if (next === null) return;
    if (previous.current !== null) latest.current(previous.current, next);
    previous.current = next;
  }, [next]);
}
