/** Formats field names and values for the activity log. */
import { variantName } from '#shared/domain/catalogue/variants.ts';
import { formatMadeOf, formatMaterial } from '#shared/contract/blocker-messages.ts';
import { USAGE_FROM } from '#shared/domain/printers/schema.ts';
import type { LoggedTable } from '#shared/domain/activity/activity.ts';
import type { Filament, JobMaterial, Product } from '#shared/domain/model.ts';
import type { Order, OrderLine } from '#shared/domain/orders/schema.ts';
import type { Part } from '#shared/domain/parts/schema.ts';
import { isRemoved } from '#shared/domain/prints/correction.ts';
import type { Duration, Figure } from '#shared/domain/prints/usage-schema.ts';
import { fields as catalogue } from '#shared/i18n/en/fields.ts';
import { forms } from '#shared/i18n/en/forms.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { formatMaterialNeed, formatPriority } from './format-job.ts';
import { filamentName, filamentOn, jobName, partName } from '../store/replica/names.ts';
import { shopTimeZone } from '../store/replica/time-zone.ts';

/** Ordering and derived fields, which are of no interest to users. */
const HIDDEN_FIELDS: Readonly<Record<LoggedTable, ReadonlySet<string>>> = {
  filaments: new Set(['id', 'createdAt']),
  files: new Set(['id', 'createdAt']),
  spools: new Set(['id', 'createdAt', 'doubt', 'weighedAt']),
  printers: new Set(['id', 'createdAt']),
  tasks: new Set(['id', 'createdAt', 'sinceAt', 'sinceSeconds', 'log']),
  orders: new Set([
    'id',
    'createdAt',
    'state',
    'submittedBy',
    'needsApproval',
    'deliveredAt',
    'cancelledAt',
    'acceptedQuote',
    'rejects',
  ]),
  products: new Set(['id', 'createdAt']),
  parts: new Set(['id', 'createdAt', 'model', 'submittedBy']),
  jobs: new Set([
    'id',
    'createdAt',
    'rank',
    'orderDueAt',
    'submittedBy',
    'failedStarts',
    'heldBy',
    'anyColour',
    'ownColourRule',
    'askedColours',
    'stockKey',
    'fileId',
  ]),
  prints: new Set([
    'id',
    'earlier',
    'rejects',
    'recordOnly',
    'reviewed',
    'rates',
    'outside',
    'resolution',
    'stoppedAtEnd',
    'spoolChanges',
    'slotFilaments',
    'timeZone',
    'reports',
    'attempt',
    'decision',
    'madeOf',
    'members',
    'fileId',
  ]),
};

export const isVisibleField = (table: LoggedTable, field: string) => !HIDDEN_FIELDS[table].has(field);

const isNamed = (field: string): field is keyof typeof catalogue.names =>
  Object.hasOwn(catalogue.names, field);
const isState = (value: string): value is keyof typeof catalogue.states =>
  Object.hasOwn(catalogue.states, value);

const hasMeaning = (key: string): key is keyof typeof catalogue.meanings =>
  Object.hasOwn(catalogue.meanings, key);

const hasLabel = (field: string): field is keyof typeof forms.fields => Object.hasOwn(forms.fields, field);

/** A field's name within a sentence. Falls back to its form label, then to its key (a field from a newer version). */
export function fieldName({ t }: Translator, field: string): string {
  if (isNamed(field)) return t(`fields.names.${field}`);
  return hasLabel(field) ? t(`forms.fields.${field}`) : field;
}

/** What a field's new value means, such as `auto-start is on`. Null if the name and the value say it. */
export function formatMeaning({ t }: Translator, field: string, value: unknown): string | null {
  const key = `${field}=${String(value)}`;
  return hasMeaning(key) ? t(`fields.meanings.${key}`) : null;
}

/** Formats a value, such as `402 g`, `0.4, 0.6 mm` or `yes`. An empty value is `none`. */
export function formatFieldValue(translator: Translator, field: string, value: unknown): string {
  const { t } = translator;
  if (value === null || value === undefined || value === '') return t('fields.nothing');
  if (Array.isArray(value)) return formatList(translator, field, value);
  if (typeof value === 'boolean') return t(value ? 'fields.yes' : 'fields.no');
  if (field === 'priority') return formatPriority(translator, Number(value));
  if (typeof value === 'number') return formatNumber(translator, field, value);
  if (field === 'duration') return translator.duration((value as Duration).seconds * 1_000);
  if (field === 'ordered') return translator.number((value as NonNullable<Filament['ordered']>).spools);
  if (typeof value !== 'string') return JSON.stringify(value);
  if (field === 'printer') return translator.printerName(value);
  if (field === 'part' || field === 'mergedInto' || field === 'supersededBy') return partName(value);
  if (field === 'ejectSnippet' || field === 'terms')
    return t('ejection.lines', { count: value.split('\n').length });
  if (field === 'clears') return t(value === 'area' ? 'ejection.clears.area' : 'ejection.clears.plate');
  const usageFrom = field === 'usageFrom' && USAGE_FROM.find((source) => source === value);
  if (usageFrom) return t(`forms.printer.usageFrom.${usageFrom}`);
  if (field === 'spool') return filamentOn(value);
  if (field === 'filament') return filamentName(value);
  if (field === 'job') return jobName(value);
  if (field === 'colour') return formatMaterial(translator, { colour: value });
  return STATE_FIELDS.has(field) && isState(value) ? t(`fields.states.${value}`) : value;
}

