/**
 * Startup, storage and fatal errors. Each is a code with parameters, so that the UI can translate it. Logs,
 * REST and the CLI use the English `ErrorReport.message`.
 */
import { z } from 'zod';
import { en } from '../words/en/index.ts';
import { ENGLISH } from '../words/words.ts';
import type { Words } from '../words/words.ts';
import { blanksOf, type Coded } from './coded.ts';
import { messageOf } from './message-of.ts';

type Texts = typeof en.troubles;
export type TroubleCode = keyof Texts;
/** The `{{placeholder}}` names in a catalogue text. */
type Blanks<T extends string> = T extends `${string}{{${infer Name}}}${infer Rest}`
  ? Name | Blanks<Rest>
  : never;
/** A nested error is inserted without its full stop. */
type Fill = string | number | Trouble;
type Params<C extends TroubleCode> = Readonly<Record<Blanks<Texts[C]>, Fill>>;

export type Trouble = Readonly<{ code: TroubleCode; params: Readonly<Record<string, Fill>> }>;

/**
 * An English message with its translatable code. The message is the fallback if `why` is not a
 * `KnownErrorDetail`.
 */
export type TroubleSaid = Readonly<{ message: string; why?: Coded | undefined }>;

/** A report created by this process, so its code is known. */
export type TroubleSaidHere = Readonly<{ message: string; why?: Trouble | undefined }>;

/** Accepts an error that this version can format, checking nested errors and required parameters. */
export const KnownTrouble: z.ZodType<Trouble> = z
  .object({
    code: z.enum(Object.keys(en.troubles) as TroubleCode[]),
    params: z.record(z.string(), z.union([z.string(), z.number(), z.lazy(() => KnownTrouble)])),
  })
  .refine(({ code, params }) => blanksOf(en.troubles[code]).every((name) => Object.hasOwn(params, name)));

/** Builds an error detail, type-checking `params` against the code's placeholders. */
export function trouble<C extends TroubleCode>(
  ...[code, params]: [Blanks<Texts[C]>] extends [never] ? [code: C] : [code: C, params: Params<C>]
): Trouble {
  return { code, params: params ?? {} };
}

/** Returns a sentence or a sentence fragment. */
export function troubleWords(words: Words, { code, params }: Trouble): string {
  const fills = Object.entries(params).map(([name, fill]) => [
    name,
    typeof fill === 'object' ? troubleWords(words, fill).replace(/\.$/, '') : String(fill),
  ]);
  // `errorDetail` checked the parameters against the code, but the type no longer shows that.
  const say = words.t as (key: string, params: Readonly<Record<string, string>>) => string;
  return say(`troubles.${code}`, Object.fromEntries(fills) as Record<string, string>);
}

/**
 * Translates a report. Falls back to its English message, since a newer version may have stored or sent it.
 */
export function saidWords(words: Words, { message, why }: TroubleSaid): string {
  const known = KnownTrouble.safeParse(why);
  return known.success ? troubleWords(words, known.data) : message;
}

/** An error shown to the user. A plain string indicates a bug and is not translated. */
export class Troubled extends Error {
  readonly trouble: Trouble | null;

  constructor(what: Trouble | string, options?: ErrorOptions) {
    super(typeof what === 'string' ? what : troubleWords(ENGLISH, what), options);
    this.trouble = typeof what === 'string' ? null : what;
  }
}

/** Pairs an error detail with its English message. */
export function troubleSaid(why: Trouble): Required<TroubleSaidHere> {
  return { message: troubleWords(ENGLISH, why), why };
}

/** Formats any thrown value for the UI. Unexpected errors keep their original message. */
export function causeWords(words: Words, cause: unknown): string {
  const why = troubleOf(cause);
  return why === null
    ? words.t('desktop.trouble.unforeseen', { message: messageOf(cause) })
    : troubleWords(words, why);
}

/** Converts any thrown value to a report. */
export function causeSaid(cause: unknown): TroubleSaidHere {
  const why = troubleOf(cause);
  return why === null ? { message: messageOf(cause) } : troubleSaid(why);
}

const troubleOf = (cause: unknown) => (cause instanceof Troubled ? cause.trouble : null);
