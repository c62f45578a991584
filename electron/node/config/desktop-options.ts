/** The command line of the desktop app. */
import { beforeTerminator } from '../../platform/flags.ts';
import { nodeProgram, type Options } from './headless-options.ts';

export type DesktopArguments = Options & Readonly<{ hidden: boolean }>;

/**
 * Ignores unknown arguments, because Chromium's switches and deep links arrive in the same list. Nothing after
 * `--` is read as an option, so a deep link cannot inject one.
 * @throws UsageError
 */
export function parseDesktopArguments(argv: readonly string[]): DesktopArguments {
  return nodeProgram()
    .option('--hidden', 'start without showing the window', false)
    .helpOption(false)
    .allowUnknownOption()
    .allowExcessArguments()
    .parse(argv, { from: 'user' })
    .opts<DesktopArguments>();
}

/** Matches a CLI command. Any plain word counts, so that a mistyped command gets an error instead of a window. */
const COMMAND = /^([a-z][a-z-]*|-h|--help|-V|--version)$/i;

/** Returns the arguments for the `printraft` command line, or null if the app should open. */
export function commandArguments(argv: readonly string[]): readonly string[] | null {
  const { options } = nodeProgram();
  const takesValue = (arg?: string) =>
    options.some(({ long, short, required }) => required && arg !== undefined && [long, short].includes(arg));
  for (const [index, arg] of beforeTerminator(argv).entries()) {
    // A deep link must not be able to append a command.
    if (/^printraft:/i.test(arg)) return null;
    // Chromium requires --no-sandbox as root, and an AppImage may add it.
    if (COMMAND.test(arg) && !takesValue(argv[index - 1]))
      return argv.filter((each) => each !== '--no-sandbox');
  }
  return null;
}
