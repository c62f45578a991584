/** Starts the program behind an npm script that has subcommands, such as `npm run bench -- launch`. */
import process from 'node:process';

type Program = () => Promise<unknown>;

/** For each script, its programs by subcommand. `default` runs if the first argument names none of them. */
const SCRIPTS: Record<string, Record<string, Program>> = {
  sim: {
    default: () => import('./tools/sim/main.ts'),
    days: () => import('./tools/sim/days.ts'),
  },
  bench: {
    default: () => import('./tools/bench/main.ts'),
    detection: () => import('./tools/bench/detection.ts'),
    features: () => import('./tools/bench/features/main.ts'),
    footprint: () => import('./tools/bench/footprint.ts'),
    launch: () => import('./tools/bench/launch.ts'),
    screens: () => import('./tools/bench/screens.ts'),
    upgrade: () => import('./tools/bench/upgrade.ts'),
    watching: () => import('./tools/bench/watching.ts'),
  },
  shots: {
    default: () => import('./tools/screenshots/main.ts'),
    app: () => import('./tools/screenshots/app.ts'),
  },
  dist: {
    default: () => import('./package/main.ts'),
    headless: () => import('./package/headless/main.ts'),
  },
  release: {
    format: () => import('./tools/release/main.ts'),
    sign: () => import('./package/sign.ts'),
    smoke: () => import('./package/smoke.ts'),
  },
};

const [script = '', first = ''] = process.argv.slice(2);
const programs = new Map(Object.entries(SCRIPTS[script] ?? {}));
const subcommands = [...programs.keys()].filter((name) => name !== 'default');
const isSubcommand = subcommands.includes(first);
const program = programs.get(isSubcommand ? first : 'default');

if (program === undefined || first === '--help')
  console.log(`Subcommands of npm run ${script}: ${subcommands.join(', ')}`);
// The programs read their own arguments from process.argv.
process.argv.splice(2, isSubcommand ? 2 : 1);
if (program !== undefined) await program();
else if (first !== '--help') process.exitCode = 1;
