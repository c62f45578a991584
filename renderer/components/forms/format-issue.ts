/**
 * Formats validation issues in the user's language. The contract's messages are English and meant for API
 * clients, so this uses the issue's code and bounds, and the unit implied by the field name.
 */
import { z } from 'zod';
import type { Translator } from '#shared/i18n/translator.ts';
import { MIN_PASSWORD_LENGTH } from '#shared/contract/access.ts';

type Issue = z.core.$ZodIssue;

const EXAMPLES = ['grams', 'millimetres', 'density', 'money', 'whole'] as const;
/** Params of the custom issues raised by the form parsers and the contract's text schemas. */
const Params = z.discriminatedUnion('reason', [
  z.object({
    reason: z.enum([
      'empty',
      'noItems',
      'noParts',
      'noQuantity',
      'exists',
      'duration',
      'moment',
      'date',
      'controls',
      'illFormed',
      'path',
      'noCommand',
      'reserved',
    ]),
  }),
  z.object({ reason: z.enum(['number', 'numbers']), example: z.enum(EXAMPLES) }),
  z.object({ reason: z.enum(['pin', 'mismatch', 'printerAddress', 'cameraAddress', 'addressInUse']) }),
  z.object({
    reason: z.enum(['webAddress', 'httpsAddress', 'ntfyAddress', 'brokerAddress', 'signingSecret', 'topic']),
  }),
  z.object({ reason: z.enum(['mailServer', 'emailAddress', 'botToken', 'chatId']) }),
  z.object({
    reason: z.enum(['unchosen', 'repeated', 'sameColour', 'noChosenParts', 'combination', 'samePrice']),
  }),
  z.object({ reason: z.literal('password') }),
  z.object({ reason: z.literal('twoWays'), typed: z.string() }),
]);

/** Says what to do about an issue. It is shown at its field, so it does not name it. */
export function formatIssue(translator: Translator, issue: Issue, name: string): string {
  const { t } = translator;
  switch (issue.code) {
    case 'custom':
      return formatCustomIssue(translator, issue.params);
    case 'too_small':
      return formatLimit(translator, 'least', issue.origin, Number(issue.minimum), name);
    case 'too_big':
      return formatLimit(translator, 'most', issue.origin, Number(issue.maximum), name);
    case 'invalid_format':
      return t('forms.issues.colour');
    case 'invalid_value':
      return t('forms.issues.unchosen');
    case 'invalid_type':
      return t(issue.expected === 'int' ? 'forms.issues.whole' : 'forms.issues.invalid');
    default:
      return t('forms.issues.invalid');
  }
}

function formatCustomIssue({ t, number, money }: Translator, params: unknown): string {
  const { data } = Params.safeParse(params);
  if (data === undefined) return t('forms.issues.invalid');
  if (data.reason === 'password') return t('forms.issues.least.string', { limit: MIN_PASSWORD_LENGTH });
  if (data.reason === 'illFormed') return t('forms.issues.controls');
  if (data.reason === 'twoWays') {
    const [whole = '', decimals = ''] = data.typed.split(/[.,]/);
    const asDecimal = Number(`${whole}.${decimals}`);
    // Show at least one decimal place: a bare 1 would not illustrate the format.
    const small = Number.isInteger(asDecimal)
      ? number(asDecimal + 0.5).replace(/5$/, '0')
      : number(asDecimal);
    return t('forms.issues.ambiguous', { thousands: whole + decimals, decimals: small });
  }
  if (data.reason !== 'number' && data.reason !== 'numbers') return t(`forms.issues.${data.reason}`);
  if (data.reason === 'numbers') {
    const example = [number(0.4), number(0.6)].join(number(0.5).includes(',') ? '; ' : ', ');
    return t('forms.issues.numbers', { example });
  }
  const examples = {
    grams: number(12.5),
    millimetres: number(0.4),
    density: number(1.24),
    money: money(2_490),
    whole: '3',
  };
  return t('forms.issues.number', { example: examples[data.example] });
}

function formatLimit(
  translator: Translator,
  side: 'least' | 'most',
  origin: string,
  limit: number,
  name: string,
): string {
  const { t, number } = translator;
  const isLeast = side === 'least';
  if (origin === 'string' || origin === 'array') {
    if (isLeast && limit === 1) return t('forms.issues.empty');
    return t(isLeast ? 'forms.issues.least.string' : `forms.issues.most.${origin}`, { limit: number(limit) });
  }
  if (name.endsWith('At')) return t('forms.issues.year');
  const typed = asTyped(translator, name, limit);
  // The least that can be stored, such as a milligram, would mean nothing to anyone.
  if (isLeast && limit === 1 && typed !== undefined) return t('forms.issues.positive');
  return t(`forms.issues.${side}.number`, { limit: typed ?? number(limit) });
}

/** A stored value in the unit that its field is typed in. Undefined if the two are the same. */
function asTyped(translator: Translator, name: string, value: number): string | undefined {
  if (/(Mg|used\d+)$/.test(name)) return translator.roundedWeight(value);
  if (name.endsWith('Um')) return translator.millimetres(value);
  if (name.includes('Cents')) return translator.money(value);
  if (name === 'densityMgPerCm3') return translator.number(value / 1_000);
  return name === 'estimateSeconds' ? translator.printTime(value * 1_000) : undefined;
}
