/** Runs a test tier, or the given test files, and ends with "N passed, M failed". */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { constants, getPriority } from 'node:os';
import { join } from 'node:path';
import { Command, Option } from 'commander';
import { ELECTRON } from '#electron/test/support/app-process.ts';
import { findBrowser } from './browser.ts';
import { NoBrowserError } from './choose-browser.ts';
import { electronPaths, NoDesktopError } from './choose-electron.ts';
import { type Stage, TIERS } from '../../config/test-tiers.ts';
import { findElectron, findRuntime, isRoot } from './electron-runtime.ts';
import build from './global-setup.ts';
import { isolated, offline } from './isolation.ts';
import { shardOfCommit, SHARDS, shardStages } from './rotation.ts';
import { listSuiteFiles, VITEST_CONFIG } from './suite-files.ts';
import { printSummary } from './sum-results.ts';

const VITEST = ['node_modules/vitest/vitest.mjs', 'run', '--config', VITEST_CONFIG];

/** Linux shares the processor equally between sessions, so a detached process would escape `nice`. */
function inheritPriority(pid: number): void {
  try {
    if (getPriority() > 0) writeFileSync(`/proc/${pid}/autogroup`, String(getPriority()));
  } catch {
    // This system does not schedule by session.
  }
}

/** Runs a command in its own process group, so that no workstation or browser outlives it. */
async function run([file = '', ...args]: readonly string[], env = {}): Promise<boolean> {
  const detached = process.platform !== 'win32';
  const child = spawn(file, args, { stdio: 'inherit', detached, env: { ...process.env, ...env } });
  if (child.pid !== undefined) inheritPriority(child.pid);
  const killGroup = (signal: NodeJS.Signals) => {
    try {
      if (child.pid !== undefined) process.kill(detached ? -child.pid : child.pid, signal);
    } catch {
      // The group has already exited.
    }
  };
  const received: NodeJS.Signals[] = [];
  const forward = (signal: NodeJS.Signals) => {
    received.push(signal);
    killGroup(signal);
  };
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of signals) process.on(signal, forward);
  await once(child, 'exit');
  for (const signal of signals) process.off(signal, forward);
  killGroup('SIGKILL');
  if (received[0] !== undefined) process.exit(128 + constants.signals[received[0]]);
  return child.exitCode === 0;
}

/** Returns whether the stage passed. A missing browser or Electron fails the stage. */
async function runStage({ suite, files = [] }: Stage, vitestArgs: readonly string[]): Promise<boolean> {
  // Vitest ignores a filter that matches nothing, so a renamed file would silently leave its tier.
  const missing = files.find((file) => !existsSync(file));
  if (missing !== undefined) throw new Error(`test-tiers.ts lists ${missing}, which does not exist.`);
  const args = [...VITEST, `--project=${suite}`, ...files, ...vitestArgs];
  const command = [process.execPath, ...args];
  try {
    // Found once here, so that parallel workers do not both try to install a browser.
    if (suite === 'keyboard' || suite === 'browser')
      return await run(command, { PRINTRAFT_BROWSER: await findBrowser() });
    if (suite === 'boringssl') {
      const inElectron = [join(await findRuntime(), electronPaths(process.platform).executable), ...args];
      const isLinux = process.platform === 'linux';
      return await run(isLinux ? offline(inElectron, isRoot) : inElectron, { ELECTRON_RUN_AS_NODE: '1' });
    }
    if (suite !== 'desktop') return await run(command);
    // NO_AT_BRIDGE keeps GTK from starting the accessibility bus.
    const env = { [ELECTRON]: await findElectron(), NO_AT_BRIDGE: '1' };
    return await run(process.platform === 'linux' ? isolated(command, isRoot) : command, env);
  } catch (error) {
    if (!(error instanceof NoBrowserError || error instanceof NoDesktopError)) throw error;
    console.error(`Cannot run the ${suite} suite: ${error.message}`);
    return false;
  }
}

const program = new Command('npm test --')
  .argument('[vitest arguments...]', 'file filters and Vitest options')
  .addOption(new Option('--tier <tier>', 'the tier to run').choices(Object.keys(TIERS)).default('quick'))
  .option(
    '--project <suite>',
    'run one suite: mutants, system, real, boringssl, keyboard, browser or desktop (default: unit)',
  )
  .addOption(
    new Option('--parallel <suites>', 'how many suites run at once').choices(['1', '2', '3']).default('1'),
  )
  .addOption(
    new Option(
      '--rotation <shard>',
      "the CI tier's shard of the remaining files (default: by commit count)",
    ).choices(Array.from({ length: SHARDS }, (_, index) => String(index + 1))),
  )
  .option('--rotation-only', "leave out the CI tier's files that run for every commit")
  .allowUnknownOption()
  .parse();
const { tier, project, parallel, rotation, rotationOnly } = program.opts<{
  tier: keyof typeof TIERS;
  project?: string;
  parallel: string;
  rotation?: string;
  rotationOnly?: boolean;
}>();

const countCommits = () => Number(execFileSync('git', ['rev-list', '--count', 'HEAD'], { encoding: 'utf8' }));

/** Returns the CI tier with one shard of the remaining files, and prints which those are. */
async function ciStages(): Promise<readonly Stage[]> {
  const shard = rotation === undefined ? shardOfCommit(countCommits()) : Number(rotation);
  const stages = shardStages(shard, await listSuiteFiles());
  console.log(`Shard ${shard} of ${SHARDS}. Repeat it with: npm run test:ci -- --rotation ${shard}`);
  for (const { suite, files } of stages) for (const file of files) console.log(`  ${suite}: ${file}`);
  if (rotationOnly) return stages.filter(({ files }) => files.length > 0);
  return TIERS.ci.map(({ suite, files }) => {
    const rotating = stages.find((stage) => stage.suite === suite)?.files ?? [];
    return { suite, files: [...files, ...rotating] };
  });
}

async function chooseStages(): Promise<readonly Stage[]> {
  if (project !== undefined || program.args.length > 0) return [{ suite: project ?? 'unit*' }];
  return tier === 'ci' ? ciStages() : TIERS[tier];
}

if (tier === 'full') process.env.PRINTRAFT_TEST_DEPTH = 'full';
const stages = await chooseStages();

const reportOf = ({ suite }: Stage) => `dist/test-results/${tier}-${suite.replace(/\W/g, '')}.json`;
const waiting = [...stages];

async function runWaitingStages(): Promise<void> {
  for (let stage = waiting.shift(); stage !== undefined; stage = waiting.shift()) {
    rmSync(reportOf(stage), { force: true });
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${reportOf(stage)}`];
    if (!(await runStage(stage, [...reporters, ...program.args]))) process.exitCode = 1;
  }
}

// Suites that start together would otherwise each build into dist/.
if (parallel !== '1') build();
await Promise.all(Array.from({ length: Number(parallel) }, runWaitingStages));
await printSummary(stages.map(reportOf));
