/** Finds the commands that a G-code template always gives, whatever is on the plate. Pure. */
import { commandIn } from './gcode.ts';

/** A command's text between its placeholders. `M140 S[bed]` has `M140 S` and an empty piece. */
type Pattern = readonly string[];

/** Stands for whatever a placeholder or a condition gives. */
const ANYTHING = '\0';

/** Undoes the escapes of the settings block. */
export const linesOf = (value: string): string[] =>
  value
    .replace(/\\(.)/g, (_, letter: string) => (letter === 'n' || letter === 'r' ? '\n' : letter))
    .split('\n');

export function patternsOf(template: string): Pattern[] {
  let depth = 0;
  const pieces = linesOf(template)
    .join('\n')
    .split(/(\{[^{}]*\}|\[\w+(?:\[\w+\])?\])/)
    .map((piece, position) => {
      const isPlaceholder = position % 2 === 1;
      if (!isPlaceholder) return depth > 0 ? piece.replace(/[^\n]+/g, ANYTHING) : piece;
      depth += (piece.match(/\bif\b/g)?.length ?? 0) - (piece.match(/\bendif\b/g)?.length ?? 0);
      return ANYTHING;
    });
  const commands = pieces.join('').split('\n').map(commandIn);
  // The slicer rewrites the progress.
  return commands
    .filter((command) => /^[A-Z]/i.test(command) && !command.startsWith('M73 '))
    .map((command) => command.split(ANYTHING));
}

function matches([first = '', ...others]: Pattern, command: string): boolean {
  if (others.length === 0) return command === first;
  if (!command.startsWith(first)) return false;
  let at = first.length;
  for (const piece of others.map((other) => other.trim())) {
    const found = command.indexOf(piece, at);
    if (found < 0) return false;
    at = found + piece.length;
  }
  return true;
}

/** The patterns that the commands carry out, in their order. Other commands may come between them. */
export function executedIn(commands: readonly string[], patterns: readonly Pattern[]): Pattern[] {
  let next = 0;
  return patterns.filter((pattern) => {
    const found = commands.findIndex((command, at) => at >= next && matches(pattern, command));
    if (found >= 0) next = found + 1;
    return found >= 0;
  });
}
