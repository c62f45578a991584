/** This computer's system, and its ways of blocking the network. */
import { execFile } from 'node:child_process';
import { isIPv4 } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { OperatingSystem } from '#shared/contract/network.ts';

export const operatingSystem = (): OperatingSystem =>
  process.platform === 'win32' ? 'windows' : process.platform === 'darwin' ? 'macos' : 'linux';

/** How an outgoing connection fails under a rule of Windows' firewall, or without macOS's Local Network permission. */
const BLOCKED: Partial<Record<OperatingSystem, string>> = { windows: 'EACCES', macos: 'EHOSTUNREACH' };

export const mayBeBlocked = (errorCode: string): boolean => errorCode === BLOCKED[operatingSystem()];

/** Prints addresses, because the names of networks and adapters are localised, in an unknown code page. */
const LIST_PUBLIC =
  "Get-NetConnectionProfile | Where-Object NetworkCategory -eq 'Public' | ForEach-Object { (Get-NetIPAddress -InterfaceIndex $_.InterfaceIndex).IPAddress }";

/** This computer's IPv4 addresses on networks that Windows is known to treat as public. Never rejects. */
export async function addressesOnPublicNetworks(): Promise<readonly string[]> {
  if (operatingSystem() !== 'windows') return [];
  const root = process.env['SystemRoot'] ?? 'C:\\Windows';
  try {
    const running = promisify(execFile)(
      join(root, 'System32', 'WindowsPowerShell', 'v1.0', 'powershell.exe'),
      ['-NoProfile', '-NonInteractive', '-Command', LIST_PUBLIC],
      { windowsHide: true, timeout: 30_000 },
    );
    // PowerShell can wait for its input to end.
    running.child.stdin?.end();
    return (await running).stdout.split(/\r?\n/).filter((line) => isIPv4(line));
  } catch {
    // A policy may forbid PowerShell.
    return [];
  }
}
