/** Entry point of the Electron main process, which runs the workstation. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatAddress } from '../shared/contract/address.ts';
import { directoryOf, intentOf } from './asked.ts';
import { keepCrash } from './crash.ts';
import { parseDesktopArguments } from './desktop-options.ts';
import { runDesktop } from './desktop/app.ts';
import { createLogFile } from './desktop/logs/log-file.ts';
import { temporaryProfileRoot } from './desktop/profile.ts';
import { hasObsoleteFormat } from './found.ts';
import type { Intent } from './intent.ts';
import { obeyStarter, tellStarter } from './launch/obey.ts';
import { askedLan } from './lan-address.ts';
import { createLogger, writeToStderr } from './logging/logger.ts';
import { consoleDirectory, die } from './process.ts';
import { runNode } from './run-node.ts';

const beside = (file: string) => fileURLToPath(new URL(file, import.meta.url));

function main(): void {
  // In an unpackaged app, argv also contains the app directory.
  const options = parseDesktopArguments(process.argv.slice(process.defaultApp ? 2 : 1));
  const directory = directoryOf(options);
  const profileRoot = hasObsoleteFormat(directory) ? temporaryProfileRoot(directory) : directory;
  const logs = createLogFile(join(profileRoot, 'desktop', 'logs'));
  const log = createLogger([writeToStderr, logs.write]);
  // A closed terminal must not stop the workstation.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  // Electron's default exit closes the window first, which the app would treat as a failure.
  let exit: (code: number) => void = (code) => process.exit(code);
  for (const event of ['uncaughtException', 'unhandledRejection'] as const) {
    process.on(event, (cause: unknown) => {
      log.fatal(keepCrash(directory, cause));
      exit(1);
    });
  }
  const console = consoleDirectory();
  if (console === null) throw new Error('The web UI is not built. Run npm run build.');
  exit = runDesktop({
    directory,
    profileRoot,
    build: __BUILD__,
    console,
    preload: beside('preload.cjs'),
    early: beside('scheme.cjs'),
    icons: beside('../desktop/icons'),
    hidden: options.hidden,
    start: async (fatal, startsOver) => {
      const { http, link, name } = options;
      const lanHttp = askedLan(options.lanHttp);
      // Ignore the flags after starting over: `--found` would create a second shop with the same name.
      const intent: Intent = startsOver ? { kind: 'goOn', name } : await intentOf(options);
      const own = { directory, http, link, lanHttp, intent, startsOver, httpMayBeOff: true };
      const running = await runNode({ ...own, console, build: __BUILD__, log, fatal });
      tellStarter({ rest: running.http === null ? null : formatAddress(running.http) });
      return running;
    },
    log,
    logs,
    loginArgs: options.data === undefined ? [] : ['--data', directory],
    steer: obeyStarter,
    ready: () => tellStarter('ready'),
  });
}

try {
  main();
} catch (cause) {
  die(cause);
}
