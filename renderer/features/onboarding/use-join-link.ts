/** Reads an invitation from the deep link `#/join/INVITATION`. */
import { useEffect } from 'react';

const JOIN = /^#\/join\/(.+)$/s;

/** Removes the invitation from the URL and returns it, or null if there is none. */
function consumeJoinLink(): string | null {
  const [, text = null] = JOIN.exec(location.hash) ?? [];
  // An invitation is a secret, so keep it out of the URL and the history.
  if (text !== null) history.replaceState(null, '', location.pathname + location.search);
  return text;
}

/**
 * Calls `onInvitation` with the raw text of the current or any later join link. It may be encoded or have
 * surrounding text.
 */
export function useJoinLink(onInvitation: (text: string) => void): void {
  useEffect(() => {
    const check = () => {
      const text = consumeJoinLink();
      if (text !== null) onInvitation(text);
    };
    check();
    addEventListener('hashchange', check);
    return () => removeEventListener('hashchange', check);
  }, [onInvitation]);
}
