import { useEffect, useState } from 'react';

/** Returns the value as it was when it last stayed unchanged for `delayMs`. */
export function useDebounced<T extends object>(value: T, delayMs: number): T {
  const [debounced, setDebounced] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(value), delayMs);
    return () => clearTimeout(timer);
  }, [value, delayMs]);
  return debounced;
}
