/** `npm run printraft`, and `printraft` in the headless package. */
import { runInProcess } from './cli/process.ts';

const { argv, env } = process;
// npm runs scripts in the project folder, but relative paths should start where the command was typed.
if (env['npm_lifecycle_event'] === 'printraft' && env['INIT_CWD']) process.chdir(env['INIT_CWD']);

void runInProcess(argv.slice(2)).then((code) => (process.exitCode = code));
