/** The app and the demo are scripts in a checkout (`npm start`), and subcommands in the npm package (`printraft start`). */

export type Invocation = Readonly<{
  isInstalled: boolean;
  /** What the user types before the options, for help and hints. */
  command: string;
  args: readonly string[];
}>;

const SCRIPTS = { start: 'start --', demo: 'run demo --' };

/** @param argv the arguments after the script's name */
export function readInvocation(name: keyof typeof SCRIPTS, argv: readonly string[]): Invocation {
  if (argv[0] === name) return { isInstalled: true, command: `printraft ${name}`, args: argv.slice(1) };
  // PowerShell's `npm` would drop the options.
  const npm = process.platform === 'win32' ? 'npm.cmd' : 'npm';
  return { isInstalled: false, command: `${npm} ${SCRIPTS[name]}`, args: argv };
}