/** These fields hold enum values rather than user text. */
const STATE_FIELDS: ReadonlySet<string> = new Set(['state', 'status', 'outcome', 'approval']);

function formatList(translator: Translator, field: string, values: readonly unknown[]): string {
  const { t, number } = translator;
  if (values.length === 0) return t('fields.nothing');
  // A printer's materials are only names.
  if (field === 'materials' && typeof values[0] === 'object')
    return (values as readonly JobMaterial[]).map((need) => formatMaterialNeed(translator, need)).join(' + ');
  if (field === 'usage') return formatFigures(translator, values as readonly Figure[]);
  if (field === 'lines')
    return (values as readonly OrderLine[])
      .map(({ quantity, name }) => t('orderActivity.line', { quantity: number(quantity), name }))
      .join(' + ');
  if (['shipments', 'returns', 'listings'].includes(field)) return number(values.length);
  if (field === 'refunds') return translator.money(sumBy(values as Order['refunds'], 'cents'));
  if (field === 'attachments') return (values as Order['attachments']).map(({ name }) => name).join(', ');
  if (field === 'work')
    return (values as Order['work'])
      .map(({ name, priceCents }) => `${name} (${translator.money(priceCents)})`)
      .join(' + ');
  if (field === 'options') return (values as Product['options']).map(({ name }) => name).join(', ');
  if (field === 'variants') return formatVariants(translator, values as Product['variants']);
  if (field === 'parts') return number(sumBy(values as Product['parts'], 'quantity'));
  if (field === 'boughtParts')
    return (values as Product['boughtParts'])
      .map(({ part, quantity }) =>
        t('orderActivity.line', { quantity: number(quantity), name: partName(part) }),
      )
      .join(' + ');
  if (field === 'plates')
    return (values as Part['plates'])
      .flatMap((plate) => (plate.replacedBy ? [] : number(plate.quantity)))
      .join(' / ');
  if (field === 'stock' || field === 'missing')
    return (values as Part['stock'])
      .map((entry) =>
        t('orderActivity.line', { quantity: number(entry.quantity), name: formatMadeOf(translator, entry) }),
      )
      .join(' + ');
  if (field === 'nozzlesUm')
    return t('fields.mm', { numbers: values.map((um) => number(Number(um) / 1_000)).join(', ') });
  return values.map(String).join(', ');
}

/** `Small 8.00, Large 15.00`. A long list is only counted. */
function formatVariants({ number, money }: Translator, variants: Product['variants']): string {
  if (variants.length > 6) return number(variants.length);
  return variants
    .map(
      ({ priceCents, values }) =>
        variantName({ values }) + (priceCents === null ? '' : ` ${money(priceCents)}`),
    )
    .join(', ');
}

function formatFigures({ t, grams }: Translator, figures: readonly Figure[]): string {
  const texts = figures
    .filter((figure) => !isRemoved(figure))
    .map(({ spool, usedMg }) =>
      t('usage.figure', {
        grams: grams(usedMg),
        spool: spool === null ? t('usage.unknownSpool') : filamentOn(spool),
      }),
    );
  return texts.join(' + ') || t('fields.nothing');
}

function formatNumber({ t, ...translator }: Translator, field: string, value: number): string {
  if (field === 'densityMgPerCm3') return t('fields.density', { number: translator.number(value / 1_000) });
  if (field.endsWith('Mg')) return translator.grams(value);
  if (field.endsWith('Um')) return translator.millimetres(value);
  if (field.endsWith('Mm')) return t('fields.mm', { numbers: translator.number(value) });
  if (field.endsWith('Cents')) return translator.money(value);
  if (field.endsWith('Seconds')) return translator.duration(value * 1_000);
  if (field === 'dueAt') return translator.deadline(value, shopTimeZone());
  if (field.endsWith('At')) return translator.dateAndTime(value);
  return field.endsWith('C')
    ? t('fields.celsius', { number: translator.number(value) })
    : translator.number(value);
}
