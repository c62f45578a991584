/**
 * Maps zod issues from command schemas to codes and bounds. The schemas' own messages are English, for API
 * clients; the codes let the UI translate them.
 */
import type { z } from 'zod';
import type { en } from '../i18n/en/index.ts';
import type { Translator } from '../i18n/translator.ts';

type ZodIssue = z.core.$ZodIssue;
type Texts = typeof en.imports.shape;
/** `none` is for unitless numbers. */
type Unit = keyof Texts['units'] | 'none';
type SimpleKind = Exclude<
  keyof Texts,
  'units' | 'one' | 'textTooLong' | 'notIntegerWithUnit' | 'tooSmall' | 'tooBig'
>;

/** A value of the wrong type or size. Third-party files only produce a `SimpleKind`. */
export type SchemaIssue =
  | Readonly<{ kind: SimpleKind }>
  | Readonly<{ kind: 'textTooLong'; max: number }>
  | Readonly<{ kind: 'notIntegerWithUnit'; unit: Unit }>
  | Readonly<{ kind: 'tooSmall' | 'tooBig'; bound: number; unit: Unit }>;

/** Returns a fragment to follow the value's location: `must be at most 64 slots`. */
export function formatSchemaIssue({ t }: Translator, issue: SchemaIssue): string {
  switch (issue.kind) {
    case 'textTooLong':
      return t('imports.shape.textTooLong', { max: issue.max });
    case 'notIntegerWithUnit':
      return issue.unit === 'none'
        ? t('imports.shape.notInteger')
        : t('imports.shape.notIntegerWithUnit', { unit: t(`imports.shape.units.${issue.unit}`) });
    case 'tooSmall':
    case 'tooBig':
      return t(`imports.shape.${issue.kind}`, { bound: formatAmount(t, issue.bound, issue.unit) });
    default:
      return t(`imports.shape.${issue.kind}`);
  }
}

function formatAmount(t: Translator['t'], amount: number, unit: Unit): string {
  if (unit === 'none') return String(amount);
  const hasSingular = unit === 'copies' || unit === 'spools' || unit === 'slots' || unit === 'seconds';
  return `${amount} ${t(amount === 1 && hasSingular ? `imports.shape.one.${unit}` : `imports.shape.units.${unit}`)}`;
}

const isMass = (name: string) => name.endsWith('Mg');
const isTimestamp = (name: string) => name.endsWith('At');

/** Infers a field's unit from its name. */
function unitOf(name: string): Unit {
  switch (name) {
    case 'copies':
    case 'slots':
    case 'lines':
      return name;
    case 'count':
      return 'spools';
    case 'tags':
      return 'tags';
    case 'materials':
      return 'materials';
    case 'nozzlesUm':
      return 'um';
    case 'moreHexes':
      return 'colours';
    case 'densityMgPerCm3':
      return 'density';
    case 'estimateSeconds':
      return 'seconds';
    case 'priceCents':
    case 'hourlyRateCents':
      return 'hundredths';
  }
  if (isMass(name)) return 'milligrams';
  if (isTimestamp(name)) return 'milliseconds';
  if (name.endsWith('Um')) return 'um';
  if (name.endsWith('Mm')) return 'mm';
  return name.endsWith('C') ? 'celsius' : 'none';
}

/** Resolves a union issue to the first issue of the closest-matching branch. */
function innermost(issue: ZodIssue): ZodIssue {
  if (issue.code !== 'invalid_union') return issue;
  const depth = (issues: readonly ZodIssue[]) => Math.max(...issues.map(({ path }) => path.length));
  const [closest] = issue.errors.filter(({ length }) => length > 0).sort((a, b) => depth(b) - depth(a));
  const [first] = closest ?? [];
  return first === undefined ? issue : innermost(first);
}

/**
 * Returns null for issues that imported commands cannot produce.
 * @param zodIssue from the schema of a single command
 */
export function toSchemaIssue(zodIssue: ZodIssue): SchemaIssue | null {
  const issue = innermost(zodIssue);
  const name = issue.path.findLast((part) => typeof part === 'string') ?? '';
  switch (issue.code) {
    case 'custom':
      return customIssue(issue.params?.['reason']);
    case 'invalid_format':
      return name === 'hex' || name === 'moreHexes' ? { kind: 'colour' } : null;
    case 'invalid_type':
      if (issue.expected === 'string') return { kind: 'text' };
      return issue.expected === 'number' || issue.expected === 'int'
        ? { kind: 'notIntegerWithUnit', unit: unitOf(name) }
        : null;
    case 'too_small':
      return tooSmall(issue.origin, Number(issue.minimum), name);
    case 'too_big':
      return tooBig(issue.origin, Number(issue.maximum), name);
    default:
      return null;
  }
}

function customIssue(reason: unknown): SchemaIssue | null {
  const kind = (['controls', 'illFormed', 'reserved', 'noCommand'] as const).find(
    (known) => known === reason,
  );
  return kind ? { kind } : null;
}

function tooSmall(origin: string, minimum: number, name: string): SchemaIssue {
  if (origin === 'string') return { kind: 'blank' };
  if (isTimestamp(name)) return { kind: 'dateTooEarly' };
  if (name === 'priority') return { kind: 'priority' };
  if (isMass(name) || name.includes('Cents')) return { kind: minimum > 0 ? 'notPositive' : 'negative' };
  return { kind: 'tooSmall', bound: minimum, unit: unitOf(name) };
}

function tooBig(origin: string, maximum: number, name: string): SchemaIssue {
  if (origin === 'string') return { kind: 'textTooLong', max: maximum };
  if (isTimestamp(name)) return { kind: 'dateTooLate' };
  if (name === 'priority') return { kind: 'priority' };
  if (name.includes('Cents')) return { kind: 'priceTooHigh' };
  if (isMass(name)) return { kind: 'weightTooHigh' };
  const unit = origin === 'array' && name === 'nozzlesUm' ? 'nozzles' : unitOf(name);
  return { kind: 'tooBig', bound: maximum, unit: origin === 'array' && unit === 'none' ? 'entries' : unit };
}
