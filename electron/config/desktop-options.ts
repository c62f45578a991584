/** The command line of the desktop app. */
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
