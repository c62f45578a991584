/**
 * Startup, storage and fatal errors. Each is a code with parameters, so that the UI can translate it. Logs,
 * REST and the CLI use the English `ErrorReport.message`.
 */
import { z } from 'zod';
import { en } from '../i18n/en/index.ts';
import { ENGLISH, type Translator } from '../i18n/translator.ts';
import { placeholderNames, type MessageCode } from './message-code.ts';
import { errorMessage } from './error-message.ts';

type Texts = typeof en.errors;
export type SystemErrorCode = keyof Texts;
/** The `{{placeholder}}` names in a catalogue text. */
type Placeholders<T extends string> = T extends `${string}{{${infer Name}}}${infer Rest}`
  ? Name | Placeholders<Rest>
  : never;
/** A nested error is inserted without its full stop. */
type PlaceholderValue = string | number | ErrorDetail;
type Params<C extends SystemErrorCode> = Readonly<Record<Placeholders<Texts[C]>, PlaceholderValue>>;

export type ErrorDetail = Readonly<{
  code: SystemErrorCode;
  params: Readonly<Record<string, PlaceholderValue>>;
}>;

/**
 * An English message with its translatable code. The message is the fallback if `reason` is not a
 * `KnownErrorDetail`.
 */
export type ErrorReport = Readonly<{ message: string; reason?: MessageCode | undefined }>;

/** A report created by this process, so its code is known. */
export type LocalErrorReport = Readonly<{ message: string; reason?: ErrorDetail | undefined }>;

/** Accepts an error that this version can format, checking nested errors and required parameters. */
export const KnownErrorDetail: z.ZodType<ErrorDetail> = z
  .object({
    code: z.enum(Object.keys(en.errors) as SystemErrorCode[]),
    params: z.record(z.string(), z.union([z.string(), z.number(), z.lazy(() => KnownErrorDetail)])),
  })
  .refine(({ code, params }) =>
    placeholderNames(en.errors[code]).every((name) => Object.hasOwn(params, name)),
  );

/** Builds an error detail, type-checking `params` against the code's placeholders. */
export function errorDetail<C extends SystemErrorCode>(
  ...[code, params]: [Placeholders<Texts[C]>] extends [never] ? [code: C] : [code: C, params: Params<C>]
): ErrorDetail {
  return { code, params: params ?? {} };
}

/** Returns a sentence or a sentence fragment. */
export function formatErrorDetail(translator: Translator, { code, params }: ErrorDetail): string {
  const values = Object.entries(params).map(([name, value]) => [
    name,
    typeof value === 'object' ? formatErrorDetail(translator, value).replace(/\.$/, '') : String(value),
  ]);
  // `errorDetail` checked the parameters against the code, but the type no longer shows that.
  const translate = translator.t as (key: string, params: Readonly<Record<string, string>>) => string;
  return translate(`errors.${code}`, Object.fromEntries(values) as Record<string, string>);
}

/**
 * Translates a report. Falls back to its English message, since a newer version may have stored or sent it.
 */
export function formatErrorReport(translator: Translator, { message, reason }: ErrorReport): string {
  const known = KnownErrorDetail.safeParse(reason);
  return known.success ? formatErrorDetail(translator, known.data) : message;
}

/** An error shown to the user. A plain string indicates a bug and is not translated. */
export class SystemError extends Error {
  readonly detail: ErrorDetail | null;

  constructor(detail: ErrorDetail | string, options?: ErrorOptions) {
    super(typeof detail === 'string' ? detail : formatErrorDetail(ENGLISH, detail), options);
    this.detail = typeof detail === 'string' ? null : detail;
  }
}

/** Pairs an error detail with its English message. */
export function toErrorReport(reason: ErrorDetail): Required<LocalErrorReport> {
  return { message: formatErrorDetail(ENGLISH, reason), reason };
}

/** Formats any thrown value for the UI. Unexpected errors keep their original message. */
export function formatThrown(translator: Translator, cause: unknown): string {
  const reason = detailOf(cause);
  return reason === null
    ? translator.t('desktop.error.unexpected', { message: errorMessage(cause) })
    : formatErrorDetail(translator, reason);
}

/** Converts any thrown value to a report. */
export function thrownToReport(cause: unknown): LocalErrorReport {
  const reason = detailOf(cause);
  return reason === null ? { message: errorMessage(cause) } : toErrorReport(reason);
}

const detailOf = (cause: unknown) => (cause instanceof SystemError ? cause.detail : null);
