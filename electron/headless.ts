#!/usr/bin/env -S node --max-semi-space-size=4
/**
 * `npm run node` and `printraft-node`: one workstation without a window. Without the flag above, V8 would keep 32 MB or
 * more for short-lived objects.
 */
import { execFile } from 'node:child_process';
import { formatAddress } from '#shared/contract/address.ts';
import { resolveDataDir, resolveStartupMode } from './node/config/resolve-options.ts';
import { parseOptions } from './node/config/headless-options.ts';
import { resolveLanAddress } from './node/config/lan-address.ts';
import { die, NO_AUTH_NOTICE, printError } from './node/process.ts';
import { runProcess } from './node/run-process.ts';
import { readPassphrase } from './cli/password.ts';
import { UsageError } from './platform/flags.ts';

async function askPassphrase(): Promise<string> {
  const passphrase = process.stdin.isTTY
    ? await readPassphrase(process.stdin, process.stderr, new AbortController())
    : '';
  if (passphrase !== '') return passphrase;
  throw new UsageError('This backup has a passphrase. Set PRINTRAFT_BACKUP_PASSPHRASE.');
}

/** Tells systemd that the service is ready. Node cannot write to its datagram socket directly. */
function notifySystemd(): void {
  if (!process.env.NOTIFY_SOCKET) return;
  execFile('systemd-notify', ['--ready'], (error) => {
    if (error !== null) printError(`printraft: Cannot notify systemd (${error.message.trim()}).`);
  });
}

async function main(): Promise<void> {
  const options = parseOptions(process.argv.slice(2));
  const { http, link: peerAddress } = options;
  const lanHttp = resolveLanAddress(options.lanHttp);
  const startupMode = await resolveStartupMode(options, askPassphrase);
  const noAuth = options.auth === false;
  const running = await runProcess({
    directory: resolveDataDir(options),
    http,
    peerAddress,
    lanHttp,
    noAuth,
    slicers: () => options.slicer ?? [],
    openscad: options.openscad,
    startupMode,
  });
  const signIn = noAuth ? NO_AUTH_NOTICE : `Sign in: ${running.signInLink(running.http)}`;
  process.stdout.write(
    `${running.shop ?? 'no shop yet'} · http://${formatAddress(running.http)}\n${signIn}\n`,
  );
  notifySystemd();
}

main().catch(die);
