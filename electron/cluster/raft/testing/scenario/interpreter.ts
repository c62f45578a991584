/**
 * Runs text scenarios in the style of etcd-io/raft's data-driven tests: one command per line, followed by its
 * indented output.
 */
import { InvariantError } from '../../core.ts';
import { Violation } from '../violation.ts';
import { Arguments, ScenarioError } from './arguments.ts';
import { VERBS } from './verbs.ts';
import { ScenarioWorld } from './world.ts';

/**
 * Runs a scenario with all of the simulator's safety checks.
 * @param text the scenario; indented lines are ignored
 * @returns the scenario with fresh output. A violation is reported in the output and skips the remaining
 * commands.
 * @throws ScenarioError with the line number if the scenario is invalid
 */
export function runScenario(text: string): string {
  const world = new ScenarioWorld();
  const output: string[] = [];
  let violated = false;
  for (const [i, line] of text.split('\n').entries()) {
    if (line.startsWith(' ')) continue;
    output.push(line.trimEnd());
    if (violated) continue;
    try {
      runCommand(world, line);
    } catch (cause) {
      if (cause instanceof ScenarioError)
        throw new ScenarioError(`line ${i + 1}, “${line.trim()}”: ${cause.message}`, { cause });
      if (!(cause instanceof Violation) && !(cause instanceof InvariantError)) throw cause;
      violated = true;
      world.lines.push(`VIOLATED: ${cause.message}`);
    }
    output.push(...world.lines.splice(0).map((outputLine) => `  ${outputLine}`));
  }
  return output.join('\n');
}

function runCommand(world: ScenarioWorld, line: string): void {
  const [name, ...words] = line.replace(/#.*/, '').trim().split(/\s+/);
  if (name === undefined || name === '') return;
  const verb = Object.hasOwn(VERBS, name) ? VERBS[name] : undefined;
  if (verb === undefined) throw new ScenarioError(`unknown command “${name}”`);
  const args = new Arguments(words);
  verb.run(world, args);
  args.end();
}
