/** Finds the commands that a G-code template gives, whatever is on the plate. Pure. */
import { commandIn } from './gcode.ts';

/** A command's text between its placeholders. `M140 S[bed]` has `M140 S` and an empty piece. */
type Pattern = readonly string[];

/** Stands for whatever a placeholder or a condition gives. */
const ANYTHING = '\0';
const LEADING_CONDITIONS = new RegExp(`^[\\s${ANYTHING}]+`);

/** Undoes the escapes of the settings block. */
export const linesOf = (value: string): string[] =>
  value
    .replace(/\\(.)/g, (_, letter: string) => (letter === 'n' || letter === 'r' ? '\n' : letter))
    .split('\n');

/** Those that it always gives, unless the conditional ones are asked for too. */
export function patternsOf(template: string, { withConditional = false } = {}): Pattern[] {
  let depth = 0;
  const pieces = linesOf(template)
    .join('\n')
    .split(/(\{[^{}]*\}|\[\w+(?:\[\w+\])?\])/)
    .map((piece, position) => {
      const isPlaceholder = position % 2 === 1;
      if (!isPlaceholder) return depth > 0 && !withConditional ? piece.replace(/[^\n]+/g, ANYTHING) : piece;
      depth += (piece.match(/\bif\b/g)?.length ?? 0) - (piece.match(/\bendif\b/g)?.length ?? 0);
      return ANYTHING;
    });
  const commands = pieces
    .join('')
    .split('\n')
    .map((line) => commandIn(withConditional ? line.replace(LEADING_CONDITIONS, '') : line));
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

/** The commands that no line of the templates accounts for. A template has no loops, so each line gives at most one. */
export function outsideOf(templates: readonly string[], commands: readonly string[]): string[] {
  const rest = [...commands];
  for (const pattern of templates.flatMap((template) => patternsOf(template, { withConditional: true }))) {
    const found = rest.findIndex((command) => matches(pattern, command));
    if (found >= 0) rest.splice(found, 1);
  }
  return rest;
}
