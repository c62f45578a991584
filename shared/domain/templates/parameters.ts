/** Reads the parameters of an OpenSCAD template as its Customizer does, and checks values against them. */
import { lowerCase } from '../letter-case.ts';
import { memoize } from '../memoize.ts';
import { sameText } from '../text.ts';
import type { ValueProblem } from './schema.ts';

export type ParameterValue = string | number | boolean;

export type Parameter = Readonly<{
  name: string;
  /** The template's default value. Its type is the parameter's. */
  value: ParameterValue;
  /** Null if any value will do. */
  choices: readonly Readonly<{ value: ParameterValue; label: string }>[] | null;
  /** The limits of a number, or of a text's length. */
  min: number;
  max: number;
}>;

/** The longest text. A longer one fits on no part, and takes minutes to render. */
const MAX_TEMPLATE_TEXT = 200;

const NUMBER = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };
/** A string, a comment, or any other character. An unclosed string or comment runs to the end. */
const TOKEN = /"(?:[^"\\]|\\.)*"?|\/\/[^\n]*|\/\*.*?(?:\*\/|$)|./gs;

/** The value of a string, a number or a boolean in OpenSCAD's notation. Undefined for any other expression. */
export function literalIn(text: string): ParameterValue | undefined {
  if (text === 'true' || text === 'false') return text === 'true';
  if (NUMBER.test(text)) return Number(text);
  return /^"((?:[^"\\]|\\.)*)"$/s
    .exec(text)?.[1]
    ?.replace(/\\(.)/gs, (_, character: string) => ESCAPES[character] ?? character);
}

/** A comment after a parameter is a range such as `[4:0.5:20]`, a list such as `[10:Small, 20:Large]`, or a text's length. */
function limitsIn(comment: string, value: ParameterValue): Pick<Parameter, 'choices' | 'min' | 'max'> {
  const isText = typeof value === 'string';
  const unlimited = { choices: null, min: -Infinity, max: isText ? MAX_TEMPLATE_TEXT : Infinity };
  if (isText && /^\d+$/.test(comment)) return { ...unlimited, max: Math.min(unlimited.max, Number(comment)) };
  const list = /^\[(.+)\]$/.exec(comment)?.[1];
  if (list === undefined || typeof value === 'boolean') return unlimited;
  const range = list.split(':').map((bound) => bound.trim());
  if (!isText && range.every((bound) => NUMBER.test(bound)))
    return { ...unlimited, min: range.length > 1 ? Number(range[0]) : 0, max: Number(range.at(-1)) };
  const choices = (list.match(/(?:"[^"]*"|[^,"])+/g) ?? []).map((entry) => {
    const [first = '', second = first] = (entry.match(/(?:"[^"]*"|[^:"])+/g) ?? []).map((half) =>
      half.trim().replace(/^"(.*)"$/, '$1'),
    );
    return { value: isText ? first : Number(first), label: second };
  });
  return { ...unlimited, choices };
}

/**
 * A template's parameters: the variables with a plain value that come before the first brace, except for
 * those in the group `Hidden`.
 */
export const parametersOf = memoize(readParameters);

function readParameters(source: string): readonly Parameter[] {
  const parameters = new Map<string, Parameter>();
  let statement = '';
  let isHidden = false;
  /** The parameter whose statement ended on the current line. A comment after it gives its limits. */
  let last: Parameter | undefined;
  for (const [token] of source.matchAll(TOKEN)) {
    if (token === '{') break;
    if (token.startsWith('//')) {
      if (last) parameters.set(last.name, { ...last, ...limitsIn(token.slice(2).trim(), last.value) });
    } else if (token.startsWith('/*')) {
      const group = /^\/\*\s*\[([^\]]*)\]/.exec(token)?.[1];
      if (group !== undefined) isHidden = group.trim() === 'Hidden';
    } else if (token === ';') {
      const [, name, text = ''] = /^([\w$]+)\s*=(.*)$/s.exec(statement.trim()) ?? [];
      const value = literalIn(text.trim());
      last = name && value !== undefined && !isHidden ? { name, value, ...limitsIn('', value) } : undefined;
      if (last) parameters.set(last.name, last);
      statement = '';
    } else {
      if (token === '\n') last = undefined;
      statement += token;
      // These two statements have no semicolon.
      if (token === '>' && /^\s*(?:include|use)\s*</.test(statement)) statement = '';
    }
  }
  return [...parameters.values()];
}

const INCLUSION = new RegExp(`\\b(?:include|use)\\s*<([^>]*)>|${TOKEN.source}`, 'gs');

/** The `include` and `use` statements, with the files that they name. */
export const inclusionsIn = (source: string): Readonly<{ statement: string; name: string }>[] =>
  source
    .matchAll(INCLUSION)
    .flatMap(([statement, name]) =>
      name === undefined ? [] : [{ statement, name: name.replace(/[\t\r\n]/g, '') }],
    )
    .toArray();

export const isFont = (path: string): boolean => /\.[ot]tf$/i.test(path);

export const takesText = ({ value, choices }: Parameter): boolean =>
  typeof value === 'string' && choices === null;

const NOT_A_TEXT = /font|schrift|colou?r|farbe|style|align|file|path/i;
const LIKE_A_TEXT = /name|text|line|label|word/i;

/** The parameter that most likely takes the buyer's text: `name_text`, and not the `font_name` before it. */
export function likelyText(source: string): Parameter | undefined {
  const texts = parametersOf(source).filter(
    (parameter) => takesText(parameter) && !NOT_A_TEXT.test(parameter.name),
  );
  return texts.find(({ name, value }) => value !== '' && LIKE_A_TEXT.test(name)) ?? texts[0];
}

type Checked = Readonly<{ value: ParameterValue } | Pick<ValueProblem, 'fault'>>;

const SWITCH = new Map(
  Object.entries({ true: true, yes: true, ja: true, false: false, no: false, nein: false }),
);

/**
 * Turns a text into a parameter's value, and checks it. OpenSCAD itself would ignore a value of the wrong
 * type, and accept one beyond the limits.
 */
export function valueFor({ value: defaultValue, choices, min, max }: Parameter, given: string): Checked {
  const text = given.trim();
  if (/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]/u.test(text)) return { fault: 'control' };
  // A store may say "12,5" or "90 mm". A comma before three digits may separate thousands.
  const digits = text.replace(/\s?mm$/i, '').replace(/,(?=\d{1,2}$)/, '.');
  const number = NUMBER.test(digits) ? Number(digits) : NaN;
  if (choices !== null) {
    const isNamed = (name: ParameterValue) => sameText(String(name), text);
    const choice =
      choices.find(({ value }) => value === text || value === number) ??
      choices.find(({ value, label }) => isNamed(label) || isNamed(value));
    return choice ? { value: choice.value } : { fault: 'notListed' };
  }
  if (typeof defaultValue === 'string')
    return Array.from(text).length > max ? { fault: 'tooLong' } : { value: text };
  if (typeof defaultValue === 'boolean') {
    const value = SWITCH.get(lowerCase(text));
    return value === undefined ? { fault: 'notSwitch' } : { value };
  }
  if (!Number.isFinite(number)) return { fault: 'notNumber' };
  return number < min || number > max ? { fault: 'outOfRange' } : { value: number };
}
