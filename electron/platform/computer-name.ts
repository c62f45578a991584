import { hostname } from 'node:os';

/** Returns the host name, sanitised for use as a workstation name. Never empty. */
export function computerName(): string {
  return (
    hostname()
      .replace(/\p{Cc}/gu, '')
      .trim()
      .slice(0, 80) || 'Workstation'
  );
}
