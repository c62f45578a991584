/** `npm run scenario -- FILE…`: runs Raft scenarios and compares their output with the expected output. */
import { readFile, writeFile } from 'node:fs/promises';
import { createProgram } from '#electron/platform/flags.ts';
import { runScenario } from '#electron/cluster/raft/testing/scenario/interpreter.ts';
import { VERBS } from '#electron/cluster/raft/testing/scenario/verbs.ts';

const LANGUAGE = `
A scenario is a list of commands, each followed by its expected output, indented. # starts a comment. Nothing is random:
time passes, messages arrive and writes complete only when a command says so. The simulator's safety checks run at every
step, and print VIOLATED if one fails.

Output:
  3/t2, 1-3/t2         entry 3, or entries 1 to 3, of term 2
  [..3/t1]             a snapshot up to entry 3
  durable, commit      the node's last synced index, and its commit index
  voters A B with A C  a joint configuration: the new voters, then the outgoing ones

Commands (nodes are n1 to n9, and TYPE is a message type as "messages" prints it):
${Object.values(VERBS)
  .map(({ usage, description }) => `  ${usage}\n      ${description}`)
  .join('\n')}`;

const print = (line: string) => process.stdout.write(`${line}\n`);

/** Lines of context before the first difference. */
const CONTEXT = 5;

/** @returns whether the output matches the file */
async function runFile(file: string, write: boolean): Promise<boolean> {
  const expected = await readFile(file, 'utf8');
  const actual = runScenario(expected);
  if (write) await writeFile(file, actual);
  const same = write || actual === expected;
  print(`${file}: ${write ? 'written' : same ? 'as expected' : 'not as expected'}`);
  if (!same) printFirstDifference(expected.split('\n'), actual.split('\n'));
  return same;
}

/** Prints only the first difference, since later ones may follow from it. */
function printFirstDifference(expected: readonly string[], actual: readonly string[]): void {
  const at = actual.findIndex((line, i) => line !== expected[i]);
  const first = at === -1 ? actual.length : at;
  for (const line of actual.slice(Math.max(0, first - CONTEXT), first)) print(`    ${line}`);
  print(`  - ${expected[first] ?? '(end of file)'}`);
  print(`  + ${actual[first] ?? '(end of file)'}`);
}

async function main(): Promise<void> {
  const program = createProgram('npm run scenario --')
    .description('Run Raft scenarios and compare their output with the expected output in each file.')
    .argument('<files...>', 'scenario files; see electron/cluster/raft/scenarios/ for examples')
    .option('--write', 'update the expected output instead of comparing it', false)
    .addHelpText('after', LANGUAGE)
    .parse();
  const { write } = program.opts<{ write: boolean }>();
  for (const file of program.args) if (!(await runFile(file, write))) process.exitCode = 1;
}

main().catch((cause: unknown) => {
  process.stderr.write(`scenario: ${cause instanceof Error ? cause.message : String(cause)}\n`);
  process.exitCode = 2;
});
