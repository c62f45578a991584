/**
 * `npm start` and `printraft start`: opens the desktop app. If no window can be opened, runs the same workstation in
 * this process and serves the web UI.
 */
import { formatAddress } from '#shared/contract/address.ts';
import { fileURLToPath } from 'node:url';
import { resolveDataDir, resolveStartupMode } from './node/config/resolve-options.ts';
import { type Options, parseStartOptions } from './node/config/headless-options.ts';
import type { AppProcess } from './desktop/launch/app-process.ts';
import { resolveLanAddress } from './node/config/lan-address.ts';
import { launch } from './desktop/launch/launch.ts';
import { ToApp } from './desktop/launch/messages.ts';
import { formatFallback } from './desktop/launch/output-text.ts';
import { catchStopSignals } from './desktop/launch/stop-signals.ts';
import { die, NO_AUTH_NOTICE, printError } from './node/process.ts';
import { runProcess } from './node/run-process.ts';
import { readInvocation } from './platform/invocation.ts';
import { openInBrowser } from './platform/open-browser.ts';

const print = (line: string) => process.stdout.write(`${line}\n`);

async function main(): Promise<void> {
  const options = parseStartOptions(process.argv.slice(2));
  // A closed terminal must not stop the launcher.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  // Exit with the parent if it has an IPC channel (npm run dev). A real signal could not be caught on Windows.
  process.once(
    'disconnect',
    () => process.emit('SIGTERM', 'SIGTERM') || process.kill(process.pid, 'SIGTERM'),
  );

  const signals = catchStopSignals();
  const launched = await launch({
    root: fileURLToPath(new URL('../../', import.meta.url)),
    scheme: fileURLToPath(new URL('scheme.cjs', import.meta.url)),
    isRoot: process.getuid?.() === 0,
    userArgs: readInvocation('start', process.argv.slice(2)).args,
    platform: process.platform,
    env: process.env,
    directory: resolveDataDir(options),
    signals,
    print,
    warn: printError,
    started: forwardCommands,
  });
  if (launched.kind === 'ended') process.exit(launched.code);
  signals.close();
  printError(formatFallback(launched.reason));
  await runHeadless(options);
}

/** Forwards the parent's IPC commands to the app. */
function forwardCommands(app: AppProcess): void {
  process.on('message', (message) => {
    const { data } = ToApp.safeParse(message);
    if (data !== undefined) app.send(data);
  });
}

async function runHeadless(options: Options): Promise<void> {
  const { http, link: peerAddress } = options;
  const lanHttp = resolveLanAddress(options.lanHttp);
  const directory = resolveDataDir(options);
  const noAuth = options.auth === false;
  const running = await runProcess({
    directory,
    http,
    peerAddress,
    lanHttp,
    noAuth,
    slicers: () => options.slicer ?? [],
    startupMode: await resolveStartupMode(options),
  });
  print(`PrintRaft is running. Open http://${formatAddress(running.http)} in a browser.`);
  print(noAuth ? NO_AUTH_NOTICE : `Sign in: ${running.signInLink(running.http)}`);
  print(`Data is stored in ${directory}.`);
  print('Press Ctrl-C to stop.');
  // Without a terminal, a script or service manager started this, and nobody is waiting for a browser.
  if (process.stdout.isTTY) await openInBrowser(() => running.signInLink(running.http));
}

main().catch(die);
