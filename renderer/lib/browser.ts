/** Safe access to browser storage and Web Locks. */
import { createWindowLocks, type WindowLocks } from './window-locks.ts';

/** Returns `localStorage`, or null if it is unavailable. */
export function browserStorage(): Storage | null {
  try {
    return localStorage;
  } catch {
    return null;
  }
}

// Web Locks need a secure context, and `navigator` may be missing outside a browser.
const hasLocks = typeof navigator !== 'undefined' && 'locks' in navigator;
/** The locks held by this window. */
export const windowLocks: WindowLocks = createWindowLocks(hasLocks ? navigator.locks : null);

/** Whether this page runs on another device than its workstation. Only the LAN listener uses HTTPS. */
export const isOverLan = (): boolean => location.protocol === 'https:';
