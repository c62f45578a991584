/**
 * Fills in placeholders as PrusaSlicer and its descendants do. This runs in `apply`, so it supports no loops,
 * and only arithmetic that every runtime rounds alike. See https://help.prusa3d.com/article/macros_1775.
 */
import jsep from 'jsep';
import type { SnippetFault } from './schema.ts';

/** By name, such as `max_layer_z` or `print_bed_max[0]`. NaN is a value that is not known. */
export type Variables = ReadonlyMap<string, number>;

type Value = number | boolean;

/**
 * The longest expression. The parser recurses, and a stack overflow on just one workstation would make the
 * workstations disagree.
 */
const MAX_EXPRESSION = 300;
/**
 * The largest result, far beyond any length, speed or delay. Much larger numbers would be written with an
 * exponent, which G-code lacks.
 */
const MAX_NUMBER = 1e9;

/** A placeholder, the older `[name]`, a comment or other text. Stock profiles put `{endif}` at the end of a comment. */
const TOKEN = /\{([^{}]*)\}|\[([a-z_]+)\]|;(?:(?!\{ *(?:if|elsif|else|endif)\b).)*|[^{};[]+|[^]/g;
const KEYWORD = /^\s*(?:(if|elsif)\b([^]*)|(else|endif)\s*$)/;

jsep.addUnaryOp('not');
jsep.addBinaryOp('or', 1);
jsep.addBinaryOp('and', 2);
jsep.addBinaryOp('<>', 6);

const either = (a: number, b: number) => a !== 0 || b !== 0;
const both = (a: number, b: number) => a !== 0 && b !== 0;
const not = (a: number) => a === 0;

/** The operators and functions. A sign counts as an operation with 0 on its left: -5 is 0 - 5. */
const OPERATIONS = new Map(
  Object.entries<(a: number, b: number) => Value>({
    '+': (a, b) => a + b,
    '-': (a, b) => a - b,
    '*': (a, b) => a * b,
    '/': (a, b) => a / b,
    '%': (a, b) => a % b,
    '<': (a, b) => a < b,
    '>': (a, b) => a > b,
    '<=': (a, b) => a <= b,
    '>=': (a, b) => a >= b,
    '==': (a, b) => a === b,
    '!=': (a, b) => a !== b,
    '<>': (a, b) => a !== b,
    '||': either,
    or: either,
    '&&': both,
    and: both,
    '!': not,
    not,
    min: Math.min,
    max: Math.max,
    abs: Math.abs,
    int: Math.trunc,
    round: Math.round,
    floor: Math.floor,
    ceil: Math.ceil,
  }),
);

function unsupported(): never {
  throw new SyntaxError('Unsupported expression');
}

/** Evaluates every operand, so that a mistake shows whichever branch is taken. An unknown operand gives NaN. */
function evaluate(expression: jsep.Expression, variables: Variables): Value {
  const valueOf = (operand: jsep.Expression) => evaluate(operand, variables);
  const call = (name: unknown, ...operands: jsep.Expression[]) => {
    const operation: (...values: number[]) => Value = OPERATIONS.get(String(name)) ?? unsupported();
    const values = operands.map((operand) => Number(valueOf(operand)));
    if (values.length !== operation.length) unsupported();
    return values.some(Number.isNaN) ? NaN : operation(...values);
  };
  const node = expression as jsep.CoreExpression;
  switch (node.type) {
    case 'Literal':
      return typeof node.value === 'number' || typeof node.value === 'boolean' ? node.value : unsupported();
    case 'Identifier':
      return variables.get(node.name) ?? unsupported();
    case 'MemberExpression': {
      const { name } = node.object;
      const key = typeof name === 'string' ? `${name}[${valueOf(node.property)}]` : '';
      return variables.get(key) ?? unsupported();
    }
    case 'UnaryExpression':
      return /[-+]/.test(node.operator)
        ? call(node.operator, jsep('0'), node.argument)
        : call(node.operator, node.argument);
    case 'BinaryExpression':
      return call(node.operator, node.left, node.right);
    case 'CallExpression':
      return call(node.callee.name, ...node.arguments);
    case 'ConditionalExpression': {
      const test = valueOf(node.test);
      const consequent = valueOf(node.consequent);
      const alternate = valueOf(node.alternate);
      if (Number.isNaN(test)) return NaN;
      return test ? consequent : alternate;
    }
    default:
      return unsupported();
  }
}

/** Null if the text is not an expression of these variables. */
function valueOfText(source: string, variables: Variables): Value | null {
  try {
    return source.length > MAX_EXPRESSION ? null : evaluate(jsep(source), variables);
  } catch {
    return null;
  }
}

/**
 * Returns the text of the branches that are taken, with each computed number still in braces: `G1 Z{12.4}`.
 * The braces distinguish it from a number that a person typed, and `withoutBraces` removes them. The fault
 * `badPlaceholder` would occur for any print, and `noNumber` only with these variables.
 */
export function fillPlaceholders(template: string, variables: Variables): string | SnippetFault {
  /** For each open `{if}`: whether its branch is yet to come, is being read, or is over. */
  const blocks: ('ahead' | 'taken' | 'over')[] = [];
  const isTaken = () => blocks.every((block) => block === 'taken');
  let filled = '';
  let unfilled: SnippetFault | undefined;
  for (const [text, braced, bracketed] of template.matchAll(TOKEN)) {
    const bad = { problem: 'badPlaceholder', text } as const;
    const source = braced ?? bracketed;
    if (text === '{' || text === '}') return bad;
    if (source === undefined) {
      if (isTaken()) filled += text;
      continue;
    }
    const [, opening, condition = 'true', closing] = KEYWORD.exec(source) ?? [];
    const keyword = opening ?? closing;
    const value = valueOfText(keyword ? condition : source, variables);
    if (value === null) return bad;
    if (keyword) {
      const before = keyword === 'if' ? 'ahead' : blocks.pop();
      if (before === undefined) return bad;
      if (before === 'ahead' && isTaken() && Number.isNaN(value)) unfilled ??= { problem: 'noNumber', text };
      if (keyword !== 'endif') blocks.push(before !== 'ahead' ? 'over' : value ? 'taken' : 'ahead');
    } else if (isTaken()) {
      if (typeof value === 'number' && Math.abs(value) < MAX_NUMBER)
        filled += `{${Math.round(value * 1_000) / 1_000}}`;
      else unfilled ??= { problem: 'noNumber', text };
    }
  }
  return blocks.length > 0 ? { problem: 'badPlaceholder', text: '{if}' } : (unfilled ?? filled);
}

export const withoutBraces = (filled: string): string => filled.replace(/\{([-\d.]+)\}/g, '$1');
