/** Reads an invitation from the deep link `#/join/INVITATION`. */
import { useEffect } from 'react';

const JOIN = /^#\/join\/(.+)$/s;

/** Removes the invitation from the URL and returns it, or null if there is none. */
function handedOver(): string | null {
  const [, text = null] = JOIN.exec(location.hash) ?? [];
  // An invitation is a secret, so keep it out of the URL and the history.
  if (text !== null) history.replaceState(null, '', location.pathname + location.search);
  return text;
}

/**
 * Calls `onInvitation` with the raw text of the current or any later join link. It may be encoded or have
 * surrounding text.
 */
export function useHandedOver(take: (text: string) => void): void {
  useEffect(() => {
    const look = () => {
      const text = handedOver();
      if (text !== null) take(text);
    };
    look();
    addEventListener('hashchange', look);
    return () => removeEventListener('hashchange', look);
  }, [take]);
}
